package io.stowage.engine;

import static io.stowage.engine.SafetyFixture.EM;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RebalanceQueryEncoder;
import io.stowage.codecs.RebalanceReplyDecoder;
import io.stowage.codecs.RebalanceWindowEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.engine.state.FeatureLevel;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that balance waits for rebuilds and spread repair, and that a move for spread must improve the spread. */
class MoveOrderTest {
    private final SafetyFixture fixture = new SafetyFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    private static ReserveForRepositionReplyDecoder.ItemsDecoder move(
            final SafetyFixture cluster, final MoveGoal goal, final int from, final int... siblings) {
        final ReserveForRepositionWriter request =
                cluster.local.reposition(cluster.em(EM, 1), 9, RepositionKind.MIGRATE);
        request.item(0, from)
                .replicas((short) 3)
                .goal(goal)
                .forBalance(goal == MoveGoal.NONE ? BooleanType.TRUE : BooleanType.FALSE);
        Arrays.stream(siblings).forEach(request::source);
        cluster.local.submit(request.encodedLength());
        return cluster.repositioned();
    }

    private static void unbalance(final SafetyFixture cluster) {
        cluster.setConfig(ConfigKey.BALANCE_PERIOD_MS, 1_000);
        cluster.reportSegments(2, 60, 0, 60, 0, 60, 0);
        cluster.heartbeat(EM, _ -> {});
        cluster.tick(1_000);
        assertThat(state(cluster)).isEqualTo(BalanceState.RUNNING);
    }

    private static BalanceState state(final SafetyFixture cluster) {
        cluster.local.submit(cluster.local
                .begin(new RebalanceQueryEncoder(), cluster.operator())
                .encodedLength());
        return cluster.local.reply(new RebalanceReplyDecoder()).rows().next().state();
    }

    @Test
    void shouldMoveForSpreadToTheRackWithoutASiblingEvenUphill() {
        fixture.reportSegments(2, 1, 1, 1, 0, 80, 70);

        assertThat(move(fixture, MoveGoal.SPREAD, 1, 2, 3).destination()).isEqualTo(6);
    }

    @Test
    void shouldPreferImprovingSpreadOverTheLargestDomain() {
        fixture.addChunk(7, "r4");
        fixture.moveNode(7, "other", "r4");
        fixture.reportSegments(2, 1, 1, 1, 0, 0, 0, 50);

        assertThat(move(fixture, MoveGoal.SPREAD, 1, 2, 3).destination()).isEqualTo(7);
    }

    @Test
    void shouldRefuseAMoveForSpreadThatGainsNothingOrPassesHighWater() {
        assertThat(move(fixture, MoveGoal.SPREAD, 1, 3, 5).reason()).isEqualTo(Reason.SPREAD_NOT_IMPROVED);

        fixture.reportSegments(2, 1, 1, 1, 0, 90, 90);
        assertThat(move(fixture, MoveGoal.SPREAD, 1, 2, 3).reason()).isEqualTo(Reason.SPREAD_NOT_IMPROVED);
    }

    @Test
    void shouldWaitForAStableTopologyButNotForTheWindow() {
        fixture.setConfig(ConfigKey.TOPOLOGY_STABLE_MS, 10_000);
        fixture.local.require(fixture.local.submit(fixture.local
                .begin(new RebalanceWindowEncoder(), fixture.operator())
                .startMinute(600)
                .endMinute(601)
                .encodedLength()));
        assertThat(move(fixture, MoveGoal.SPREAD, 1, 2, 3).reason()).isEqualTo(Reason.SPREAD_REPAIR_SUSPENDED);

        fixture.tick(10_000);

        assertThat(move(fixture, MoveGoal.SPREAD, 1, 2, 3).result()).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldGrantNoMoveForBalanceWhileAnotherExtentManagerRebuilds() {
        unbalance(fixture);
        fixture.connectEm(2, 1);

        fixture.heartbeat(
                2, heartbeat -> heartbeat.needsRecover(BooleanType.TRUE).missingAtRisk(100));

        assertThat(state(fixture)).isEqualTo(BalanceState.WAITS_FOR_RECOVERY);
        assertThat(move(fixture, MoveGoal.NONE, 1, 3, 5).reason()).isEqualTo(Reason.NOTHING_TO_BALANCE);
        fixture.setConfig(ConfigKey.BALANCE_WAITS_FOR_RECOVERY, 0);
        assertThat(move(fixture, MoveGoal.NONE, 1, 3, 5).result()).isEqualTo(ResultCode.OK);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"lack space", "fail", "are of an unresponsive extent manager", "are reported to be elsewhere"})
    void shouldNotWaitForRebuildsThat(final String what) {
        unbalance(fixture);
        fixture.connectEm(2, 1);
        final int em = what.startsWith("are of") ? 2 : EM;
        fixture.heartbeat(
                em, heartbeat -> heartbeat.needsRecover(BooleanType.TRUE).missingAtRisk(7));
        assertThat(state(fixture)).isEqualTo(BalanceState.WAITS_FOR_RECOVERY);

        switch (what) {
            case "lack space" ->
                fixture.heartbeat(
                        em,
                        heartbeat -> heartbeat
                                .needsRecover(BooleanType.TRUE)
                                .missingAtRisk(7)
                                .waitingForSpace(7));
            case "fail" ->
                fixture.heartbeat(
                        em,
                        heartbeat -> heartbeat
                                .needsRecover(BooleanType.TRUE)
                                .missingAtRisk(7)
                                .failingSegments(7));
            case "are reported to be elsewhere" -> fixture.reportSpread(row -> row.rebuilds(0));
            default -> {
                fixture.tick(31_000);
                fixture.heartbeat(EM, _ -> {});
            }
        }

        assertThat(state(fixture)).isEqualTo(BalanceState.RUNNING);
    }

    @Test
    void shouldWaitForSpreadUnlessItIsRefusedOrAChunkIsAboveHighWater() {
        unbalance(fixture);

        fixture.reportSpread(row -> row.movesWaiting(3));
        assertThat(state(fixture)).isEqualTo(BalanceState.WAITS_FOR_SPREAD);
        fixture.reportSpread(row -> row.movesRefused(3));
        assertThat(state(fixture)).isEqualTo(BalanceState.RUNNING);
        fixture.reportSpread(row -> row.movesWaiting(3));
        fixture.reportSegments(3, 93, 0, 93, 0, 93, 0);
        assertThat(state(fixture)).isEqualTo(BalanceState.RUNNING);
    }

    @Test
    void shouldNotCountTheWaitAsAStall() {
        unbalance(fixture);
        for (int i = 0; i < 60; i++) {
            fixture.reportSpread(row -> row.rebuilds(1));
            fixture.tick(10_000);
        }

        fixture.reportSpread(_ -> {});

        assertThat(state(fixture)).isEqualTo(BalanceState.RUNNING);
    }

    @Test
    void shouldNeitherOrderMovesNorCheckTheirGoalAtLevel3() {
        try (SafetyFixture old = new SafetyFixture(FeatureLevel.V0_3)) {
            unbalance(old);
            old.heartbeat(
                    EM, heartbeat -> heartbeat.needsRecover(BooleanType.TRUE).missingAtRisk(100));

            assertThat(move(old, MoveGoal.NONE, 1, 3, 5).result()).isEqualTo(ResultCode.OK);
            assertThat(move(old, MoveGoal.SPREAD, 1, 3, 5).result()).isEqualTo(ResultCode.OK);
        }
    }
}
