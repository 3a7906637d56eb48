package io.stowage.agent;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs one blocking call at a time on a worker thread, so that a call that hangs costs one thread. Its owner polls for the
 * result, and never waits. Not thread-safe.
 */
final class BackgroundCall<T> {
    static final Executor WORKERS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("stowage-io").factory());

    private final Function<Throwable, T> onFailure;
    private @Nullable CompletableFuture<T> running;
    private long startedNs;
    private boolean hasStarted;

    /** {@code onFailure} converts whatever a call throws to a result, on the worker. */
    BackgroundCall(final Function<Throwable, T> onFailure) {
        this.onFailure = onFailure;
    }

    /** Returns whether no call is pending, and the last one, if any, started at least the interval ago. */
    boolean isDue(final long nowNs, final long intervalNs) {
        return running == null && (!hasStarted || nowNs - startedNs >= intervalNs);
    }

    boolean isPending() {
        return running != null;
    }

    /** Returns for how long the call has been running; 0 if none is. */
    long ageNs(final long nowNs) {
        return running == null || running.isDone() ? 0 : nowNs - startedNs;
    }

    void start(final long nowNs, final Callable<T> call) {
        hasStarted = true;
        startedNs = nowNs;
        try {
            running = CompletableFuture.supplyAsync(() -> run(call), WORKERS);
        } catch (final OutOfMemoryError threadLimit) {
            // The call is skipped, and is due again after its interval.
        }
    }

    private T run(final Callable<T> call) {
        try {
            return call.call();
        } catch (final Exception | StackOverflowError e) {
            return onFailure.apply(e);
        }
    }

    /** Returns the result of a finished call once, and otherwise null. */
    @Nullable
    T take() {
        final CompletableFuture<T> call = running;
        if (call == null || !call.isDone()) {
            return null;
        }
        running = null;
        return call.join();
    }

    /** Makes the next call due now. A pending call keeps its thread, and its result is ignored. */
    void reset() {
        running = null;
        hasStarted = false;
    }
}
