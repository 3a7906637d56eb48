package io.stowage.server.cluster.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.wire.MemberStatus;
import io.stowage.server.lifecycle.ServingChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LogProgressTest {
    private final List<String> stops = new ArrayList<>();
    private final ServingChecks checks = new ServingChecks(stops::add);
    private long seconds;
    private long position = 1;

    @Test
    void shouldHandOverAndThenStopIfNothingIsCommitted() {
        watch(1_000);
        run(10, false);
        assertThat(checks.cause()).isEmpty();
        run(3, false);
        assertThat(checks.cause()).isEqualTo("log");
        assertThat(checks.isUnfit()).isTrue();
        assertThat(stops).isEmpty();
        run(50, false);
        assertThat(stops).containsExactly("log");
    }

    @Test
    void shouldOnlyReportAStallThatIsExplained() {
        watch(1_000);
        run(600, true);
        assertThat(checks.cause()).isEqualTo("log");
        assertThat(checks.isUnfit()).isFalse();
        assertThat(stops).isEmpty();
        position++;
        run(1, false);
        assertThat(checks.cause()).isEmpty();
    }

    @Test
    void shouldIgnoreALongTickIntervalAndAPauseOfTheProcess() {
        watch(600_000);
        run(660, false);
        seconds += 3_600;
        run(5, false);
        assertThat(checks.cause()).isEmpty();
    }

    @Test
    void shouldBlameOnlyDisksThatCommitsNeed() {
        final List<MemberStatus> oneSlow = List.of(member(0, false), member(1, true), member(2, false));
        assertThat(LogProgress.waitsForDisk(oneSlow, 0, 3)).isFalse();
        assertThat(LogProgress.waitsForDisk(oneSlow, 1, 3)).isTrue();
        assertThat(LogProgress.waitsForDisk(oneSlow.subList(0, 2), 0, 3)).isTrue();
        assertThat(LogProgress.waitsForDisk(oneSlow.subList(0, 1), 0, 3)).isFalse();
    }

    private static MemberStatus member(final int id, final boolean isSlow) {
        return new MemberStatus(id, true, 0, 0, 0, 0, 0, 0, isSlow, 0, false, 0, true);
    }

    private void watch(final long tickIntervalMs) {
        final LogProgress log = new LogProgress(tickIntervalMs);
        checks.add("log", () -> log.sample(true, position, TimeUnit.SECONDS.toNanos(seconds)));
    }

    private void run(final int count, final boolean isBusy) {
        for (int i = 0; i < count; i++) {
            seconds++;
            checks.check(isBusy);
        }
    }
}
