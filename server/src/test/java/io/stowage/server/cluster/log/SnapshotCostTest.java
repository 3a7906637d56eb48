package io.stowage.server.cluster.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotCostTest {
    private static final long MS = 1_000_000;
    private static final long MIB = 1 << 20;
    private static final long HOUR = 3_600_000 * MS;

    private final SnapshotCost cost = new SnapshotCost();

    @Test
    void shouldEstimateTheReplayFromSizeAndEngineTime() {
        snapshot(10, 1);
        assertThat(cost.isDue(HOUR, 15 * MIB, 0, 0)).isFalse();
        assertThat(cost.isDue(HOUR, 16 * MIB, 0, 0)).isTrue();

        cost.onEntry(0, 600 * MS);
        assertThat(cost.isDue(HOUR, 2 * MIB, 0, 0)).isTrue();
        assertThat(cost.isDue(HOUR, 1_000, 0, 0)).isFalse();

        snapshot(10, 1);
        assertThat(cost.isDue(HOUR, 2 * MIB, 0, 0)).isFalse();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"lone and cheap, 1000, 17, false", "lone and costly, 1000, 60, true", "back to back, 18, 17, true"})
    void shouldNotTakeColdCachesForReplayTime(
            final String name, final long intervalMicros, final long durationMicros, final boolean isDue) {
        snapshot(10, 1);

        for (int i = 1; i <= 40_000; i++) {
            cost.onEntry(i * intervalMicros * 1_000, durationMicros * 1_000);
        }

        assertThat(cost.isDue(HOUR, 4 * MIB, 0, 0)).as(name).isEqualTo(isDue);
    }

    @Test
    void shouldCountTheRequestsOfBatches() {
        snapshot(10, 1);
        for (int i = 0; i < 2_048; i++) {
            cost.onBatch(64, 1_024);
        }
        assertThat(cost.isDue(HOUR, 2 * MIB, 0, 0)).isTrue();

        snapshot(10, 1);
        assertThat(cost.isDue(HOUR, 2 * MIB, 0, 0)).isFalse();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "small state, 40, 2, 1, 0, 2400",
        "large state, 300, 200, 1, 0, 18000",
        "idle until the next tick, 1000, 5, 1, 0, 8400",
        "slow follower, 40, 2, 250, 0, 25000",
        "slow majority, 2500, 2, 250, 0, 150000",
        "upper limit, 40, 2, 900000, 0, 300000",
        "many snapshots since the start, 40, 2, 1, 10000, 20000"
    })
    void shouldSpaceSnapshots(
            final String name,
            final long gapMs,
            final long writeMs,
            final long flushMs,
            final long snapshots,
            final long spacingMs) {
        snapshot(gapMs, writeMs);

        assertThat(cost.isDue(spacingMs * MS - 1, 500 * MIB, flushMs * MS, snapshots * 128))
                .as(name)
                .isFalse();
        assertThat(cost.isDue(spacingMs * MS, 500 * MIB, flushMs * MS, snapshots * 128))
                .as(name)
                .isTrue();
    }

    @Test
    void shouldSpaceBackgroundSnapshotsByTheirDuration() {
        snapshot(300, 200);
        cost.onBackgroundSnapshot(0, 100 * MS);

        assertThat(cost.isDue(2_000 * MS - 1, 500 * MIB, 0, 0)).isFalse();
        assertThat(cost.isDue(2_000 * MS, 500 * MIB, 0, 0)).isTrue();
    }

    /** Reports a snapshot whose pause ends at time 0. */
    private void snapshot(final long gapMs, final long writeMs) {
        cost.onEntry(-gapMs * MS, 0);
        cost.onSnapshot(writeMs * MS);
        cost.onEntry(0, 0);
    }
}
