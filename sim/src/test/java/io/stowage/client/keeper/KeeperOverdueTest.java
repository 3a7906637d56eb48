package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.Store;
import io.stowage.sim.store.TieredMemoryDisks;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a table that throws while an overdue allocation, whose request is still in flight, is served from the other
 * tier's stock.
 */
class KeeperOverdueTest {
    private boolean lookupThrows;
    private boolean saveThrows;

    private final MemoryTable table = new MemoryTable() {
        @Override
        public @Nullable Extent extent(final long id) {
            if (lookupThrows) {
                throw new IllegalStateException("no connection");
            }
            return super.extent(id);
        }

        @Override
        public void save(final Extent extent) throws IOException {
            super.save(extent);
            if (saveThrows) {
                throw new IllegalStateException("commit timed out");
            }
        }
    };

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPlaceTheExtentOnce(final boolean failsInSave) {
        try (Store store = new Store(0, new TieredMemoryDisks(new Random(1)), table, _ -> {})) {
            store.fastBytes = 200 * Store.MIB;
            for (int i = 0; i < 4; i++) {
                store.addDisk();
            }
            store.enablePrefetching();
            store.fill(1, Store.REPLICAS);
            store.runFor(5_000);
            store.delayedUntilNs = store.nowNs() + TimeUnit.SECONDS.toNanos(3);
            final CompletableFuture<Extent> result = store.keeper.allocate(
                    store.nextId(), ExtentPolicy.tiered(PolicyCluster.FAST, Store.REPLICAS), store.nowNs());
            store.runFor(200);

            lookupThrows = !failsInSave;
            saveThrows = failsInSave;
            store.runFor(1_000);
            lookupThrows = false;
            saveThrows = false;
            store.runFor(5_000);

            assertThat(result)
                    .isCompletedWithValueMatching(extent -> extent.kind().equals(Store.REPLICAS));
            store.awaitConsistent();
        }
    }
}
