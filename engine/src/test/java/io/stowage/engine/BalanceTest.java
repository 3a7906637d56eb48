package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.LeaveOutOfBalanceEncoder;
import io.stowage.codecs.PauseRebalanceEncoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RebalanceQueryEncoder;
import io.stowage.codecs.RebalanceWindowEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.state.FeatureLevel;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests balance plans: their targets, the move orders sent to extent managers, and when balancing starts and stops. */
class BalanceTest {
    private final MoveFixture fleet = new MoveFixture();

    @AfterEach
    void verifyAndClose() {
        fleet.close();
    }

    /** Creates four racks that are 75 % full and an empty one, so that every target is 60 %. */
    private void rackJoins() {
        fleet.addChunks(75, "a", "b", "c", "d");
        fleet.addChunks(0, "e");
        fleet.report();
    }

    @Test
    void shouldMoveTheMinimumToBalanceAndThenStop() {
        rackJoins();

        assertThat(fleet.nextPlan()).isEqualTo(Map.of(1, 15L, 2, 15L, 3, 15L, 4, 15L));
        assertThat(fleet.heartbeat(MoveFixture.EM, true)).isEmpty();
        assertThat(fleet.balanceStatus().toMoveBytes()).isEqualTo(60 * EngineFixture.EXTENT);
        for (int i = 0; i < 60; i++) {
            final int source = i % 4 + 1;
            assertThat(fleet.balance(source).destination()).isEqualTo(5);
            fleet.completeMove(source, 5);
        }
        assertThat(fleet.balance(1).reason()).isEqualTo(Reason.NOTHING_TO_BALANCE);

        assertThat(fleet.nextPlan()).isEmpty();
        assertThat(fleet.balanceStatus().state()).isEqualTo(BalanceState.EVEN);
        assertThat(fleet.balanceStatus().movedBytes()).isEqualTo(60 * EngineFixture.EXTENT);
    }

    @Test
    void shouldFillNoChunkBeyondItsTargetWhileAnotherIsShort() {
        fleet.addChunks(76, "a", "b", "c", "d");
        fleet.addChunks(0, "e");
        fleet.addChunks(60, "f");
        fleet.report();
        fleet.nextPlan();

        // The last chunk is only two thirds of a segment below its target.
        assertThat(fleet.balance(1, 5).reason()).isEqualTo(Reason.SIBLINGS_IN_THE_WAY);
    }

    @Test
    void shouldOrderButNotGrantExtraMovesAfterSiblingConflicts() {
        rackJoins();
        fleet.nextPlan();
        fleet.balance(1, 5);

        assertThat(fleet.nextPlan()).containsEntry(1, 17L).containsEntry(2, 15L);
        for (int i = 0; i < 15; i++) {
            fleet.completeMove(1, fleet.balance(1).destination());
        }
        assertThat(fleet.balance(1).reason()).isEqualTo(Reason.NOTHING_TO_BALANCE);
    }

    @Test
    void shouldMoveTheLastSurplusElsewhereIfTheLargeRackHasASibling() {
        fleet.setConfig(ConfigKey.BALANCE_START_PPM, 10_000);
        fleet.chunk("z", "a", 1_000, 615);
        fleet.chunk("z", "b", 1_000, 601);
        fleet.chunk("z", "c", 1_000, 602);
        IntStream.range(0, 3).forEach(i -> fleet.chunk("z", "large", 1_000, 294));
        fleet.report();
        fleet.nextPlan();

        assertThat(fleet.balance(1, 2, 4).destination()).isEqualTo(3);
    }

    @Test
    void shouldCountUnreportedMovesUntilTheyExpire() {
        rackJoins();
        fleet.nextPlan();
        for (int i = 0; i < 8; i++) {
            fleet.balance(1);
        }
        fleet.endAll(MoveFixture.EM);

        assertThat(fleet.nextPlan()).containsEntry(1, 7L).containsEntry(2, 15L);
        fleet.report();
        IntStream.range(0, 8).forEach(i -> fleet.nextPlan());
        assertThat(fleet.nextPlan()).containsEntry(1, 15L);
    }

    @Test
    void shouldStartAtFivePercentDeviationOnceTheTopologyIsStable() {
        fleet.addChunks(52, "a", "b", "c", "d", "e", "f", "g", "h", "i");
        fleet.addChunks(47, "j");
        fleet.report();
        assertThat(fleet.nextPlan()).isEmpty();
        assertThat(fleet.balanceStatus().state()).isEqualTo(BalanceState.EVEN);

        fleet.setConfig(ConfigKey.TOPOLOGY_STABLE_MS, 150_000);
        fleet.held.put(10, 42);
        fleet.report();
        assertThat(fleet.nextPlan()).isEmpty();
        assertThat(fleet.balanceStatus().state()).isEqualTo(BalanceState.TOPOLOGY_CHANGING);
        fleet.nextPlan();
        assertThat(fleet.nextPlan()).hasSize(9);
    }

