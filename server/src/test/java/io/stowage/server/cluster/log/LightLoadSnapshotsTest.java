package io.stowage.server.cluster.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LightLoadSnapshotsTest {
    private static final long KIB = 1 << 10;
    private static final long MIB = 1 << 20;
    private static final int CHECKS_PER_SECOND = 5;

    private final List<Long> snapshotSeconds = new ArrayList<>();
    private LightLoadSnapshots snapshots = new LightLoadSnapshots(64 * MIB, 0);
    private long nowNs;
    private long position;
    private long snapshotPosition;

    @Test
    void shouldTakeOneSnapshotAfterABurst() {
        run(20, 10 * MIB);
        run(600, KIB);

        assertThat(snapshotSeconds).containsExactly(25L);
    }

    @Test
    void shouldFollowTheIntervalUnderLightLoad() {
        run(1_000, 200 * KIB);

        assertThat(snapshotSeconds).containsExactly(330L, 660L, 990L);
    }

    @Test
    void shouldNotPauseABusyCluster() {
        run(1_000, 300 * KIB);
        for (int i = 0; i < 100; i++) {
            run(1, 10 * MIB);
            run(4, 0);
        }

        assertThat(snapshotSeconds).isEmpty();
    }

    @Test
    void shouldNotMistakeAReplayForLightLoad() {
        run(100, 10 * MIB);
        position = 0;
        run(50, 20 * MIB);
        run(10, 0);

        assertThat(snapshotSeconds).containsExactly(155L);
    }

    @Test
    void shouldTakeNoneWithAnIntervalOfZero() {
        snapshots = new LightLoadSnapshots(0, 0);

        run(20, 10 * MIB);
        run(600, KIB);

        assertThat(snapshotSeconds).isEmpty();
    }

    private void run(final int seconds, final long bytesPerSecond) {
        for (int check = 0; check < seconds * CHECKS_PER_SECOND; check++) {
            nowNs += TimeUnit.SECONDS.toNanos(1) / CHECKS_PER_SECOND;
            position += bytesPerSecond / CHECKS_PER_SECOND;
            if (snapshots.isDue(nowNs, position, position - snapshotPosition)) {
                snapshotPosition = position;
                snapshotSeconds.add(TimeUnit.NANOSECONDS.toSeconds(nowNs));
            }
        }
    }
}
