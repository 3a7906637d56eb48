package io.stowage.bench.production;

import io.stowage.bench.harness.BenchException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a time or a condition. */
final class Wait {
    static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);

    static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private Wait() {}

    static void until(final String what, final BooleanSupplier condition) {
        final long begunNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            requireInTime(what, begunNs);
            sleep(POLL_NS);
        }
    }

    static void requireInTime(final String what, final long begunNs) {
        if (System.nanoTime() - begunNs > TIMEOUT_NS) {
            throw new BenchException("waited two minutes for " + what);
        }
    }

    static <T> T result(final Future<T> future) {
        try {
            return future.get(TIMEOUT_NS, TimeUnit.NANOSECONDS);
        } catch (final ExecutionException | TimeoutException e) {
            throw new BenchException("a client failed: " + Objects.requireNonNullElse(e.getCause(), e), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted", e);
        }
    }

    static void sleep(final long durationNs) {
        final long endNs = System.nanoTime() + durationNs;
        while (endNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
    }
}
