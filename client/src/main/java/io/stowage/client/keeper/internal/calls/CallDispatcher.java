package io.stowage.client.keeper.internal.calls;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.internal.basics.DeadlineQueue;
import io.stowage.client.keeper.internal.calls.CallFailures.Call;
import io.stowage.codecs.ApplicationCall;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls to the application's {@link Disks}, listeners and error handler. Futures complete on any thread;
 * their results are handled on the polling thread.
 */
@SuppressWarnings("doclint:missing")
public final class CallDispatcher {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int THROTTLED_PER_SECOND = 16;
    private static final int RETRIES_PER_POLL = 64;
    private static final int COMPLETIONS_PER_POLL = 16;

    private final Queue<Runnable> completions = new ConcurrentLinkedQueue<>();

    /** These are not sliced: they come with the application's allocations, and would pile up. */
    private final Queue<Runnable> deferred = new ConcurrentLinkedQueue<>();

    private final Queue<StowageException> unreported = new ArrayDeque<>();
    private final CallFailures failures = new CallFailures();
    private final Map<Call, Runnable> undelivered = new HashMap<>();
    private final DeadlineQueue<Call> redeliveries = new DeadlineQueue<>();
    private final ErrorHandler errors;
    private @Nullable Error pendingError;
    private int throttled;
    private long nowNs;

    public CallDispatcher(final ErrorHandler errors) {
        this.errors = errors;
    }

    public CallFailures failures() {
        return failures;
    }

    /**
     * Records, for health findings, that a call to the application threw. The first {@link Error} is kept for
     * {@link #reportErrors} to rethrow at the end of the poll, where it interrupts no work.
     */
    public void onThrown(final ApplicationCall kind, final long subject, final Throwable failure) {
        failures.onFailure(kind, subject);
        if (pendingError == null && failure instanceof Error error) {
            pendingError = error;
        }
    }

    /**
     * Starts an asynchronous call to the application. When it ends, a poll runs either {@code onDone} or
     * {@code onFailure}. A failure, which includes a null result, also goes to the error handler as "cannot
     * {@code action}".
     *
     * @param subject the id of the extent or chunk that the call is for.
     */
    public <T> void start(
            final ApplicationCall kind,
            final long subject,
            final String action,
            final Supplier<? extends CompletableFuture<T>> call,
            final Consumer<T> onDone,
            final Runnable onFailure) {
        final CallFailures.Pending pending = failures.onStart(kind, subject);
        final CompletableFuture<?> _ = CompletableFuture.completedFuture(call)
                .thenCompose(Supplier::get)
                .thenApply(result -> Objects.requireNonNull(result, "the future completed with null"))
                .whenComplete((result, failure) -> completions.add(() -> {
                    failures.onEnd(pending);
                    if (failure == null) {
                        failures.onSuccess(kind, subject);
                        onDone.accept(result);
                    } else if (failure.getCause() instanceof TableUnavailableException) {
                        // The table has failed before the call was made, and that is already reported.
                        onFailure.run();
                    } else {
                        failures.onFailure(kind, subject);
                        onFailure.run();
                        reportError(action, failure);
                    }
                }));
    }

    /**
     * Queues a call to the application's code for the keeper's next poll. It must not run inside the protocol's poll,
     * because it may call the keeper.
     */
    public void defer(final Runnable call) {
        deferred.add(call);
    }

    /**
     * Runs {@code event}, a call to one of the application's listeners. If it throws, the error is reported and the
     * call is retried every second, until it succeeds or a newer event with the same {@code kind} and {@code subject}
     * (such as a chunk id) replaces it.
     */
    public void deliver(final ApplicationCall kind, final long subject, final Runnable event) {
        final Call call = new Call(kind, subject);
        try {
            event.run();
            undelivered.remove(call);
            redeliveries.remove(call);
            failures.onSuccess(kind, subject);
        } catch (final Exception | Error failure) {
            undelivered.put(call, event);
            redeliveries.add(call, nowNs + SECOND_NS);
            onThrown(kind, subject, failure);
            reportThrottled("notify a listener", failure);
        }
    }

    /**
     * Queues a failure for the error handler, or returns false if the rate limit is reached. Used for calls that may
     * fail for every extent or chunk at once.
     */
    public boolean reportThrottled(final String action, final Throwable failure) {
        if (throttled == THROTTLED_PER_SECOND) {
            return false;
        }
        throttled++;
        reportError(action, failure);
        return true;
    }

    public void reportError(final String action, final Throwable failure) {
        final Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        final StowageException error = new StowageException("cannot " + action + ": " + describe(cause));
        error.initCause(cause);
        reportError(error);
    }

    /** Returns a failure's message, with its type unless that says no more than "I/O has failed". */
    public static String describe(final Throwable failure) {
        final Throwable cause =
                failure instanceof UncheckedIOException wrapper ? Objects.requireNonNull(wrapper.getCause()) : failure;
        return cause.getClass().equals(IOException.class) && cause.getMessage() != null
                ? cause.getMessage()
                : cause.toString();
    }

    public void reportError(final StowageException problem) {
        unreported.add(problem);
    }

    /**
     * Passes the queued errors to the error handler, then rethrows the first {@link Error} that the application's table
     * or listeners threw, if any. This is the last step of a poll, so throwing interrupts no other work.
     */
    public void reportErrors() {
        for (int i = unreported.size(); i > 0 && !unreported.isEmpty(); i--) {
            errors.onError(unreported.remove());
        }
        final Error error = pendingError;
        if (error != null) {
            pendingError = null;
            throw error;
        }
    }

    public int poll(final long timeNs) {
        throttled = timeNs / SECOND_NS == nowNs / SECOND_NS ? throttled : 0;
        nowNs = timeNs;
        failures.advance(nowNs);
        int work = 0;
        for (Call call; work < RETRIES_PER_POLL && (call = redeliveries.pollDue(nowNs)) != null; work++) {
            deliver(call.kind(), call.subject(), Objects.requireNonNull(undelivered.get(call)));
        }
        Runnable next;
        for (; (next = deferred.poll()) != null; work++) {
            next.run();
        }
        for (int i = 0; i < COMPLETIONS_PER_POLL && (next = completions.poll()) != null; i++) {
            next.run();
            work++;
        }
        return work;
    }
}
