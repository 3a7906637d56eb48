package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Polls for a result of another thread or the kernel, until the test times out. */
final class Waiting {
    private static final long PAUSE_NS = 100_000;

    private Waiting() {}

    /**
     * Calls {@code supplier} repeatedly, and returns the first result that satisfies {@code condition}. Fails if the
     * thread is interrupted, as at a test's timeout.
     */
    static <T> T until(final Predicate<T> condition, final Callable<T> supplier) throws Exception {
        T result = supplier.call();
        while (!condition.test(result)) {
            // JUnit interrupts a test that has timed out.
            assertThat(Thread.interrupted())
                    .as("still %s at the end of the test's time", result)
                    .isFalse();
            LockSupport.parkNanos(PAUSE_NS);
            result = supplier.call();
        }
        return result;
    }
}
