package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SurvivalRule;
import io.stowage.engine.placement.PlacementFixture.Repositioned;
import io.stowage.engine.state.FeatureLevel;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the spread guard by examples, on four groups of six nodes. Chunks 1 to 6 are in the first group. */
class SpreadGuardTest {
    private static final long EXTENT = 256L << 20;
    private static final long CAPACITY = 1_000 * EXTENT;
    private static final int GROUPS = 4;
    private static final int NODES_PER_GROUP = 6;
    private static final int OLD_NODES = 18;
    private static final int ROUNDS = 20;
    private static final AllocationSpec THREE = AllocationSpec.replicas(3, 1);
    private static final AllocationSpec CODED = AllocationSpec.replicas(0, 1).coded(4, 2);

    private final PlacementFixture site = new PlacementFixture(PlacementFixture.SMALL_LIMITS, 1);

    @AfterEach
    void verifyAndClose() {
        site.engine.verify();
        site.close();
    }

    @Test
    void shouldUseRacksAboveTheHighWaterMarkRatherThanDependOnANewRack() {
        racks(92);

        for (int i = 0; i < ROUNDS; i++) {
            assertThat(perGroup(site.reserve(THREE)).getLast()).isEqualTo(2);
            assertThat(perGroup(site.reserve(AllocationSpec.replicas(2, 1))).getLast())
                    .isEqualTo(1);
            assertThat(perGroup(site.reserve(CODED))).allMatch(count -> count <= 2);
        }
    }

    @Test
    void shouldKeepTheOldRuleBelowFeatureLevel9() {
        build(FeatureLevel.V0_8, _ -> "z", node -> "r" + groupOf(node), 92);

        assertThat(perGroup(site.reserve(THREE))).containsExactly(0, 0, 0, 3);
    }

    @Test
    void shouldNotDependOnANewZone() {
        build(FeatureLevel.NEWEST, node -> "z" + groupOf(node), node -> "r" + node, 92);

        assertThat(perGroup(site.reserve(THREE)).getLast()).isEqualTo(2);
        assertThat(perGroup(site.reserve(CODED))).allMatch(count -> count <= 2);
    }

    @Test
    void shouldGuardZonesBesideARuleForRacks() {
        build(FeatureLevel.NEWEST, node -> "z" + groupOf(node), node -> "r" + node, 92);
        site.set(ConfigKey.SURVIVE_LOSS_OF.value(), SurvivalRule.RACK.value());

        assertThat(perGroup(site.reserve(THREE)).getLast()).isEqualTo(2);
    }

    @Test
    void shouldNotPutMostShardsIntoTheZoneWithTheMostRacks() {
        build(FeatureLevel.NEWEST, node -> "z" + groupOf(node), node -> "r" + (node > OLD_NODES ? node : 0), 0);

        assertThat(perGroup(site.reserve(CODED))).allMatch(count -> count <= 2);
    }

    @Test
    void shouldGuardRacksIfTheZonesAreTooFew() {
        build(FeatureLevel.NEWEST, node -> "z" + groupOf(node) / 2, node -> "r" + groupOf(node), 92);

        assertThat(perGroup(site.reserve(CODED))).allMatch(count -> count <= 2);
    }

    @Test
    void shouldYieldRatherThanRefuse() {
        racks(100);

        assertThat(perGroup(site.reserve(THREE))).containsExactly(0, 0, 0, 3);
        assertThat(perGroup(site.reserve(CODED))).containsExactly(0, 0, 0, 6);
    }

    @Test
    void shouldRebuildAndEvacuateIntoAFullerRack() {
        racks(92);
        final AllocationSpec extent = THREE.withExcludedAndExisting(List.of(), List.of(19, 20));

        assertThat(site.rebuild(THREE, 1, List.of(1, 19, 20))).isBetween(2, OLD_NODES);
        site.remove(1);
        assertThat(site.reposition(RepositionKind.MIGRATE, MoveGoal.NONE, extent, 1)
                        .destination())
                .isBetween(2, OLD_NODES);
    }

    @Test
    void shouldRepairAboveTheHighWaterMarkOnlyUntilTheExtentIsSafe() {
        racks(92);

        assertThat(repair(19, 20, 21).destination()).isBetween(1, OLD_NODES);
        assertThat(repair(19, 20, 1).reason()).isEqualTo(Reason.SPREAD_NOT_IMPROVED);
    }

    @Test
    void shouldRejectOnlyThePrefetchedPlacementsThatDependOnOneRack() {
        racks(92);

        assertThat(site.rejected(THREE, EXTENT, List.of(19, 20, 1, 19, 20, 21))).containsExactly(1);
        assertThat(site.rejected(CODED, EXTENT / 4, List.of(19, 20, 1, 7, 13, 2, 19, 20, 21, 22, 23, 24)))
                .containsExactly(1);
    }

    private Repositioned repair(final int from, final Integer... siblings) {
        final AllocationSpec extent = THREE.withExcludedAndExisting(List.of(), List.of(siblings));
        return site.reposition(RepositionKind.MIGRATE, MoveGoal.SPREAD, extent, from);
    }

    private void racks(final int oldPercent) {
        build(FeatureLevel.NEWEST, _ -> "z", node -> "r" + groupOf(node), oldPercent);
    }

    /** Registers the nodes, and fills those of the first three groups. */
    private void build(
            final int level, final IntFunction<String> zone, final IntFunction<String> rack, final int oldPercent) {
        site.at(level);
        site.set(ConfigKey.REBUILD_HEADROOM.value(), 0);
        site.set(ConfigKey.TOPOLOGY_STABLE_MS.value(), 0);
        for (int node = 1; node <= GROUPS * NODES_PER_GROUP; node++) {
            site.chunk(node, zone.apply(node), rack.apply(node), CAPACITY);
        }
        if (oldPercent > 0) {
            site.report(IntStream.rangeClosed(1, OLD_NODES)
                    .mapToObj(chunk -> new PlacementFixture.Row(chunk, 0, CAPACITY / 100 * oldPercent))
                    .toList());
        }
    }

    private static List<Integer> perGroup(final AllocationOutcome granted) {
        assertThat(granted.result()).isEqualTo(ResultCode.OK);
        return IntStream.range(0, GROUPS)
                .mapToObj(group -> (int) granted.chunks().stream()
                        .filter(chunk -> groupOf(chunk) == group)
                        .count())
                .toList();
    }

    private static int groupOf(final int chunk) {
        return (chunk - 1) / NODES_PER_GROUP;
    }
}
