package io.stowage.client.keeper;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.WrongDiskException;
import io.stowage.client.internal.files.IdentityCheck;
import io.stowage.client.keeper.SegmentReply.Status;
import io.stowage.client.keeper.internal.daemon.CheckedStorage;
import io.stowage.client.keeper.internal.daemon.Offers;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The storage daemon's side of {@link Replicas}. It checks the disk's identity, the fence and the segment's generation
 * around each call of the daemon's {@link SegmentStorage}. Use one for each disk and extent manager. Thread-safe.
 */
public final class SegmentServer {
    private static final byte[] NO_DATA = {};

    private final Path directory;
    private final IdentityCheck diskCheck;
    private final ChunkIdentity identity;
    private final int manager;
    private final CheckedStorage storage;
    private final SegmentFence fence;

    private SegmentServer(final Path directory, final int manager, final Map<Tier, ? extends SegmentStorage> tiers)
            throws IOException {
        this.directory = directory;
        diskCheck = new IdentityCheck(directory, this::checkIdentity);
        this.manager = manager;
        storage = new CheckedStorage(tiers);
        identity = readIdentity();
        fence = SegmentFence.open(directory.resolve("fence-" + manager));
        diskCheck.run();
    }

    /**
     * Opens a server for the disk that is in a directory now. Call it once the daemon's {@code ChunkClient} has connected.
     *
     * @param directory the chunk's directory, which has its identity file. The server adds the file {@code fence-MANAGER}.
     * @param manager the sender id of the extent manager to serve.
     * @param tiers a separate storage for each tier that the disk offers.
     * @return the server.
     * @throws WrongDiskException if the directory has no identity file.
     * @throws IOException if that file or the fence cannot be read.
     * @throws IllegalArgumentException if there is no storage, or two tiers share one.
     */
    public static SegmentServer open(
            final Path directory, final int manager, final Map<Tier, ? extends SegmentStorage> tiers)
            throws IOException {
        return new SegmentServer(directory, manager, tiers);
    }

    /**
     * Carries out a request on this thread, unless it is outdated.
     *
     * @param request the complete request.
     * @return the reply to send, which may be a rejection.
     * @throws WrongDiskException if the disk is missing or swapped, or the request is for another chunk.
     * @throws IOException if the storage fails, or the request is for another extent manager or a missing tier.
     */
    public SegmentReply serve(final SegmentRequest request) throws IOException {
        if (request.chunk() != identity.chunk()) {
            throw new WrongDiskException(
                    "the request is for chunk " + request.chunk() + ", but this is chunk " + identity.chunk());
        }
        if (request.manager() != manager) {
            throw new IOException("the request is from extent manager " + request.manager()
                    + ", but this server is for extent manager " + manager);
        }
        if (Offers.isQuestion(request)) {
            return Offers.answer(
                    request.operation() == SegmentRequest.Operation.WRITE_RANGES && storage.writesRanges());
        }
        diskCheck.run();
        final SegmentReply reply = switch (request.operation()) {
            // A keeper has no epoch while it checks its table, and a table's rebuild has none at all.
            case LIST -> request.token().epoch() == 0 ? storage.serve(request, 0) : inspect(request);
            case READ, VERIFY, FENCE -> inspect(request);
            case WRITE, WRITE_RANGES, DISCARD, MARK_DAMAGED, MAKE_THIN, CREATE, DELETE, COPY -> change(request);
        };
        // The disk may have been unmounted meanwhile.
        diskCheck.run();
        return reply;
    }

    /** {@return the disk's fence, which the daemon's own requests must share, such as those for shards} */
    public SegmentFence fence() {
        return fence;
    }

    /** A read raises the fence too, so that no late write of a predecessor can change what it has seen. */
    private SegmentReply inspect(final SegmentRequest request) throws IOException {
        final long epoch = fence.raise(request.token().epoch());
        return epoch > request.token().epoch() ? fenced(epoch) : storage.serve(request, epoch);
    }

    private SegmentReply change(final SegmentRequest request) throws IOException {
        final FencingToken token = request.token();
        final SegmentReply[] reply = new SegmentReply[1];
        try {
            fence.change(token, request.tier(), request.extent(), () -> {
                if (!isHarmlessIfRepeated(request)) {
                    fence.storeSequence(token.sequence());
                }
                reply[0] = storage.serve(request, token.epoch());
            });
        } catch (final FencedException superseded) {
            return fenced(fence.raise(token.epoch()));
        }
        return reply[0];
    }

    /** A write applies only to its base generation. A deletion and the steps of a copy have none. */
    private static boolean isHarmlessIfRepeated(final SegmentRequest request) {
        return request.expectedGeneration() != 0
                || (request.operation() == SegmentRequest.Operation.CREATE && request.generation() != 0);
    }

    private static SegmentReply fenced(final long epoch) {
        return new SegmentReply(Status.FENCED, epoch, 0, NO_DATA, List.of());
    }

    private void checkIdentity() throws IOException {
        final ChunkIdentity found = readIdentity();
        if (found.chunk() != identity.chunk() || !found.clusterId().equals(identity.clusterId())) {
            throw new WrongDiskException(directory + " is on the disk of chunk " + found.chunk() + " of cluster "
                    + found.clusterId() + ", not of chunk " + identity.chunk() + " of cluster "
                    + identity.clusterId());
        }
    }

    private ChunkIdentity readIdentity() throws IOException {
        final ChunkIdentity found;
        try {
            found = ChunkIdentity.read(directory);
        } catch (final NoSuchFileException | NotDirectoryException gone) {
            throw new WrongDiskException("there is no directory " + directory);
        }
        if (found == null) {
            throw new WrongDiskException(directory + " has no file " + ChunkIdentity.FILE + "; is its disk mounted?");
        }
        return found;
    }
}
