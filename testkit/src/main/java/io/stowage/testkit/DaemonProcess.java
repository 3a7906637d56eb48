package io.stowage.testkit;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentServer;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The user's storage daemon on one directory of a {@link Drive}. Its first request starts it. */
final class DaemonProcess {
    private final Drive drive;
    private final Path directory;
    private final ChunkIdentity identity;
    private @Nullable SegmentServer server;

    /** What the kit has learnt about a store's daemons from its requests. */
    record Program(TestStowage.Daemon opener, int manager) {}

    DaemonProcess(final Drive drive, final Path directory, final ChunkIdentity identity) {
        this.drive = drive;
        this.directory = directory;
        this.identity = identity;
    }

    SegmentReply serve(final TestStowage.Daemon opener, final SegmentRequest request) throws IOException {
        if (server == null) {
            // Only now, because a store with its own data path may expect nothing but its segments in the directory.
            if (ChunkIdentity.read(directory) == null) {
                identity.write(directory);
            }
            try {
                server = opener.open(directory);
            } finally {
                if (server == null) {
                    drive.closeFilesIn(directory);
                }
            }
        }
        return server.serve(request);
    }

    /** Reads a segment of any generation, with the epoch that the disk has seen. That leaves its fence as it is. */
    SegmentReply peek(final Program program, final Tier tier, final long extent, final long offset, final long length)
            throws IOException {
        final LongFunction<SegmentRequest> read = epoch -> new SegmentRequest(
                SegmentRequest.Operation.READ,
                program.manager,
                identity.chunk(),
                tier,
                extent,
                new FencingToken(epoch, 0),
                0,
                0,
                offset,
                length,
                new byte[0]);
        final long epoch = serve(program.opener, read.apply(0)).epoch();
        return serve(program.opener, read.apply(epoch));
    }

    /** Ends the process without a flush. That closes its files, and so releases its locks. */
    void kill() {
        if (server != null) {
            server = null;
            drive.closeFilesIn(directory);
        }
    }
}
