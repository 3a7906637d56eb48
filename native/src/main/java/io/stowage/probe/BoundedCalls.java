package io.stowage.probe;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Asks what may never answer. A call on a dead file server or a failing disk sleeps in the kernel where nothing can
 * interrupt it, so each question has a daemon thread to itself and the asker waits only so long. A question without
 * an answer keeps its one thread and is not asked again until it has come back, so threads never pile up. Thread-safe.
 */
final class BoundedCalls {
    /** A thread that has answered waits a little for the next question: starting one costs more than most answers. */
    private static final Executor THREADS = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            10,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("probe").factory());

    private final Set<String> unanswered = ConcurrentHashMap.newKeySet();
    private final Executor threads;

    BoundedCalls() {
        this(THREADS);
    }

    private BoundedCalls(final Executor threads) {
        this.threads = threads;
    }

    /** For questions whose answer depends on who asks: only a new thread is in the network namespace of its caller. */
    static BoundedCalls onNewThreads() {
        return new BoundedCalls(Thread.ofPlatform().daemon().name("probe")::start);
    }

    /**
     * Asks in a thread of its own.
     *
     * @param subject what is asked, as in "statvfs /mnt/data"; also the key under which it is asked once at a time
     * @return the answer, the question's failure, or that none came in time
     */
    <T> Reading<T> call(final String subject, final long limitNs, final ReadingSource<T> source) {
        return begin(subject, limitNs, source).get();
    }

    /** As {@link #call}, for several questions at once: asks now, and the supplier waits for what is left of the time. */
    <T> Supplier<Reading<T>> begin(final String subject, final long limitNs, final ReadingSource<T> source) {
        if (limitNs <= 0) {
            return () ->
                    Reading.unavailable(subject + ": not asked, the time of the whole probe was over; allow it more");
        }
        if (Thread.currentThread().isInterrupted()) {
            return () -> cancelled(subject);
        }
        if (!unanswered.add(subject)) {
            return () -> Reading.unavailable(
                    subject + ": still no answer to an earlier question; it is still at work or hangs");
        }
        final CompletableFuture<Reading<T>> answer = new CompletableFuture<>();
        try {
            threads.execute(() -> ask(subject, source, answer));
        } catch (final OutOfMemoryError e) {
            // What Thread.start throws when the system grants no further thread.
            unanswered.remove(subject);
            return () ->
                    Reading.unavailable(subject + ": no thread to ask in; raise the limit of processes (ulimit -u)");
        }
        final Deadline deadline = new Deadline(limitNs);
        return () -> await(subject, answer, limitNs, deadline);
    }

    private static <T> Reading<T> await(
            final String subject,
            final CompletableFuture<Reading<T>> answer,
            final long limitNs,
            final Deadline deadline) {
        try {
            return answer.get(deadline.limitNs(limitNs), TimeUnit.NANOSECONDS);
        } catch (final TimeoutException e) {
            return Reading.unavailable(subject + ": no answer within " + TimeUnit.NANOSECONDS.toMillis(limitNs)
                    + " ms; the device or server behind it may hang");
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return cancelled(subject);
        } catch (final ExecutionException e) {
            return Reading.unavailable(subject + ": failed unexpectedly with " + e.getCause());
        }
    }

    private static <T> Reading<T> cancelled(final String subject) {
        return Reading.unavailable(subject + ": cancelled, the asking thread was interrupted");
    }

    // Nobody else would see what a probe's thread throws: it becomes the reading's reason.
    private <T> void ask(
            final String subject, final ReadingSource<T> source, final CompletableFuture<Reading<T>> answer) {
        try {
            final Reading<T> reading = ReadingSource.readingOf(source);
            unanswered.remove(subject);
            answer.complete(reading);
        } catch (final RuntimeException | Error e) {
            unanswered.remove(subject);
            answer.completeExceptionally(e);
        }
    }
}
