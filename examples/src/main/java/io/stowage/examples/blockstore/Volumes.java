package io.stowage.examples.blockstore;

import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentWrite;
import io.stowage.client.keeper.Location;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.sql.SqlExtentTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates, reads, writes and deletes volumes. One lock guards the table and the keeper, so one request runs at a time.
 * A request releases the lock while it waits to retry.
 */
final class Volumes implements AutoCloseable {
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(3);

    /** Limits memory use, because each copy passes four blocks at a time through this process. */
    private static final int MAX_COPIES = 8;

    /** The base interval for tiering and locality ({@code -DpolicyMs}). */
    private static final long POLICY_NS = TimeUnit.MILLISECONDS.toNanos(Long.getLong("policyMs", 5_000));

    /** The size of the batches in which a thick volume is allocated. */
    private static final long ALLOCATION_BYTES = 64L * Volume.EXTENT_BYTES;

    /**
     * The maximum number of extent placements to reserve in advance ({@code -Dprefetch}), so that a first write does
     * not wait for the server.
     */
    private static final int MAX_PREFETCHED = Integer.getInteger("prefetch", 1_024);

    private final SqlExtentTable table;
    private final Catalog catalog;
    private final ExtentKeeper keeper;
    private final Segments segments;
    private final Shards shards;
    private final MetadataMirror mirror;
    private final Set<Integer> chunks = new HashSet<>();

    Volumes(final SessionContext session, final SqlExtentTable table) {
        if (table.extents().stream()
                .map(Extent::kind)
                .anyMatch(kind -> kind.segmentBytes() * kind.needed() != Volume.EXTENT_BYTES)) {
            throw new IllegalArgumentException("the table was written with another -DextentMiB");
        }
        catalog = new Catalog(table);
        this.table = table.policies(extent -> catalog.policy(Volume.volumeOf(extent.id())));
        final Daemons daemons = new Daemons(session.senderId());
        mirror = new MetadataMirror(table, daemons);
        keeper = ExtentKeeper.connect(new ExtentKeeper.Context(session, table, daemons)
                .chunkListener(chunk -> {
                    chunks.add(chunk.id());
                    mirror.markOutdated(chunk.id());
                })
                .maxCopies(MAX_COPIES)
                .prefetch(MAX_PREFETCHED, Long.MAX_VALUE)
                // Much shorter intervals than a large store would use, so that a demo shows results quickly.
                .settings(new ExtentSettings().reportIntervalNs(TimeUnit.SECONDS.toNanos(2)))
                .sinkAfterIdleNs(6 * POLICY_NS, 3 * POLICY_NS)
                .elevationWindowNs(POLICY_NS)
                .attachmentDelayNs(POLICY_NS)
                .policyScanIntervalNs(POLICY_NS)
                .compareIntervalNs(TimeUnit.SECONDS.toNanos(10)));
        segments = new Segments(table, daemons, keeper);
        shards = new Shards(segments);
        catalog.volumes().values().forEach(this::prefetch);
    }

    /** Polls until that fails. */
    synchronized void run() throws IOException, InterruptedException {
        deleteExtents();
        while (true) {
            wait(poll() > 0 ? 1 : 10);
        }
    }

    /** Polls the keeper, and returns the amount of work done. Throws if this manager must stop serving. */
    synchronized int poll() throws IOException {
        final int work = keeper.poll();
        table.heartbeat(keeper.isReady());
        if (keeper.isStopped()) {
            throw new IOException("this volume service was replaced, or the server refuses it");
        }
        mirror.poll(keeper);
        return work;
    }

    @Override
    public synchronized void close() throws IOException {
        keeper.close();
        table.close();
    }

    synchronized Map<String, Volume> all() {
        return catalog.volumes();
    }

    /** Returns one line for each volume, followed by the keeper's pending work and any extents with a problem. */
    synchronized String describe() {
        final StringBuilder page = new StringBuilder();
        for (final Volume volume : catalog.volumes().values()) {
            final int node = catalog.policy(volume.id()).attachedNode();
            page.append(volume).append(node == 0 ? "\n" : " on node " + node + "\n");
        }
        return page.append(keeper.status() + "\n" + keeper.policyStatus() + "\n" + keeper.prefetchStatus() + "\n")
                .append(extentsLine("lost", keeper.lostExtents()))
                .append(extentsLine("stale", keeper.staleExtents()))
                .append(extentsLine("unknown", keeper.unknownExtents()))
                .toString();
    }

