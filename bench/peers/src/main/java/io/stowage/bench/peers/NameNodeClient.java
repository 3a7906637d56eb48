package io.stowage.bench.peers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.hadoop.crypto.CryptoProtocolVersion;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.AddBlockFlag;
import org.apache.hadoop.hdfs.protocol.ClientProtocol;
import org.apache.hadoop.hdfs.protocol.ExtendedBlock;
import org.apache.hadoop.hdfs.protocol.HdfsFileStatus;
import org.apache.hadoop.hdfs.protocol.LocatedBlock;
import org.apache.hadoop.io.EnumSetWritable;
import org.apache.hadoop.ipc.LocalCall;
import org.apache.hadoop.security.UserGroupInformation;
import org.jspecify.annotations.Nullable;

/**
 * A NameNode client that adds blocks to many open files in rotation, because a block costs more in a longer file. HDFS
 * has no batch request, so a batch is a set of concurrent {@code addBlock} calls, which can share a sync.
 */
final class NameNodeClient implements Service.Client {
    private static final int FILES = 64;

    private final UserGroupInformation user = UserGroupInformation.getCurrentUser();
    private final EnumSet<AddBlockFlag> flags = EnumSet.of(AddBlockFlag.IGNORE_CLIENT_LOCALITY);
    private final List<OpenFile> files = new ArrayList<>();
    private final ClientProtocol nameNode;
    private final String name;
    private int next;

    NameNodeClient(final ClientProtocol nameNode, final String directory, final String name) throws IOException {
        this.nameNode = nameNode;
        this.name = name;
        final List<CompletableFuture<OpenFile>> created = new ArrayList<>();
        for (int i = 0; i < FILES; i++) {
            final String path = directory + '/' + name + '-' + i;
            created.add(LocalCall.handle(user, () -> new OpenFile(path)));
        }
        created.forEach(file -> files.add(file.join()));
    }

    @Override
    public void place(final int blocks) throws IOException {
        final List<CompletableFuture<LocatedBlock>> answers = new ArrayList<>(blocks);
        for (int i = 0; i < blocks; i++) {
            answers.add(LocalCall.handle(user, files.get(next)::addBlock));
            next = (next + 1) % FILES;
        }
        // Edits are synced in order, so waiting for the last one first wakes this thread only once.
        for (final CompletableFuture<LocatedBlock> answer : answers.reversed()) {
            Service.requireDistinct(Arrays.asList(answer.join().getLocations()));
        }
    }

    private final class OpenFile {
        private final String path;
        private final long id;
        private @Nullable ExtendedBlock last;

        OpenFile(final String path) throws IOException {
            this.path = path;
            final HdfsFileStatus status = nameNode.create(
                    path,
                    FsPermission.getFileDefault(),
                    name,
                    new EnumSetWritable<>(EnumSet.of(CreateFlag.CREATE)),
                    true,
                    (short) Service.REPLICAS,
                    Service.BLOCK_BYTES,
                    CryptoProtocolVersion.supported(),
                    null,
                    null);
            id = status.getFileId();
        }

        LocatedBlock addBlock() throws IOException {
            final LocatedBlock block = nameNode.addBlock(path, name, last, null, id, null, flags);
            // Report the block as full in the next call, as a real writer would.
            last = new ExtendedBlock(block.getBlock());
            last.setNumBytes(Service.BLOCK_BYTES);
            return block;
        }
    }
}
