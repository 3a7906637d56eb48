package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SurvivalRule;
import io.stowage.engine.placement.PlacementFixture.Repositioned;
import io.stowage.engine.state.SpaceClass;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the survival rule by examples, on three racks of four nodes. Chunks 1 to 4 are in the first rack. */
class SurvivalRuleTest {
    private static final long EXTENT = 256L << 20;
    private static final long CAPACITY = 100 * EXTENT;
    private static final int NODES_PER_RACK = 4;
    private static final int NODES = 3 * NODES_PER_RACK;
    private static final AllocationSpec THREE = AllocationSpec.replicas(3, 1);
    private static final AllocationSpec CODED = AllocationSpec.replicas(0, 1).coded(4, 2);

    private final PlacementFixture site = new PlacementFixture(PlacementFixture.SMALL_LIMITS, 1).atTheNewestLevel();

    @BeforeEach
    void build() {
        site.set(ConfigKey.REBUILD_HEADROOM.value(), 0);
        site.set(ConfigKey.TOPOLOGY_STABLE_MS.value(), 0);
        site.set(ConfigKey.MASS_FAILURE_HOLD_MS.value(), 0);
        site.set(ConfigKey.RECOVER_DELAY_MS.value(), 60_000);
        for (int node = 1; node <= NODES; node++) {
            site.chunk(node, "z" + rackOf(node), "r" + rackOf(node), CAPACITY);
        }
        site.override(AllocationSpec.DEFAULT_POOL, ConfigKey.SURVIVE_LOSS_OF, SurvivalRule.RACK.value());
    }

    @AfterEach
    void verifyAndClose() {
        site.engine.verify();
        site.close();
    }

    @Test
    void shouldUseARackAboveTheHighWaterMarkRatherThanBreakTheRule() {
        fill(92, 1, 4);

        assertThat(perRack(site.reserve(CODED))).containsExactly(2, 2, 2);
    }

    @Test
    void shouldRefuseForAFullRackAndNameIt() {
        fill(100, 5, 8);

        assertThat(perRack(site.reserve(THREE)).get(1)).isZero();
        final AllocationOutcome refused = site.reserve(CODED);

        assertThat(refused.result()).isEqualTo(ResultCode.NO_SPACE);
        assertThat(Reason.get(refused.reason())).isEqualTo(Reason.SURVIVAL_DOMAIN_FULL);
        assertThat(refused.expected()).isEqualTo(SurvivalRule.RACK.value());
        assertThat(refused.found()).isEqualTo(5);
    }

    @Test
    void shouldRefuseWhatTheTopologyCannotProtect() {
        assertThat(reasonOf(AllocationSpec.replicas(1, 1))).isEqualTo(Reason.SURVIVAL_IMPOSSIBLE);
        assertThat(reasonOf(CODED.coded(5, 2))).isEqualTo(Reason.SURVIVAL_IMPOSSIBLE);
        assertThat(site.allowance(CODED.coded(5, 2), EXTENT)).isZero();
        assertThat(site.allowance(CODED, EXTENT)).isPositive();
    }

    @Test
    void shouldCountTheExistingSegments() {
        fill(100, 5, 12);
        final AllocationSpec third = AllocationSpec.replicas(1, 1);

        assertThat(reasonOf(third.withExcludedAndExisting(List.of(), List.of(1, 2))))
                .isEqualTo(Reason.SURVIVAL_DOMAIN_FULL);
        assertThat(perRack(site.reserve(third.withExcludedAndExisting(List.of(), List.of(1, 5)))))
                .containsExactly(1, 0, 0);
    }

    @Test
    void shouldYieldToMaintenanceUnlessTheSpreadIsStrict() {
        IntStream.rangeClosed(1, 3).forEach(site::startMaintenance);

        assertThat(perRack(site.reserve(CODED))).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(site.reserve(CODED.withPartialAndStrict(false, true)).result())
                .isNotEqualTo(ResultCode.OK);
    }

    @Test
    void shouldYieldToALostRackUntilItIsRemoved() {
        site.reserve(CODED);

        silence(20_000, 1, 4);
        assertThat(perRack(site.reserve(CODED))).containsExactly(0, 3, 3);
        silence(200_000, 1, 4);
        assertThat(perRack(site.reserve(CODED))).containsExactly(0, 3, 3);
        assertThat(site.newBytes()).isPositive();

        IntStream.rangeClosed(1, 4).forEach(site::remove);
        assertThat(reasonOf(CODED)).isEqualTo(Reason.SURVIVAL_IMPOSSIBLE);
        assertThat(site.newBytes()).isZero();
    }

