package io.stowage.client.keeper;

import static io.stowage.client.keeper.PolicyCluster.CODED;
import static io.stowage.client.keeper.PolicyCluster.FAST;
import static io.stowage.client.keeper.PolicyCluster.PINNED;
import static io.stowage.client.keeper.PolicyCluster.TIERED;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that an extent that cannot be rebuilt or drained in its tier moves to the other one, if its policy allows that.
 */
class KeeperOtherTierTest {
    private final PolicyCluster cluster = new PolicyCluster(1);
    private final Store store = cluster.store;

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Adds the given number of PERFORMANCE nodes, followed by three CAPACITY nodes. */
    private void addTiers(final int fastNodes) {
        cluster.addNodes(fastNodes, 0, 200);
        cluster.addNodes(3, 400, 0);
    }

    @Test
    void shouldRebuildInTheCapacityTierWhatThePolicyAllowsThere() {
        addTiers(3);
        final List<Long> tiered = cluster.fill(36, TIERED);
        final List<Long> pinned = cluster.fill(3, ExtentPolicy.of(PINNED));
        final List<Long> single =
                cluster.fill(3, ExtentPolicy.tiered(FAST, ExtentKind.replicas(Store.THICK, Store.MIB, 1)));
        cluster.disks.of(1).isUp = false;

        cluster.awaitKind(tiered, CODED);
        store.runFor(60_000);

        assertThat(cluster.converted()).containsExactlyInAnyOrderElementsOf(tiered);
        assertThat(cluster.disks.conversions).flatMap(Conversion::sources).noneMatch(Chunk::isLost);
        assertThat(store.keeper.status().repairs()).isEqualTo(pinned.size() + single.size());
        cluster.disks.of(1).isUp = true;
        cluster.awaitConsistent();
    }

    @Test
    void shouldRebuildInThePerformanceTier() {
        addTiers(3);
        final List<Long> ids = cluster.fill(20, ExtentPolicy.of(CODED));
        cluster.setPolicy(ids, TIERED);
        cluster.disks.of(4).isUp = false;

        cluster.awaitKind(ids, FAST);
        cluster.awaitConsistent();
    }

    @Test
    void shouldNotReportARebuildAsStuckWhileItRunsInTheOtherTier() {
        addTiers(3);
        cluster.fill(2, TIERED);
        cluster.disks.extraDelayMs = 30_000;
        cluster.disks.of(1).isUp = false;
        store.await("both run", () -> cluster.disks.running.size() == 2);
        store.runFor(10_000);

        assertThat(new ManagerQueries(store.queries()).recovery().getFirst().missingOneLeft())
                .isEqualTo(2);
        assertThat(new ManagerQueries(store.queries()).recovery().getFirst().waitingForSpace())
                .isZero();
    }

    @Test
    void shouldNotReportASecondStaleSegmentAsStuckDuringThatRebuild() throws IOException {
        addTiers(3);
        final long id = cluster.fill(1, ExtentPolicy.of(FAST)).getFirst();
        cluster.disks.extraDelayMs = 30_000;
        cluster.disks.of(1).fastBytes = Store.MIB;
        cluster.disks.of(2).fastBytes = Store.MIB;
        store.runFor(4_000);
        assertThat(store.keeper.markStale(id, 1, store.nowNs())).isTrue();
        assertThat(store.keeper.markStale(id, 2, store.nowNs())).isTrue();
        store.runFor(4_000);
        cluster.setPolicy(List.of(id), TIERED);
        store.await("it runs", () -> cluster.disks.running.size() == 1);
        store.runFor(10_000);

        assertThat(new ManagerQueries(store.queries()).recovery().getFirst().missingAtRisk())
                .isPositive();
        assertThat(new ManagerQueries(store.queries()).recovery().getFirst().waitingForSpace())
                .isZero();
    }

    @Test
    void shouldNotReadAStaleSegment() {
        addTiers(3);
        final long id = cluster.fill(1, TIERED).getFirst();
        cluster.disks.of(1).refusesWrites = true;
        assertThat(store.write(id)).isTrue();

        cluster.awaitKind(List.of(id), CODED);

        assertThat(cluster.disks.conversions).flatMap(Conversion::sources).noneMatch(chunk -> chunk.id() == 1);
        cluster.awaitConsistent();
    }

    @Test
    void shouldStayInATierThatHasADestination() {
        addTiers(4);
        cluster.fill(36, TIERED);
        cluster.disks.of(1).isUp = false;

        cluster.awaitConsistent();
        assertThat(cluster.disks.conversions).isEmpty();
    }

    @Test
    void shouldDrainAWholeTier() {
        addTiers(4);
        final List<Long> ids = cluster.fill(60, TIERED);
        for (int chunk = 1; chunk <= 4; chunk++) {
            store.server.require(store.server.removeChunk(store.operator, chunk));
        }

        store.runFor(30_000);

        assertThat(cluster.ofKind(ids, CODED)).isEqualTo(ids);
        cluster.awaitConsistent();
        assertThat(store.errors).isEmpty();
    }

    @Test
    void shouldNotRebuildAnIdleExtentIntoLessRedundancy() {
        addTiers(3);
        cluster.fill(130, ExtentPolicy.of(FAST));
        final ExtentKind single = ExtentKind.replicas(Store.THICK, Store.MIB, 1);
        final List<Long> ids = cluster.fill(1, ExtentPolicy.tiered(FAST, single));

        cluster.disks.of(1).isUp = false;
        store.runFor(PolicyCluster.SLOW_IDLE_MS + 30_000);

        assertThat(cluster.converted()).isEmpty();
        cluster.disks.of(1).isUp = true;
        cluster.awaitKind(ids, single);
    }
}
