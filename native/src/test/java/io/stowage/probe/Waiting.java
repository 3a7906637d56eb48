package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Polls for a result of another thread or the kernel, until the test times out. */
final class Waiting {
    private static final long PAUSE_NS = 100_000;

    private Waiting() {}

    /** Calls {@code question} repeatedly, and returns the first result that satisfies {@code wanted}. */
    static <T> T until(final Predicate<T> wanted, final Callable<T> question) throws Exception {
        T answer = question.call();
        while (!wanted.test(answer)) {
            // JUnit interrupts a test that has timed out.
            assertThat(Thread.interrupted())
                    .as("still %s at the end of the test's time", answer)
                    .isFalse();
            LockSupport.parkNanos(PAUSE_NS);
            answer = question.call();
        }
        return answer;
    }
}