    @Test
    void shouldNotYieldForGoodToOneDeadDiskInAFullRack() {
        fill(100, 2, 8);

        silence(20_000, 1, 1);
        assertThat(perRack(site.reserve(THREE))).containsExactly(0, 0, 3);

        silence(200_000, 1, 1);
        assertThat(reasonOf(THREE)).isEqualTo(Reason.SURVIVAL_DOMAIN_FULL);
    }

    @Test
    void shouldGiveAPreferredZoneWhatTheRuleAllows() {
        final int zone = new ClusterReader(site).read().zones().getFirst();

        assertThat(perRack(site.reserve(THREE.preferring(0, zone))).getFirst()).isEqualTo(2);
        assertThat(perRack(site.reserve(CODED.preferring(0, zone)))).containsExactly(2, 2, 2);
    }

    @Test
    void shouldNeverStopARebuildOrATemporaryReplica() {
        fill(100, 5, 12);
        final List<Integer> others = List.of(1, 2);

        assertThat(site.rebuild(THREE, 5, others)).isIn(3, 4);
        assertThat(perRack(site.reserve(AllocationSpec.replicas(1, 1)
                        .of(Purpose.TEMPORARY, 0)
                        .withExcludedAndExisting(List.of(5), others))))
                .containsExactly(1, 0, 0);
    }

    @Test
    void shouldBlockADrainOnlyIfItWouldMakeTheExtentWorse() {
        fill(100, 6, 12);
        site.remove(5);
        site.remove(1);

        final Repositioned worse = move(MoveGoal.NONE, 5, List.of(2, 3));
        final Repositioned same = move(MoveGoal.NONE, 1, List.of(2, 3));

        assertThat(worse.reason()).isEqualTo(Reason.SURVIVAL_DOMAIN_FULL);
        assertThat(same.destination()).isEqualTo(4);
    }

    @Test
    void shouldRepairAnExtentEvenAboveTheHighWaterMark() {
        fill(92, 5, 12);

        assertThat(move(MoveGoal.SPREAD, 1, List.of(2, 3)).destination()).isGreaterThan(4);
        assertThat(move(MoveGoal.SPREAD, 1, List.of(2, 5)).reason()).isEqualTo(Reason.SPREAD_NOT_IMPROVED);
    }

    @Test
    void shouldRejectAPrefetchedPlacementThatBreaksTheRuleExceptInAnOutage() {
        final List<Integer> inTwoRacks = List.of(5, 6, 7, 9, 10, 11);
        fill(92, 1, 4);

        assertThat(site.rejected(CODED, EXTENT, inTwoRacks)).containsExactly(0);

        silence(20_000, 1, 4);
        assertThat(site.rejected(CODED, EXTENT, inTwoRacks)).isEmpty();
    }

    private Repositioned move(final MoveGoal goal, final int from, final List<Integer> siblings) {
        return site.reposition(RepositionKind.MIGRATE, goal, THREE.withExcludedAndExisting(List.of(), siblings), from);
    }

    private Reason reasonOf(final AllocationSpec request) {
        return Reason.get(site.reserve(request).reason());
    }

    private void fill(final int percent, final int first, final int last) {
        site.report(IntStream.rangeClosed(first, last)
                .mapToObj(chunk -> new PlacementFixture.Row(chunk, 0, CAPACITY / 100 * percent))
                .toList());
    }

    /** Lets time pass while the chunks from {@code first} to {@code last} send no keepalive. */
    private void silence(final long durationMs, final int first, final int last) {
        for (long ms = 0; ms < durationMs; ms += 4_000) {
            site.tick(4_000);
            IntStream.rangeClosed(1, NODES)
                    .filter(chunk -> chunk < first || chunk > last)
                    .forEach(chunk ->
                            site.keepAlive(chunk, -1, Map.of(SpaceClass.CAPACITY, new long[] {CAPACITY, 0}), false));
        }
    }

    private static List<Integer> perRack(final AllocationOutcome granted) {
        assertThat(granted.result()).isEqualTo(ResultCode.OK);
        return IntStream.range(0, 3)
                .mapToObj(rack -> (int) granted.chunks().stream()
                        .filter(chunk -> rackOf(chunk) == rack)
                        .count())
                .toList();
    }

    private static int rackOf(final int chunk) {
        return (chunk - 1) / NODES_PER_RACK;
    }
}
