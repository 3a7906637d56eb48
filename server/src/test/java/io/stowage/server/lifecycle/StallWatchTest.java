package io.stowage.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StallWatchTest {
    private final AtomicLong progress = new AtomicLong();
    private final AtomicInteger stops = new AtomicInteger();
    private final StallWatch watch = new StallWatch(progress::get, stops::incrementAndGet);

    @Test
    void shouldReportAStallAfterOneTimeoutAndRecover() {
        check(StallWatch.CHECKS_PER_TIMEOUT - 1);
        assertThat(watch.isStalled()).isFalse();
        check(1);
        assertThat(watch.isStalled()).isTrue();

        progress.incrementAndGet();
        check(1);
        assertThat(watch.isStalled()).isFalse();
    }

    @Test
    void shouldStopOnceIfTheStallLasts() {
        check(StallWatch.CHECKS_PER_TIMEOUT * StallWatch.TIMEOUTS_UNTIL_STOP - 1);
        assertThat(stops).hasValue(0);
        check(2);
        assertThat(stops).hasValue(1);
    }

    private void check(final int times) {
        IntStream.range(0, times).forEach(_ -> watch.check());
    }
}
