package io.stowage.client.keeper;

import static io.stowage.client.keeper.KeeperCounter.ALLOCATIONS;
import static io.stowage.client.keeper.KeeperCounter.ALLOCATIONS_FAILED;
import static io.stowage.client.keeper.KeeperCounter.COPIES_CANCELLED;
import static io.stowage.client.keeper.KeeperCounter.COPIES_CANCELLED_BYTES;
import static io.stowage.client.keeper.KeeperCounter.COPIES_FAILED;
import static io.stowage.client.keeper.KeeperCounter.COPIES_FAILED_BYTES;
import static io.stowage.client.keeper.KeeperCounter.COPIES_FINISHED;
import static io.stowage.client.keeper.KeeperCounter.COPIES_FINISHED_BYTES;
import static io.stowage.client.keeper.KeeperCounter.STOCK_HITS;
import static io.stowage.client.keeper.KeeperCounter.STOCK_MISSES;
import static io.stowage.client.keeper.PolicyCluster.CODED;
import static io.stowage.client.keeper.PolicyCluster.FAST;
import static io.stowage.client.keeper.PolicyCluster.PINNED;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeeperCountersTest {
    private final PolicyCluster cluster = new PolicyCluster(1);
    private final Store store = cluster.store;
    private final List<Long> ids;

    KeeperCountersTest() {
        cluster.addNodes(4, 200, 200);
        ids = cluster.fill(1, ExtentPolicy.of(FAST));
        store.runFor(5_000);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private List<Long> values(final KeeperCounter... counters) {
        return Stream.of(counters).map(store.keeper.counters()::get).toList();
    }

    @Test
    void shouldCountOnlyNewAndFailedAllocations() {
        final CompletableFuture<Extent> repeated =
                store.keeper.allocate(ids.getFirst(), ExtentPolicy.of(FAST), store.nowNs());
        final CompletableFuture<Extent> refused = store.allocate(ExtentKind.replicas(Store.THICK, Store.MIB, 5));
        store.allocate(FAST).cancel(false);
        store.await("both end", () -> repeated.isDone() && refused.isDone());

        assertThat(values(ALLOCATIONS, ALLOCATIONS_FAILED, STOCK_HITS, STOCK_MISSES))
                .containsExactly(1L, 1L, 0L, 0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCountAFailedCopyAndItsRetry(final boolean changesTier) {
        refuseWrites(true);
        final long bytes = startCopy(changesTier);
        store.await("it fails", () -> !store.keeper.isCopying(ids.getFirst()));
        refuseWrites(false);
        store.await("it is repeated", () -> !cluster.changes.isEmpty());

        assertThat(values(COPIES_FINISHED, COPIES_FAILED, COPIES_CANCELLED)).containsExactly(1L, 1L, 0L);
        assertThat(values(COPIES_FINISHED_BYTES, COPIES_FAILED_BYTES, COPIES_CANCELLED_BYTES))
                .containsExactly(bytes, bytes, 0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCountTheCopyOfADeletedExtentAsCancelled(final boolean changesTier) throws IOException {
        final long bytes = startCopy(changesTier);
        store.delete(ids.getFirst());
        store.runFor(10_000);

        assertThat(values(COPIES_FINISHED, COPIES_FAILED, COPIES_CANCELLED, COPIES_CANCELLED_BYTES))
                .containsExactly(0L, 0L, 1L, bytes);
    }

    @Test
    void shouldNotCountAPinThatMovesNoData() {
        cluster.setPolicy(ids, ExtentPolicy.of(PINNED));
        cluster.awaitKind(ids, PINNED);

        assertThat(values(COPIES_FINISHED, COPIES_FINISHED_BYTES)).containsOnly(0L);
    }

    private void refuseWrites(final boolean refuses) {
        for (int chunk = 1; chunk <= 4; chunk++) {
            cluster.disks.of(chunk).refusesWrites = refuses;
        }
    }

    /** Starts a sink or a drain, and returns the bytes that it is to write. */
    private long startCopy(final boolean changesTier) {
        store.disks.extraDelayMs = 2_000;
        if (changesTier) {
            cluster.setPolicy(ids, ExtentPolicy.of(CODED));
        } else {
            store.server.require(store.server.removeChunk(
                    store.operator, store.extent(ids.getFirst()).currentChunks().getFirst()));
        }
        store.await("it runs", () -> store.keeper.isCopying(ids.getFirst()));
        return changesTier ? 3 * Store.MIB / 2 : Store.MIB;
    }
}
