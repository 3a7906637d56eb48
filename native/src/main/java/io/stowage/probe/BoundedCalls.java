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
 * Runs calls that may hang, with a timeout. A call to a dead file server or a failing disk can sleep uninterruptibly in
 * the kernel, so each call runs on its own daemon thread. A hung call is not repeated until it returns, so threads do
 * not accumulate. Thread-safe.
 */
final class BoundedCalls {
    /** A pool that keeps idle threads briefly, because starting a thread costs more than most calls. */
    private static final Executor THREADS = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            10,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("probe").factory());

    private final Set<String> outstanding = ConcurrentHashMap.newKeySet();
    private final Executor threads;

    BoundedCalls() {
        this(THREADS);
    }

    private BoundedCalls(final Executor threads) {
        this.threads = threads;
    }

    /**
     * Creates an instance that starts a thread for each call, because only a new thread inherits the caller's network
     * namespace.
     */
    static BoundedCalls onNewThreads() {
        return new BoundedCalls(Thread.ofPlatform().daemon().name("probe")::start);
    }

    /**
     * Runs {@code source} on another thread, and waits at most {@code limitNs} for it.
     *
     * @param subject describes the call, as in "statvfs /mnt/data"; a call is refused while another with the same
     *     subject is running
     * @return the result, or an unavailable reading if the call was refused, failed or timed out
     */
    <T> Reading<T> call(final String subject, final long limitNs, final ReadingSource<T> source) {
        return begin(subject, limitNs, source).get();
    }

    /**
     * Starts {@code source} on another thread without waiting, so that several calls can run concurrently. The returned
     * supplier waits for the rest of {@code limitNs}. It yields an unavailable reading if the call fails, times out or
     * is not started, for example because one with the same {@code subject} is still running.
     */
    <T> Supplier<Reading<T>> begin(final String subject, final long limitNs, final ReadingSource<T> source) {
        if (limitNs <= 0) {
            return () ->
                    Reading.unavailable(subject + ": not asked, the time of the whole probe was over; allow it more");
        }
        if (Thread.currentThread().isInterrupted()) {
            return () -> cancelled(subject);
        }
        if (!outstanding.add(subject)) {
            return () -> Reading.unavailable(
                    subject + ": still no answer to an earlier question; it is still at work or hangs");
        }
        final CompletableFuture<Reading<T>> result = new CompletableFuture<>();
        try {
            threads.execute(() -> run(subject, source, result));
        } catch (final OutOfMemoryError e) {
            // Thread.start throws this when the system's thread limit is reached.
            outstanding.remove(subject);
            return () ->
                    Reading.unavailable(subject + ": no thread to ask in; raise the limit of processes (ulimit -u)");
        }
        final Deadline deadline = new Deadline(limitNs);
        return () -> await(subject, result, limitNs, deadline);
    }

    private static <T> Reading<T> await(
            final String subject,
            final CompletableFuture<Reading<T>> result,
            final long limitNs,
            final Deadline deadline) {
        try {
            return result.get(deadline.limitNs(limitNs), TimeUnit.NANOSECONDS);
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

    // Runs the call, allows the next one with the same subject, and completes the future. An unchecked exception, which
    // would otherwise be lost, completes it exceptionally.
    private <T> void run(
            final String subject, final ReadingSource<T> source, final CompletableFuture<Reading<T>> result) {
        try {
            final Reading<T> reading = ReadingSource.readingOf(source);
            outstanding.remove(subject);
            result.complete(reading);
        } catch (final RuntimeException | Error e) {
            outstanding.remove(subject);
            result.completeExceptionally(e);
        }
    }
}
