package io.stowage.system.console;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Background activity for a {@link ConsoleFixture}: a thread that sends the chunks' keepalives and polls a keeper with
 * three-replica extents. Copies take a fixed time and move no data.
 */
final class Workload implements ExtentTable, Disks, AutoCloseable {
    static final long EXTENT_BYTES = 32 * ConsoleFixture.GIB;

    private static final ExtentKind KIND =
            ExtentKind.replicas(SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL), EXTENT_BYTES, 3);
    private static final long COPY_SECONDS = 6;
    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<Long, Extent> extents = new TreeMap<>();
    private final ExtentKeeper keeper;
    private final CompletableFuture<Void> running;
    private volatile boolean isClosed;
    private long nextId = 1;

    Workload(final ConsoleFixture fixture) {
        keeper = ExtentKeeper.connect(new ExtentKeeper.Context(
                        fixture.session(Role.EXTENT_MANAGER).senderId(7).incarnation(1), this, this)
                .withoutTableIdentity()
                .settings(new ExtentSettings().reportIntervalNs(TimeUnit.SECONDS.toNanos(2)))
                .maxCopies(256));
        running = CompletableFuture.runAsync(
                () -> run(fixture), task -> Thread.ofPlatform().daemon().start(task));
    }

    private void run(final ConsoleFixture fixture) {
        for (long dueNs = System.nanoTime(); !isClosed; LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2))) {
            if (System.nanoTime() - dueNs >= 0) {
                fixture.keepAlive();
                dueNs = System.nanoTime() + KEEP_ALIVE_NS;
            }
            synchronized (this) {
                keeper.poll();
            }
        }
    }

    void allocate(final int count) {
        final List<CompletableFuture<Extent>> pending = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            synchronized (this) {
                pending.add(keeper.allocate(nextId++, KIND));
            }
            if (pending.size() == 100 || i == count - 1) {
                pending.forEach(CompletableFuture::join);
                pending.clear();
            }
        }
    }

    /** Stops the simulated extent manager. The chunks continue to send keepalives. */
    synchronized void stopExtentManager() {
        keeper.close();
    }

    @Override
    public Collection<Extent> extents() {
        return List.copyOf(extents.values());
    }

    @Override
    public @Nullable Extent extent(final long id) {
        return extents.get(id);
    }

    @Override
    public void save(final Extent extent) {
        extents.put(extent.id(), extent);
    }

    @Override
    public void remove(final long id) {
        extents.remove(id);
    }

    @Override
    public boolean wasDeleted(final long id) {
        return false;
    }

    @Override
    public CompletableFuture<Long> copy(final Copy copy) {
        return new CompletableFuture<Long>()
                .completeOnTimeout(copy.extent().generation(), COPY_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
        return CompletableFuture.completedFuture(extentsOn(chunk.id()).stream()
                .map(extent -> new StoredSegment(extent.id(), chunk.id(), extent.generation()))
                .toList());
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
        return CompletableFuture.completedFuture(extent);
    }

    @Override
    public void close() {
        isClosed = true;
        running.join();
        keeper.close();
    }
}
