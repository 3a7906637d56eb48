package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.PauseRebalanceEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RebalanceQueryEncoder;
import io.stowage.codecs.RebalanceReplyDecoder;
import io.stowage.codecs.RebalanceWindowEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionEncoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.engine.state.FeatureLevel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a replica is placed on, or moved to, the node where its volume is attached, and that balance leaves it
 * there.
 */
class LocalityTest {
    private final SafetyFixture fixture = new SafetyFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    private static ReserveForRepositionReplyDecoder.ItemsDecoder requestReposition(
            final SafetyFixture cluster,
            final RepositionKind kind,
            final Consumer<ReserveForRepositionEncoder.ItemsEncoder> customizer,
            final int from,
            final int... siblings) {
        final var request = cluster.local.reposition(cluster.em(SafetyFixture.EM, 1), 9, kind);
        customizer.accept(request.item(0, from).replicas((short) 3).redundancyLeft((short) 1));
        Arrays.stream(siblings).forEach(request::source);
        cluster.local.submit(request.encodedLength());
        return cluster.repositioned();
    }

    /** Requests a locality move from chunk {@code from} to the given node, for an extent on chunks 1, 3 and 5. */
    private ReserveForRepositionReplyDecoder.ItemsDecoder requestLocalityMove(final int from, final int node) {
        return requestReposition(
                fixture,
                RepositionKind.MIGRATE,
                item -> item.goal(MoveGoal.LOCALITY).localNode(node),
                from,
                IntStream.of(1, 3, 5).filter(chunk -> chunk != from).toArray());
    }

    private static Reason balance(final SafetyFixture cluster, final int node) {
        return requestReposition(
                        cluster,
                        RepositionKind.MIGRATE,
                        item -> item.forBalance(BooleanType.TRUE).localNode(node),
                        1,
                        3,
                        5)
                .reason();
    }

    /** Reports all data on half of the chunks, and waits for a balance plan. */
    private static void unbalance(final SafetyFixture cluster, final long version, final int segments) {
        cluster.setConfig(ConfigKey.BALANCE_PERIOD_MS, 1_000);
        cluster.reportSegments(version, segments, 0, segments, 0, segments, 0);
        cluster.heartbeat(SafetyFixture.EM, _ -> {});
        cluster.tick(1_000);
    }

    private static BalanceState state(final SafetyFixture cluster) {
        cluster.local.submit(cluster.local
                .begin(new RebalanceQueryEncoder(), cluster.operator())
                .encodedLength());
        return cluster.local.reply(new RebalanceReplyDecoder()).rows().next().state();
    }

    @Test
    void shouldGiveEachNewExtentAReplicaOnTheEmptiestLocalChunkUpToItsLimit() {
        fixture.addChunk(1, "r1");
        fixture.reportSegments(2, 60, 0, 0, 0, 0, 0, 66);
        final ReserveForAllocationWriter request = fixture.local.allocation(fixture.em(SafetyFixture.EM, 1), 2);
        request.item(0).extents(14).replicas((short) 3).localNode(1);

        fixture.local.require(fixture.local.submit(request.encodedLength()));

        final List<Integer> chunks = fixture.grantedChunks();
        assertThat(IntStream.range(0, 14).map(extent -> chunks.get(3 * extent)))
                .containsExactly(1, 1, 1, 1, 1, 1, 1, 7, 1, 7, 1, 7, 1, 7);
        assertThat(requestLocalityMove(3, 1).reason()).isEqualTo(Reason.LOCAL_NODE_UNAVAILABLE);
    }

    @Test
    void shouldMoveOnlyTheReplicaThatKeepsTheSpread() {
        assertThat(requestLocalityMove(3, 2).reason()).isEqualTo(Reason.MOVE_LOWERS_SPREAD);
        assertThat(requestLocalityMove(1, 2).destination()).isEqualTo(2);
    }