    @Test
    void shouldGiveARackNoMoreThanOneSegmentOfEachExtent() {
        fleet.addChunks(90, "a", "b", "c");
        fleet.addChunks(30, "large", "large", "large");
        fleet.report();

        assertThat(fleet.targets()).containsExactly(80.0, 80.0, 80.0, 40.0, 40.0, 40.0);
        assertThat(fleet.balanceStatus().boundChunks()).isEqualTo(3);
    }

    @Test
    void shouldBalanceWithinRacksThatMustHoldEqualData() {
        fleet.addChunks(60, "a", "b", "c");
        fleet.addChunks(0, "c");
        fleet.report();

        assertThat(fleet.targets()).containsExactly(60.0, 60.0, 30.0, 30.0);
        assertThat(fleet.nextPlan()).isEqualTo(Map.of(3, 30L));
    }

    @Test
    void shouldReportSiblingConflicts() {
        fleet.addChunks(75, "a", "b", "c", "d");
        fleet.addChunks(0, "d");
        fleet.report();
        fleet.nextPlan();

        assertThat(fleet.balance(1, 2, 4).reason()).isEqualTo(Reason.SIBLINGS_IN_THE_WAY);
        assertThat(fleet.balance(1, 2, 3).destination()).isEqualTo(5);
        assertThat(fleet.targets(row -> row.refusals() * EngineFixture.EXTENT))
                .containsExactly(1.0, 0.0, 0.0, 0.0, 0.0);
    }

    @Test
    void shouldSplitOrdersIntoWholeSegmentsAmongParticipants() {
        fleet.addChunks(0, "a", "b", "c", "d", "e");
        for (int em = 1; em <= 25; em++) {
            fleet.connectEm(em, 1);
            fleet.report(em, Provision.THICK, Map.of(1, 3, 2, 3, 3, 3, 4, 3));
            fleet.heartbeat(em, em <= 20);
        }
        fleet.advanceSeconds(1);

        final Map<Integer, Long> sums = new TreeMap<>();
        for (int em = 1; em <= 25; em++) {
            final Map<Integer, Long> share = fleet.heartbeat(em, em <= 20);
            assertThat(share.values()).allMatch(segments -> segments == 1);
            assertThat(em <= 20 || share.isEmpty()).isTrue();
            share.forEach((chunk, segments) -> sums.merge(chunk, segments, Long::sum));
        }
        assertThat(sums).isEqualTo(Map.of(1, 15L, 2, 15L, 3, 15L, 4, 15L));
    }

    @Test
    void shouldSendNoOrdersToAManagerWaitingForASlot() {
        for (int i = 0; i < 300; i++) {
            fleet.chunk("z", "r" + i, 100, i < 280 ? 90 : 0);
        }
        fleet.report();
        fleet.setConfig(ConfigKey.MOVE_SLOTS_PER_CHUNK, 1);
        final int source = fleet.nextPlan().keySet().iterator().next();
        fleet.balance(source);

        assertThat(fleet.balance(source).result()).isEqualTo(ResultCode.NO_SLOT);
        assertThat(fleet.heartbeat(MoveFixture.EM, true)).isEmpty();
        fleet.endAll(MoveFixture.EM);
        fleet.balance(source);
        assertThat(fleet.heartbeat(MoveFixture.EM, true)).hasSize(280 - 256);
    }

    @Test
    void shouldPlanEarlyForAChunkThatComesBack() {
        rackJoins();
        fleet.maintenance(1, true);
        fleet.heartbeat(MoveFixture.EM, true);
        fleet.advanceSeconds(1);
        assertThat(fleet.heartbeat(MoveFixture.EM, true)).containsOnlyKeys(2, 3, 4);

        fleet.maintenance(1, false);
        fleet.advanceSeconds(15);
        assertThat(fleet.heartbeat(MoveFixture.EM, true)).containsKey(1);
    }

    @Test
    void shouldWeighThinSegmentsByWhatTheyStore() {
        fleet.addChunks(0, "a", "b", "c", "d", "e");
        fleet.report(MoveFixture.EM, Provision.THIN, Map.of(1, 200, 2, 100, 3, 100, 4, 100));
        for (int chunk = 1; chunk <= 4; chunk++) {
            fleet.keepAlive(chunk, 1, -1, 100 * EngineFixture.EXTENT, 50 * EngineFixture.EXTENT);
            fleet.keepAlive(chunk, 1, fleet.local.fence(), 100 * EngineFixture.EXTENT, 50 * EngineFixture.EXTENT);
        }

        assertThat(fleet.targets()).containsOnly(40.0);
        assertThat(fleet.nextPlan()).isEqualTo(Map.of(1, 40L, 2, 20L, 3, 20L, 4, 20L));
    }

