package io.stowage.examples.blockstore;

import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.SegmentServer;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/** The directory of a {@link StorageDaemon}, with a {@link ManagerDirectory} for each extent manager. Thread-safe. */
final class Disk implements AutoCloseable {
    private final Path directory;
    private final Map<Integer, ManagerDirectory> managers = new ConcurrentHashMap<>();
    private final Object[] locks = Stream.generate(Object::new).limit(251).toArray();

    Disk(final Path directory) {
        this.directory = directory;
    }

    Path directory() {
        return directory;
    }

    /** Opens the storages that exist, so that {@link #thinBytes} counts them. It creates none on a new disk. */
    void openExisting() throws IOException {
        try (DirectoryStream<Path> existing = Files.newDirectoryStream(directory, ManagerDirectory.PREFIX + "[0-9]*")) {
            for (final Path each : existing) {
                final String name = String.valueOf(each.getFileName());
                manager(Integer.parseInt(name.substring(ManagerDirectory.PREFIX.length())));
            }
        }
    }

    /** Creates the manager's directory if necessary, so check first that the right disk is mounted. */
    synchronized ManagerDirectory manager(final int manager) throws IOException {
        if (!managers.containsKey(manager)) {
            managers.put(manager, new ManagerDirectory(directory, manager));
        }
        return managers.get(manager);
    }

    /** Serves a request of the SDK. Check first that the right disk is mounted. */
    SegmentReply serve(final SegmentRequest request) throws IOException {
        final SegmentServer server = manager(request.manager()).server();
        if (request.operation() == Operation.LIST || request.operation() == Operation.FENCE) {
            return server.serve(request);
        }
        // The server has locks of its own, but the shards' requests and the migration bypass it.
        synchronized (lockOf(request.extent())) {
            return server.serve(request);
        }
    }

    /** Returns the lock that keeps a change of an extent's segments from overlapping another call for them. */
    Object lockOf(final long extent) {
        return locks[Math.floorMod(extent, locks.length)];
    }

    /** Returns the space that a tier's thin segments use. Only the daemon knows it; Stowage counts thick segments itself. */
    long thinBytes(final Tier tier) {
        // The old files come first. A segment that is migrated meanwhile is then counted twice, rather than not at all.
        return new OldSegments(directory, tier).thinBytes()
                + managers.values().stream()
                        .mapToLong(each -> each.storage(tier).files().thinUsedBytes())
                        .sum();
    }

    @Override
    public synchronized void close() {
        // A disk that has failed cannot be flushed. Every acknowledged write is durable already.
        CloseHelper.quietCloseAll(managers.values());
    }
}