    @Test
    void shouldRefuseANodeThatIsTooFullUnknownOrLocalAlready() {
        fixture.reportSegments(2, 10, 70, 10, 69, 10, 10);

        assertThat(requestLocalityMove(1, 2).reason()).isEqualTo(Reason.LOCAL_NODE_UNAVAILABLE);
        assertThat(requestLocalityMove(1, 1).reason()).isEqualTo(Reason.LOCAL_NODE_UNAVAILABLE);
        assertThat(requestLocalityMove(1, 99).reason()).isEqualTo(Reason.LOCAL_NODE_UNAVAILABLE);
        assertThat(requestLocalityMove(3, 4).destination()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TOO_FULL",
                "PAUSED",
                "WAITS_FOR_RECOVERY",
                "WAITS_FOR_SPREAD",
                "TOPOLOGY_CHANGING",
                "OUTSIDE_WINDOW"
            })
    void shouldSuspendLocalityAndReportTheCause(final BalanceState expectedState) {
        switch (expectedState) {
            case TOO_FULL -> fixture.reportSegments(2, 90, 0, 90, 90, 90, 90);
            case PAUSED ->
                fixture.local.submit(fixture.local
                        .begin(new PauseRebalanceEncoder(), fixture.operator())
                        .on(BooleanType.TRUE)
                        .encodedLength());
            case TOPOLOGY_CHANGING -> fixture.setConfig(ConfigKey.TOPOLOGY_STABLE_MS, 10_000);
            case OUTSIDE_WINDOW ->
                fixture.local.submit(fixture.local
                        .begin(new RebalanceWindowEncoder(), fixture.operator())
                        .startMinute(600)
                        .endMinute(601)
                        .encodedLength());
            default -> {}
        }
        fixture.tick(1_000);
        fixture.reportSpread(row -> row.localityWaiting(1)
                .rebuilds(expectedState == BalanceState.WAITS_FOR_RECOVERY ? 1 : 0)
                .movesWaiting(expectedState == BalanceState.WAITS_FOR_SPREAD ? 1 : 0));

        assertThat(requestLocalityMove(1, 2).reason()).isEqualTo(Reason.LOCALITY_SUSPENDED);
        assertThat(fixture.spread().locality()).isEqualTo(expectedState);
    }

    @Test
    void shouldRebuildAndDrainOntoTheLocalNode() {
        fixture.reportSegments(2, 10, 60, 10, 10, 10, 10);
        fixture.addChunk(7, "r1");
        fixture.local.require(fixture.local.removeChunk(fixture.operator(), 1));

        for (final RepositionKind kind : List.of(RepositionKind.RECOVER, RepositionKind.MIGRATE)) {
            assertThat(requestReposition(fixture, kind, item -> item.localNode(2), 1, 3, 5)
                            .destination())
                    .isEqualTo(2);
        }
    }

    @Test
    void shouldRepairSpreadOntoTheLocalNode() {
        fixture.reportSegments(2, 10, 10, 10, 10, 10, 60);

        assertThat(requestReposition(
                                fixture,
                                RepositionKind.MIGRATE,
                                item -> item.goal(MoveGoal.SPREAD).localNode(6),
                                1,
                                2,
                                3)
                        .destination())
                .isEqualTo(6);
        assertThat(requestReposition(
                                fixture,
                                RepositionKind.MIGRATE,
                                item -> item.goal(MoveGoal.SPREAD).localNode(4),
                                1,
                                2,
                                3)
                        .destination())
                .isEqualTo(5);
    }

    @Test
    void shouldLetBalanceWaitForLocalityUnlessThatIsRefused() {
        unbalance(fixture, 2, 60);

        fixture.reportSpread(row -> row.localityWaiting(3));
        assertThat(state(fixture)).isEqualTo(BalanceState.WAITS_FOR_LOCALITY);

        fixture.reportSpread(row -> row.localityRefused(3));
        assertThat(state(fixture)).isEqualTo(BalanceState.RUNNING);
        assertThat(fixture.spread().locality()).isEqualTo(BalanceState.BLOCKED);
    }

    @Test
    void shouldPlanNoMoveOfLocalDataAtLowLoadAlsoAfterARestart() {
        fixture.localSegments.putAll(Map.of(1, 12, 3, 12, 5, 12));
        unbalance(fixture, 2, 12);
        assertThat(state(fixture)).isEqualTo(BalanceState.EVEN);

        final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
        final int length = DeterminismTest.takeSnapshot(fixture.engine, snapshot);
        fixture.engine.load(snapshot, 0, length);
        assertThat(state(fixture)).isEqualTo(BalanceState.EVEN);

        fixture.localSegments.clear();
        unbalance(fixture, 3, 12);
        assertThat(state(fixture)).isEqualTo(BalanceState.RUNNING);
    }

    @Test
    void shouldEvictALocalReplicaOnlyIfItsChunkStays75PercentFull() {
        unbalance(fixture, 2, 76);

        assertThat(balance(fixture, 1)).isEqualTo(Reason.NONE);
        assertThat(balance(fixture, 1)).isEqualTo(Reason.REPLICA_IS_LOCAL);
        assertThat(balance(fixture, 3)).isEqualTo(Reason.NONE);
    }

    @Test
    void shouldIgnoreLocalityAtLevel3() {
        try (SafetyFixture old = new SafetyFixture(FeatureLevel.V0_3)) {
            old.localSegments.putAll(Map.of(1, 12, 3, 12, 5, 12));
            unbalance(old, 2, 12);

            assertThat(state(old)).isEqualTo(BalanceState.RUNNING);
            assertThat(balance(old, 1)).isEqualTo(Reason.NONE);
        }
    }
}
