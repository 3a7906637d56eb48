package io.stowage.examples.blockstore;

import io.stowage.client.ChunkClient;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.FileErrors;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Imports the {@link OldSegments} that no request changes, one at a time, while the daemon serves. */
final class Migration implements AutoCloseable {
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);

    private final Disk disk;
    private final ChunkClient client;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = Thread.ofPlatform().name("migration").daemon().unstarted(this::run);
    private long migratedCount;

    Migration(final Disk disk, final ChunkClient client) {
        this.disk = disk;
        this.client = client;
        thread.start();
    }

    private void run() {
        do {
            try {
                migrateAll();
                if (migratedCount > 0 && closed.getCount() > 0) {
                    System.out.println("every segment in " + disk.directory() + " now has checksums");
                }
                return;
            } catch (final IOException failure) {
                System.err.println("some segments have no checksums yet: " + FileErrors.describe(failure));
            }
        } while (pause(RETRY_NS));
    }

    /** A segment that fails does not hold up the others. */
    private void migrateAll() throws IOException {
        IOException failure = null;
        for (final Tier tier : List.of(Tier.PERFORMANCE, Tier.CAPACITY)) {
            final OldSegments old = new OldSegments(disk.directory(), tier);
            for (final SegmentAddress address : client.withOwnDisk(old::list)) {
                final long startNs = System.nanoTime();
                try {
                    migratedCount += client.withOwnDisk(() -> migrate(old, address)) ? 1 : 0;
                } catch (final IOException failed) {
                    failure = failed;
                }
                // This leaves half of the disk's time to the requests.
                if (!pause(System.nanoTime() - startNs)) {
                    return;
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Returns false if a request has migrated or deleted the segment meanwhile. */
    private boolean migrate(final OldSegments old, final SegmentAddress address) throws IOException {
        final ManagerDirectory manager = disk.manager(address.manager());
        final var _ = manager.server();
        old.deleteUnfinished();
        synchronized (disk.lockOf(address.extent())) {
            final OldSegments.Segment segment = old.find(address);
            if (segment == null) {
                return false;
            }
            // A hopeless attempt would take the last free space from the requests for a moment.
            if (segment.file().toFile().getUsableSpace() < segment.dataBytes()) {
                throw new IOException(segment.file() + " needs " + segment.dataBytes() + " bytes of free space");
            }
            manager.storage(address.tier()).migrate(address);
            return true;
        }
    }

    /** Returns false once the migration must end. */
    private boolean pause(final long durationNs) {
        try {
            return !closed.await(durationNs, TimeUnit.NANOSECONDS);
        } catch (final InterruptedException _) {
            return false;
        }
    }

    /** Waits for the current segment. An interrupt would close the files that the storage shares among its calls. */
    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join();
        } catch (final InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
