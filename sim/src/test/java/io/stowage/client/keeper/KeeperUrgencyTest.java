package io.stowage.client.keeper;

import static io.stowage.client.keeper.PolicyCluster.CODED;
import static io.stowage.client.keeper.PolicyCluster.FAST;
import static io.stowage.client.keeper.PolicyCluster.TIERED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.TroubleKind;
import io.stowage.sim.store.Store;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that conversions and moves that are not urgent never reduce the spread, and yield to repairs. */
class KeeperUrgencyTest {
    private final PolicyCluster cluster = new PolicyCluster(1);
    private final Store store = cluster.store;

    @AfterEach
    void close() {
        cluster.close();
    }

    private void addRacks(final long capacityMib, final long performanceMib) {
        for (final String rack : List.of("a", "b", "c")) {
            store.rack = rack;
            cluster.addNodes(2, capacityMib, performanceMib);
        }
    }

    private void maintainFirstRack(final boolean isOn) {
        store.server.require(store.server.maintenance(store.operator, 1, isOn));
        store.server.require(store.server.maintenance(store.operator, 2, isOn));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldConvertOnlyOnceARackIsBack(final boolean sinks) {
        addRacks(200, 50);
        final List<Long> ids = cluster.fill(20, ExtentPolicy.of(sinks ? FAST : CODED));
        maintainFirstRack(true);
        cluster.setPolicy(ids, ExtentPolicy.of(sinks ? CODED : FAST));
        store.runFor(90_000);

        assertThat(cluster.disks.conversions).isEmpty();
        assertThat(new ClusterQueries(store.queries()).troubles())
                .extracting(TroubleRow::kind, TroubleRow::expected, TroubleRow::found)
                .containsExactly(tuple(TroubleKind.POLICY_NOT_APPLIED, (long) PolicyObstacle.SPREAD.value(), 20L));

        maintainFirstRack(false);
        cluster.awaitKind(ids, sinks ? CODED : FAST);
        cluster.awaitConsistent();
        assertThat(cluster.disks.copies).isEmpty();
        assertThat(new ClusterQueries(store.queries()).troubles()).isEmpty();
    }

    @Test
    @Tag("slow")
    void shouldSinkIntoFewerRacksOnlyWhileTheTierIsFull() {
        addRacks(200, 0);
        addRacks(0, 50);
        store.configure(ConfigKey.REBUILD_HEADROOM, 0);
        maintainFirstRack(true);
        cluster.fill(50, TIERED);
        store.runFor(2 * PolicyCluster.SLOW_IDLE_MS);
        assertThat(cluster.converted()).isEmpty();

        cluster.fill(35, TIERED);
        store.runFor(2 * PolicyCluster.SLOW_IDLE_MS);
        assertThat(cluster.fastPercent()).isBetween(40.0, 80.0);
    }

    @Test
    void shouldKeepTheSpreadIfTheUrgencyEndsWhileASinkWaitsForADeletion() {
        addRacks(200, 0);
        addRacks(0, 50);
        store.configure(ConfigKey.REBUILD_HEADROOM, 0);
        maintainFirstRack(true);
        final List<Long> ids = cluster.fill(85, ExtentPolicy.of(FAST)).subList(0, 1);
        cluster.disks.extraDelayMs = 60_000;
        cluster.disks.of(3).put(ids.getFirst(), store.extent(ids.getFirst()).generation());
        store.await("the orphan is found", () -> store.keeper.status().leftovers() > 0);
        store.runFor(5_000);
        cluster.disks.extraDelayMs = 0;
        cluster.setPolicy(ids, ExtentPolicy.of(CODED));
        store.runFor(20_000);
        assertThat(cluster.disks.conversions).isEmpty();

        cluster.disks.all.values().forEach(disk -> disk.fastBytes *= 2);
        store.runFor(60_000);
        assertThat(cluster.disks.conversions)
                .as("conversions after the tier has grown")
                .isEmpty();

        maintainFirstRack(false);
        cluster.awaitKind(ids, CODED);
        cluster.awaitConsistent();
    }

    @Test
    void shouldSinkIntoATierThatHasFewerRacks() {
        cluster.addNodes(4, 200, 0);
        addRacks(0, 50);
        final List<Long> ids = cluster.fill(5, ExtentPolicy.of(FAST));
        cluster.setPolicy(ids, ExtentPolicy.of(CODED));

        cluster.awaitKind(ids, CODED);
    }

    @Test
    void shouldGiveUpSpreadForARebuildButNotForADrain() {
        addRacks(200, 0);
        addRacks(0, 50);
        final List<Long> ids = cluster.fill(1, TIERED);
        maintainFirstRack(true);
        for (int chunk = 7; chunk <= 12; chunk++) {
            store.server.require(store.server.removeChunk(store.operator, chunk));
        }
        store.runFor(60_000);
        assertThat(cluster.converted()).isEmpty();

        lose(store.extent(ids.getFirst()).currentChunks().getFirst());
        store.runFor(20_000);
        assertThat(cluster.converted()).isEqualTo(ids);
    }

    private void lose(final int chunk) {
        cluster.disks.of(chunk).isUp = false;
        store.await(
                "it is lost",
                () -> Objects.requireNonNull(store.keeper.chunk(chunk)).isLost());
        store.runFor(1_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCancelAConversionThatLosesAChunk(final boolean isSource) {
        addRacks(200, 0);
        addRacks(0, 50);
        cluster.disks.extraDelayMs = 200_000;
        cluster.setPolicy(cluster.fill(1, ExtentPolicy.of(FAST)), ExtentPolicy.of(CODED));
        store.runFor(20_000);
        final Conversion conversion = cluster.disks.running.getFirst();
        assertThat(conversion.isCancelled()).isFalse();

        lose((isSource ? conversion.sources() : conversion.destinations())
                .getLast()
                .id());
        assertThat(conversion.isCancelled()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCancelAMoveThatLosesASiblingOrItsDestination(final boolean isSibling) {
        addRacks(200, 0);
        final long id = cluster.fill(1, ExtentPolicy.of(CODED)).getFirst();
        final List<Integer> chunks = store.extent(id).currentChunks();
        cluster.disks.extraDelayMs = 200_000;
        store.server.require(store.server.removeChunk(store.operator, chunks.getFirst()));
        store.runFor(10_000);
        final Copy move = cluster.disks.copies.getFirst();
        assertThat(move.isCancelled()).isFalse();

        lose(isSibling ? chunks.getLast() : move.destination().id());
        assertThat(move.isCancelled()).isTrue();
        store.await("it ends all the same", () -> !store.keeper.isCopying(id));
        assertThat(Extents.isCurrentOn(store.extent(id), move.destination().id()))
                .isEqualTo(isSibling);
    }

    @Test
    void shouldBeginNoConversionDuringARebuild() {
        addRacks(200, 0);
        addRacks(0, 50);
        final long degraded = cluster.fill(1, ExtentPolicy.of(CODED)).getFirst();
        final List<Long> ids = cluster.fill(5, ExtentPolicy.of(FAST));
        cluster.disks.extraDelayMs = 30_000;
        lose(store.extent(degraded).currentChunks().getFirst());
        cluster.setPolicy(ids, ExtentPolicy.of(CODED));

        store.await("it is rebuilt", store::isFullyRedundant);
        assertThat(cluster.disks.conversions).isEmpty();
        cluster.awaitKind(ids, CODED);
    }
}