    private static String extentsLine(final String state, final List<Long> ids) {
        return ids.isEmpty() ? "" : state + " extents: " + ids + "\n";
    }

    /**
     * Creates a volume. A thin volume gets each extent with its first write. A thick one gets all extents now, and a
     * new one is deleted again if they do not fit. Repeating the call completes a creation that a crash interrupted.
     */
    synchronized Volume create(final String name, final long bytes, final VolumeType type)
            throws IOException, InterruptedException {
        final boolean isNew = !catalog.volumes().containsKey(name);
        if (isNew) {
            catalog.save(new Volume(catalog.unusedId(), name, bytes, type), 0);
        }
        final Volume volume = Objects.requireNonNull(catalog.volumes().get(name));
        if (volume.bytes() != bytes || volume.type() != type) {
            throw new IllegalStateException("there is another volume " + name + "; delete it first");
        }
        try {
            for (long offset = 0; type.isPreallocated() && offset < bytes; offset += ALLOCATION_BYTES) {
                allocate(volume, offset, Math.min(bytes, offset + ALLOCATION_BYTES), System.nanoTime());
            }
        } catch (final StowageException | IOException failure) {
            if (isNew) {
                catalog.delete(volume.id());
                deleteExtents();
                mirrorCatalog();
            }
            throw failure;
        }
        prefetch(volume);
        mirrorCatalog();
        return volume;
    }

    /**
     * Attaches a volume to a node, or detaches it if the node is 0. The keeper reads the node from the table's policy,
     * and moves a replica of each extent there.
     */
    synchronized void attach(final String name, final int node) throws IOException, InterruptedException {
        final Volume volume = catalog.volumes().get(name);
        if (volume == null) {
            throw new IllegalArgumentException("there is no volume " + name);
        }
        if (node != 0
                && chunks.stream()
                        .map(keeper::location)
                        .filter(Objects::nonNull)
                        .map(Location::node)
                        .noneMatch(id -> id == node)) {
            throw new IllegalArgumentException("no disk is on node " + node + "; 'stowage node list' shows the ids");
        }
        catalog.save(volume, node);
        prefetch(volume);
        mirrorCatalog();
    }

    /**
     * Starts reserving placements for a volume's future extents, so that first writes need not wait for the server.
     * Does nothing for a preallocated volume.
     */
    private void prefetch(final Volume volume) {
        if (!volume.type().isPreallocated()) {
            keeper.prefetch(catalog.policy(volume.id()));
        }
    }

    synchronized void delete(final String name) throws IOException, InterruptedException {
        final Volume volume = catalog.volumes().get(name);
        if (volume != null) {
            catalog.delete(volume.id());
            mirrorCatalog();
            deleteExtents();
        }
    }

    private void mirrorCatalog() throws IOException, InterruptedException {
        final CompletableFuture<?> sent = mirror.send(keeper, chunks);
        for (final long startNs = System.nanoTime(); !sent.isDone(); ) {
            pause(startNs);
        }
    }

    synchronized void salvage(final long extent) throws IOException {
        if (!keeper.salvage(extent)) {
            throw new IllegalStateException(
                    "extent " + extent + " is not lost, too few of its segments remain, or one of its disks is down");
        }
    }

    private void deleteExtents() throws IOException {
        for (final Extent extent : table.extents()) {
            if (catalog.wasDeleted(Volume.volumeOf(extent.id()))) {
                keeper.delete(extent.id());
                // A large volume takes so long that a standby would otherwise take over.
                poll();
            }
        }
    }