    @Test
    void shouldKeepTargetsDuringMaintenanceButReplanForAnExcludedChunk() {
        rackJoins();
        fleet.maintenance(5, true);
        assertThat(fleet.nextPlan()).isEmpty();
        assertThat(fleet.targets()).containsOnly(60.0);
        assertThat(fleet.balanceStatus().state()).isEqualTo(BalanceState.CHUNKS_UNUSABLE);

        fleet.maintenance(5, false);
        fleet.local.submit(fleet.local
                .begin(new LeaveOutOfBalanceEncoder(), fleet.operator())
                .chunk(1)
                .on(BooleanType.TRUE)
                .encodedLength());
        assertThat(fleet.targets()).containsExactly(75.0, 56.25, 56.25, 56.25, 56.25);
        assertThat(fleet.nextPlan()).containsOnlyKeys(2, 3, 4);
    }

    @Test
    void shouldPauseImmediatelyWithoutStoppingDrains() {
        rackJoins();
        fleet.nextPlan();

        fleet.pause(true);
        assertThat(fleet.balance(1).reason()).isEqualTo(Reason.NOTHING_TO_BALANCE);
        fleet.startDrain(4);
        assertThat(fleet.move(4, 1, 2).destination()).isEqualTo(5);
        fleet.local.cancelRemoval(fleet.operator(), 4);
        IntStream.range(0, 10).forEach(i -> assertThat(fleet.nextPlan()).isEmpty());
        assertThat(fleet.balanceStatus().state()).isEqualTo(BalanceState.PAUSED);

        fleet.pause(false);
        fleet.advanceSeconds(1);
        assertThat(fleet.heartbeat(MoveFixture.EM, true)).hasSize(4);
        assertThat(fleet.balanceStatus().state()).isEqualTo(BalanceState.RUNNING);
    }

    @Test
    void shouldAssignAnOvernightWindowToItsStartDay() {
        rackJoins();
        final int friday = 1 << 4;
        fleet.local.submit(fleet.local
                .begin(new RebalanceWindowEncoder(), fleet.operator())
                .startMinute(22 * 60)
                .endMinute(6 * 60)
                .days((short) friday)
                .offsetMinutes((short) 120)
                .encodedLength());

        assertThat(Stream.of(
                                "2026-12-24T21:00",
                                "2026-12-25T19:59",
                                "2026-12-25T20:00",
                                "2026-12-26T03:59",
                                "2026-12-26T04:00",
                                "2026-12-26T21:00")
                        .map(this::isOpenAtUtc))
                .containsExactly(false, false, true, true, false, false);
    }

    private boolean isOpenAtUtc(final String time) {
        fleet.tick(Instant.parse(time + ":00Z").toEpochMilli() - fleet.local.nowMs());
        return fleet.balanceStatus().state() != BalanceState.OUTSIDE_WINDOW;
    }

    @Test
    void shouldRefuseBalanceCommandsAtLevel2() {
        try (EngineFixture released = new EngineFixture(FeatureLevel.V0_2)) {
            final LocalEngine local = released.local;
            local.submit(local.begin(new PauseRebalanceEncoder(), released.operator())
                    .encodedLength());
            assertThat(released.reason()).isEqualTo(Reason.NOT_AVAILABLE);
            local.submit(local.begin(new RebalanceQueryEncoder(), released.operator())
                    .encodedLength());
            assertThat(released.reason()).isEqualTo(Reason.NOT_AVAILABLE);
        }
    }

    @Test
    void shouldReportWhyNothingMoves() {
        rackJoins();
        assertThat(fleet.balanceStatus().state()).isEqualTo(BalanceState.NO_MOVERS);

        IntStream.range(0, 10).forEach(i -> fleet.nextPlan());
        assertThat(fleet.balanceStatus().state()).isEqualTo(BalanceState.BLOCKED);
        fleet.completeMove(1, fleet.balance(1).destination());
        assertThat(fleet.balanceStatus().state()).isEqualTo(BalanceState.RUNNING);

        fleet.setConfig(ConfigKey.MOVE_SLOTS_PER_CHUNK, 0);
        assertThat(fleet.balanceStatus().state()).isEqualTo(BalanceState.NO_SLOTS);
    }
}
