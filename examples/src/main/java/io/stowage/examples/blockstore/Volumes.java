package io.stowage.examples.blockstore;

import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.Location;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.sql.SqlExtentTable;
import io.stowage.examples.blockstore.Waiter.TableException;
import io.stowage.store.tcp.TcpTransport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates, reads, writes and deletes volumes. One lock guards the table and the keeper. Each request has a thread, which
 * releases the lock while it waits for the disks, the table or a retry, so other requests go on meanwhile.
 */
final class Volumes implements AutoCloseable {
    /** Limits memory use, because each copy of a shard passes four blocks at a time through this process. */
    private static final int MAX_COPIES = 32;

    /** The base interval for tiering and locality ({@code -DpolicyMs}). */
    private static final long POLICY_NS = TimeUnit.MILLISECONDS.toNanos(Long.getLong("policyMs", 5_000));

    /** The extents that one request allocates or deletes at a time, so that it does not fill the keeper's queue. */
    private static final int BATCH_EXTENTS = 64;

    private static final long ALLOCATION_BYTES = (long) BATCH_EXTENTS * Volume.EXTENT_BYTES;

    /**
     * The maximum number of extent placements to reserve in advance ({@code -Dprefetch}), so that a first write does
     * not wait for the server.
     */
    private static final int MAX_PREFETCHED = Integer.getInteger("prefetch", 1_024);

    private final SqlExtentTable table;
    private final Catalog catalog;
    private final ExtentKeeper keeper;
    private final Shards shards;
    private final TcpTransport transport = Sessions.transport("extent-manager");
    private final MetadataMirror mirror;
    private final Waiter waiter = new Waiter(this, this::poll);
    private final Set<Integer> chunks = new HashSet<>();

    /** Held until a change of the catalog is durable, because the next one must see it. */
    private final Lock catalogLock = new ReentrantLock();

    private interface CatalogChange {
        void run() throws IOException;
    }

    Volumes(final SessionContext session, final SqlExtentTable table) {
        if (table.extents().stream()
                .map(Extent::kind)
                .anyMatch(kind -> kind.segmentBytes() * kind.needed() != Volume.EXTENT_BYTES)) {
            throw new IllegalArgumentException("the table was written with another -DextentMiB");
        }
        catalog = new Catalog(table.properties(), (key, value) -> waiter.await(table.setPropertyAsync(key, value)));
        this.table = table.policies(extent -> catalog.policy(Volume.volumeOf(extent.id())));
        final Daemons daemons = new Daemons(session.senderId());
        mirror = new MetadataMirror(table, daemons);
        keeper = ExtentKeeper.connect(new ExtentKeeper.Context(
                        session, table, daemons.replicas(new WakingTransport(transport, waiter), this::startRepair))
                .chunkListener(chunk -> {
                    chunks.add(chunk.id());
                    mirror.markOutdated(chunk.id());
                })
                .adaptiveCopies(true)
                .maxCopies(MAX_COPIES)
                .prefetch(MAX_PREFETCHED, Long.MAX_VALUE)
                // Much shorter intervals than a large store would use, so that a demo shows results quickly.
                .settings(new ExtentSettings().reportIntervalNs(TimeUnit.SECONDS.toNanos(2)))
                .sinkAfterIdleNs(6 * POLICY_NS, 3 * POLICY_NS)
                .elevationWindowNs(POLICY_NS)
                .attachmentDelayNs(POLICY_NS)
                .policyScanIntervalNs(POLICY_NS)
                .compareIntervalNs(TimeUnit.SECONDS.toNanos(10)));
        shards = new Shards(table, daemons, keeper, waiter);
        catalog.volumes().values().forEach(this::prefetch);
    }

