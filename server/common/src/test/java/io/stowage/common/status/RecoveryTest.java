package io.stowage.common.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.ObstacleRow;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.client.blocking.internal.SteeringStatus;
import io.stowage.common.text.OutputStyle;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.MissingSegments;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the recovery status text: how many segments are missing, what they wait for, and the time left. */
class RecoveryTest {
    private static final long REPOSITION_MS = 2_000;
    private static final SteeringStatus RUNNING = new SteeringStatus(80, REPOSITION_MS, 0, 0, 0, 0, 0, 0);
    private static final Diagnosis HEALTHY = new Diagnosis(List.of());

    @Test
    void shouldGroupMissingSegmentsByRemainingRedundancy() {
        final Recovery recovery = recovery(
                List.of(
                        new RecoveryRow(1, 50, 3, 900, 0, 800, 0, 1_806, 0, 0),
                        new RecoveryRow(2, 30, 0, 97, 0, 60, 7, 194, 0, 0)),
                List.of(),
                RUNNING,
                200,
                160);

        assertThat(recovery.page(HEALTHY).text(OutputStyle.PLAIN)).isEqualTo("""
                        missing   1,000 segments: 3 of extents with no redundancy left, 997 of extents that survive one more loss
                        running   80 repositions, 2.0 s each on average; 160 of 200 slots taken
                        waiting   860 for a free slot, 7 for space, a separate domain or a chunk to read from
                        time left 20 s to 26 s""");
    }

    @Test
    void shouldShowBlockedIfNoRebuildCanStart() {
        final Recovery recovery =
                recovery(List.of(new RecoveryRow(1, 0, 0, 5, 0, 0, 5, 10, 0, 0)), List.of(), RUNNING, 200, 0);

        assertThat(recovery.page(HEALTHY).text(OutputStyle.PLAIN)).contains("time left blocked");
    }

    @Test
    void shouldShowAnUnresponsiveExtentManagerAndLostSegments() {
        final Recovery recovery = recovery(
                List.of(
                        new RecoveryRow(1, 4, 0, 40, 0, 36, 0, 80, 0, 0),
                        new RecoveryRow(2, 0, 3, 0, 0, 1, 2, 6, 0, 0)),
                List.of(
                        new ObstacleRow(1, 0, 50_000, 100_000),
                        new ObstacleRow(2, 2, 0, 0),
                        new ObstacleRow(3, 0, 90_000, 0)),
                RUNNING,
                8,
                8);

        assertThat(recovery.page(HEALTHY).text(OutputStyle.PLAIN)).endsWith("""
                        lost      2 segments cannot be rebuilt from what is left, unless LOST chunks come back
                        blocked   extent manager 1, unresponsive for 50 s: the slots of its 4 repositions come back in 1 min 40 s; nothing rebuilds its 40 missing segments
                        time left not known while an extent manager is unresponsive""");
    }

    @Test
    void shouldShowBlockedWithoutSlots() {
        final Recovery recovery =
                recovery(List.of(new RecoveryRow(1, 0, 0, 5, 0, 5, 0, 10, 0, 0)), List.of(), RUNNING, 0, 0);

        assertThat(recovery.page(HEALTHY).text(OutputStyle.PLAIN))
                .contains("time left blocked: REPOSITION_LIMIT_PER_CHUNK is 0");
    }

    @Test
    void shouldSayThatNothingIsMissing() {
        final Recovery recovery = recovery(List.of(), List.of(), new SteeringStatus(0, 0, 0, 0, 0, 0, 0, 0), 200, 0);

        assertThat(recovery.page(HEALTHY).text(OutputStyle.PLAIN))
                .isEqualTo("missing   nothing\nrunning   0 repositions; 0 of 200 slots taken");
    }

    private static Recovery recovery(
            final List<RecoveryRow> ems,
            final List<ObstacleRow> obstacles,
            final SteeringStatus steering,
            final long slots,
            final long held) {
        return new Recovery(
                ems,
                obstacles,
                MissingSegments.of(ems, obstacles, List.of()),
                steering,
                slots,
                held,
                RebuildPace.NONE,
                "",
                List.of());
    }
}