    /**
     * Reads a range of a volume that lies within one extent, retrying for up to three minutes. Unwritten extents read
     * as zeros, and lost or unknown ones fail at once.
     */
    synchronized byte[] read(final Volume volume, final long offset, final int length)
            throws IOException, InterruptedException {
        final int at = (int) (offset % Volume.EXTENT_BYTES);
        keeper.touch(volume.extentAt(offset));
        for (final long startNs = System.nanoTime(); ; pause(startNs)) {
            final Extent extent = extent(volume, offset);
            if (extent == null || extent.generation() == 0) {
                // No daemon fences this read. After a freeze, it waits like a write until the server confirms this
                // manager.
                try (ExtentWrite confirmed = keeper.tryWrite(volume.extentAt(offset), at, 0)) {
                    if (confirmed != null) {
                        return new byte[length];
                    }
                }
                continue;
            }
            final byte[] data =
                    Shards.isCoded(extent) ? shards.read(extent, at, length) : segments.read(extent, at, length);
            if (data != null) {
                return data;
            }
            requireNotIn("lost", keeper.lostExtents(), extent.id());
        }
    }

    /**
     * Writes a range of a volume that lies within one extent, retrying for up to three minutes. Allocates the extent if
     * needed, and throws a {@link StowageException} if there is no free space for it.
     */
    synchronized void write(final Volume volume, final long offset, final byte[] data)
            throws IOException, InterruptedException {
        final long startNs = System.nanoTime();
        if (extent(volume, offset) == null) {
            allocate(volume, offset, offset + 1, startNs);
        }
        final int at = (int) (offset % Volume.EXTENT_BYTES);
        keeper.touch(volume.extentAt(offset));
        for (; ; pause(startNs)) {
            final Extent extent = Objects.requireNonNull(extent(volume, offset));
            try (ExtentWrite write = keeper.tryWrite(extent.id(), at, data.length)) {
                if (write == null) {
                    continue;
                }
                if (Shards.isCoded(extent)
                        ? shards.write(extent, at, data, write.token())
                        : segments.write(extent, at, _ -> data, write.token())) {
                    return;
                }
            } catch (final StowageException stopped) {
                throw new IOException(stopped);
            }
            requireNotIn("lost", keeper.lostExtents(), extent.id());
        }
    }

    /** Allocates the extents from byte offset {@code from} up to {@code to} (exclusive), and waits for them. */
    private void allocate(final Volume volume, final long from, final long to, final long startNs)
            throws IOException, InterruptedException {
        requireNotDeleted(volume);
        final List<CompletableFuture<Extent>> requests = new ArrayList<>();
        for (long offset = from; offset < to; offset += Volume.EXTENT_BYTES) {
            requests.add(keeper.allocate(volume.extentAt(offset), catalog.policy(volume.id())));
        }
        final CompletableFuture<?> allocated = CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new));
        try {
            // A prefetched placement completes immediately. Otherwise poll here, because run() may sleep for 10 ms
            // before the request and again before the reply.
            for (poll(); !allocated.isDone(); poll()) {
                pause(startNs);
            }
        } finally {
            requests.forEach(each -> each.cancel(false));
        }
        // The volume may have been deleted meanwhile.
        deleteExtents();
        requireNotDeleted(volume);
        if (allocated.isCompletedExceptionally()) {
            final Throwable cause =
                    allocated.handle((_, failure) -> failure.getCause()).join();
            if (cause instanceof StowageException refused) {
                throw refused;
            }
            throw new IOException(cause);
        }
    }

    /**
     * Returns the extent at an offset, or null if it is not allocated. Also polls the keeper, because a stream of
     * requests could starve {@link #run} of the lock.
     */
    private @Nullable Extent extent(final Volume volume, final long offset) throws IOException {
        poll();
        requireNotDeleted(volume);
        final Extent extent = table.extent(volume.extentAt(offset));
        if (extent == null || extent.generation() == 0) {
            requireNotIn("unknown", keeper.unknownExtents(), volume.extentAt(offset));
        }
        return extent;
    }

    private static void requireNotIn(final String state, final List<Long> ids, final long extent) throws IOException {
        if (ids.contains(extent)) {
            throw new IOException("extent " + extent + " is " + state + "; see docs/operating/table-recovery.md");
        }
    }

    private void requireNotDeleted(final Volume volume) throws IOException {
        if (!catalog.contains(volume.id())) {
            throw new IOException("volume " + volume.name() + " was deleted");
        }
    }

    @SuppressWarnings("WaitNotInLoop") // Its callers loop.
    private void pause(final long startNs) throws IOException, InterruptedException {
        if (System.nanoTime() - startNs > TIMEOUT_NS) {
            throw new IOException("too few disks respond; see stowage health");
        }
        wait(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(1) ? 1 : 100);
    }
}