    /** Polls until that fails. */
    void run() throws IOException {
        try {
            deleteExtents();
        } catch (final TableException failure) {
            // The next deletion or start repeats it.
            Errors.report(failure);
        }
        waiter.pollForever();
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
        transport.close();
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

    /** Creates a volume in the default pool. */
    Volume create(final String name, final long bytes, final VolumeType type) throws IOException, InterruptedException {
        return create(name, bytes, type, Volume.DEFAULT_POOL);
    }

    /**
     * Creates a volume. A thin volume gets each extent with its first write. A thick one gets all extents now, and a
     * new one is deleted again if they do not fit. Repeating the call completes a creation that a crash interrupted.
     */
    synchronized Volume create(final String name, final long bytes, final VolumeType type, final int pool)
            throws IOException, InterruptedException {
        if (pool != Volume.DEFAULT_POOL && locations().noneMatch(location -> location.pool() == pool)) {
            throw new IllegalArgumentException("no disk is in pool " + pool + "; 'stowage pool list' shows the ids");
        }
        final boolean isNew = !catalog.volumes().containsKey(name);
        changeCatalog(() -> {
            if (!catalog.volumes().containsKey(name)) {
                catalog.save(new Volume(catalog.unusedId(), name, bytes, type, pool), 0);
            }
        });
        final Volume volume = volume(name);
        if (volume.bytes() != bytes || volume.type() != type || volume.pool() != pool) {
            throw new IllegalStateException("there is another volume " + name + "; delete it first");
        }
        try {
            for (long offset = 0; type.isPreallocated() && offset < bytes; offset += ALLOCATION_BYTES) {
                allocate(volume, offset, Math.min(bytes, offset + ALLOCATION_BYTES), System.nanoTime());
            }
        } catch (final StowageException | IOException failure) {
            if (isNew) {
                delete(volume);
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
        final Volume volume = volume(name);
        if (node != 0 && locations().noneMatch(location -> location.node() == node)) {
            throw new IllegalArgumentException("no disk is on node " + node + "; 'stowage node list' shows the ids");
        }
        changeCatalog(() -> {
            requireNotDeleted(volume);
            catalog.save(volume, node);
        });
        prefetch(volume);
        mirrorCatalog();
    }

    private Stream<Location> locations() {
        return chunks.stream().map(keeper::location).filter(Objects::nonNull);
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

    /** Deletes a volume. Repeating the call completes a deletion that failed. */
    synchronized void delete(final String name) throws IOException, InterruptedException {
        final Volume volume = catalog.volumes().get(name);
        if (volume == null) {
            deleteExtents();
        } else {
            delete(volume);
        }
    }

    private void delete(final Volume volume) throws IOException, InterruptedException {
        changeCatalog(() -> catalog.delete(volume.id()));
        mirrorCatalog();
        deleteExtents();
    }

    private Volume volume(final String name) {
        final Volume volume = catalog.volumes().get(name);
        if (volume == null) {
            throw new IllegalArgumentException("there is no volume " + name);
        }
        return volume;
    }

    private void changeCatalog(final CatalogChange change) throws IOException, InterruptedException {
        while (!catalogLock.tryLock()) {
            wait(10);
        }
        try {
            change.run();
        } finally {
            catalogLock.unlock();
        }
    }

    private void mirrorCatalog() throws IOException, InterruptedException {
        final CompletableFuture<?> sent = mirror.send(keeper, chunks);
        for (final long startNs = System.nanoTime(); !sent.isDone(); ) {
            waiter.pause(startNs);
        }
    }

    synchronized void salvage(final long extent) throws IOException {
        if (!waiter.await(keeper.salvageAsync(extent))) {
            throw new IllegalStateException(
                    "extent " + extent + " is not lost, too few of its segments remain, or one of its disks is down");
        }
    }

    private synchronized void deleteExtents() throws IOException {
        final List<List<Long>> batches = table.extents().stream()
                .map(Extent::id)
                .filter(id -> catalog.wasDeleted(Volume.volumeOf(id)))
                .gather(Gatherers.windowFixed(BATCH_EXTENTS))
                .toList();
        for (final List<Long> ids : batches) {
            waiter.await(CompletableFuture.allOf(
                    ids.stream().map(keeper::deleteAsync).toArray(CompletableFuture<?>[]::new)));
        }
    }

    /**
     * Reads a range of a volume that lies within one extent, retrying for up to three minutes. Unwritten extents read
     * as zeros, and lost or unknown ones fail at once.
     */
    byte[] read(final Volume volume, final long offset, final int length) throws IOException, InterruptedException {
        final long id = volume.extentAt(offset);
        final int at = (int) (offset % Volume.EXTENT_BYTES);
        for (final long startNs = System.nanoTime(); ; waiter.pause(startNs)) {
            try {
                final Extent extent = extent(volume, offset);
                final byte[] data = extent != null && Shards.isCoded(extent)
                        ? shards.read(id, at, length)
                        : waiter.request(() -> keeper.replicas().read(id, at, length));
                if (data != null) {
                    return data;
                }
                requireNotLost(id);
            } catch (final UnsupportedOperationException _) {
                // The extent was converted while the request waited.
            }
        }
    }

    /**
     * Writes a range of a volume that lies within one extent, retrying for up to three minutes. Allocates the extent if
     * needed, and throws a {@link StowageException} if there is no free space for it.
     */
    void write(final Volume volume, final long offset, final byte[] data) throws IOException, InterruptedException {
        final long id = volume.extentAt(offset);
        final int at = (int) (offset % Volume.EXTENT_BYTES);
        for (final long startNs = System.nanoTime(); ; waiter.pause(startNs)) {
            try {
                if (!Shards.isCoded(allocatedExtent(volume, offset, startNs))) {
                    waiter.request(() -> keeper.replicas().write(id, at, data));
                    return;
                }
                if (shards.write(id, at, data)) {
                    return;
                }
                requireNotLost(id);
            } catch (final UnsupportedOperationException _) {
                // The extent was converted while the request waited.
            } catch (final TableException _) {
                // A failed allocation is retried, because a guest's file system copes with a delay, but not an error.
            }
        }
    }

    /**
     * Discards a range of a volume that lies within one extent. Replicas then read as zeros there, and thin ones free the
     * space. An erasure-coded extent keeps its data, which NBD's trim allows.
     */
    void discard(final Volume volume, final long offset, final int length) throws IOException {
        final Extent extent = extent(volume, offset);
        try {
            if (extent != null && !Shards.isCoded(extent)) {
                waiter.request(() -> keeper.replicas().discard(extent.id(), offset % Volume.EXTENT_BYTES, length));
            }
        } catch (final UnsupportedOperationException _) {
            // The extent was converted while the request waited.
        }
    }

    /** Reads an extent on another thread. That heals the damage that it finds, and has old replicas compared. */
    private void startRepair(final long id) {
        Thread.startVirtualThread(() -> {
            try {
                for (final Volume volume : all().values()) {
                    for (int at = 0;
                            volume.id() == Volume.volumeOf(id) && at < Volume.EXTENT_BYTES;
                            at += Copier.BLOCK_BYTES) {
                        final var _ = read(volume, Volume.offsetOf(id) + at, Copier.BLOCK_BYTES);
                    }
                }
            } catch (final IOException | InterruptedException failure) {
                Errors.report(failure);
            }
        });
    }

    private synchronized Extent allocatedExtent(final Volume volume, final long offset, final long startNs)
            throws IOException, InterruptedException {
        Extent extent;
        while ((extent = extent(volume, offset)) == null) {
            allocate(volume, offset, offset + 1, startNs);
        }
        return extent;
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
            // Polls here, because run() may sleep for 10 ms before each step.
            for (poll(); !allocated.isDone(); poll()) {
                waiter.pause(startNs);
            }
        } finally {
            requests.forEach(each -> each.cancel(false));
        }
        if (!catalog.contains(volume.id())) {
            // The volume was deleted meanwhile.
            deleteExtents();
        }
        requireNotDeleted(volume);
        waiter.await(allocated);
    }

    /** Returns the extent at an offset, or null if it is not allocated. */
    private synchronized @Nullable Extent extent(final Volume volume, final long offset) throws IOException {
        requireNotDeleted(volume);
        final Extent extent = table.extent(volume.extentAt(offset));
        if (extent == null || extent.generation() == 0) {
            requireNotIn("unknown", keeper.unknownExtents(), volume.extentAt(offset));
        }
        return extent;
    }

    private synchronized void requireNotLost(final long id) throws IOException {
        requireNotIn("lost", keeper.lostExtents(), id);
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
}
