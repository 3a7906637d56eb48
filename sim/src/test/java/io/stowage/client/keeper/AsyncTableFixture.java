package io.stowage.client.keeper;

import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.TroubleKind;
import io.stowage.memory.DelayedTable;
import io.stowage.memory.DelayedTable.Fate;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.Store;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** A store of five disks with asynchronous table changes, whose commits a test can delay or fail. */
abstract class AsyncTableFixture {
    static final int LIMIT = 8;

    /** The table stalls when it receives a save that matches. */
    Predicate<Extent> stallsAt = _ -> false;

    final List<List<Long>> grants = new ArrayList<>();
    final DelayedTable table = new DelayedTable() {
        @Override
        public CompletableFuture<Void> saveAsync(final Extent extent) {
            isStalled |= stallsAt.test(extent);
            return super.saveAsync(extent);
        }
    };
    final MemoryDisks disks;
    final Store store;

    private final Queue<Fate> fates = new ArrayDeque<>();

    AsyncTableFixture(final MemoryDisks disks) {
        this.disks = disks;
        table.fates = () -> Objects.requireNonNullElse(fates.poll(), Fate.STORED);
        store = new Store(5, disks, table, settings -> {
            settings.hasAsyncTableChanges = true;
            settings.maxPendingTableChanges = LIMIT;
            settings.grantListener = (extent, position, item, index) ->
                    grants.add(List.of(extent.id(), position, (long) item, (long) index));
        });
    }

    @AfterEach
    final void closeStore() {
        store.close();
    }

    /** Writes some extents, and waits until the table is idle. */
    final List<Extent> fill(final int count) {
        final List<Extent> extents = store.fill(count, Store.REPLICAS);
        store.runFor(5_000);
        return extents;
    }

    final List<CompletableFuture<Extent>> allocate(final int count) {
        return Stream.generate(() -> store.allocate(Store.REPLICAS))
                .limit(count)
                .toList();
    }

    /** Ends a stall. The next commits have these fates. */
    final void resume(final Fate... next) {
        fates.addAll(List.of(next));
        stallsAt = _ -> false;
        table.isStalled = false;
        table.withholdsAnswers = false;
    }

    final CompletableFuture<Boolean> markStale(final Extent extent, final int index) {
        return store.keeper.markStaleAsync(
                extent.id(), extent.segments().get(index).chunk(), store.nowNs());
    }

    final CompletableFuture<Void> delete(final Extent extent) {
        table.deleted.add(extent.id());
        return store.keeper.deleteAsync(store.protocol, extent.id(), store.nowNs());
    }

    final boolean admitsWrite(final Extent extent) {
        try (ExtentWrite write = store.keeper.tryWrite(extent.id(), 0, 1)) {
            return write != null;
        }
    }

    final List<TroubleKind> findings() {
        store.runFor(3_000);
        return new ClusterQueries(store.queries())
                .troubles().stream().map(TroubleRow::kind).toList();
    }
}
