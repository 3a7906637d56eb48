package io.stowage.examples.blockstore;

import io.stowage.client.StowageException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a request wait without holding the lock of {@link Volumes}, so that other requests go on meanwhile. Whatever the
 * request has read from the table may have changed afterwards.
 */
final class Waiter {
    static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(3);

    private static final long BUSY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Replies of the daemons end this pause, but the table's answers do not. */
    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private static final long IDLE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long FOLLOWER_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Object lock;
    private final Poller poller;

    /** The requests that wait for the keeper. The first one polls for all of them, and is woken by each reply. */
    private final Queue<Thread> waiting = new ConcurrentLinkedQueue<>();

    /** Whether a reply has come since the last poll began, or that poll has done work. */
    private volatile boolean isPollDue;

    /** The thread that polls while no request waits. A lone request polls for itself, which saves two hand-offs. */
    private volatile @Nullable Thread background;

    /** Polls the keeper, which completes the futures of its table and its replicas. Returns the amount of work done. */
    interface Poller {
        int poll() throws IOException;
    }

    /** Thrown when a change of the table has failed, or its outcome is unknown. The change may be repeated. */
    static final class TableException extends IOException {
        private static final long serialVersionUID = 1L;

        TableException(final Throwable cause) {
            super(cause.getMessage(), cause);
        }
    }

    Waiter(final Object lock, final Poller poller) {
        this.lock = lock;
        this.poller = poller;
    }

    Object lock() {
        return lock;
    }

    /** Causes a poll. Any thread may call it, and it never blocks. */
    void wake() {
        isPollDue = true;
        final Thread first = waiting.peek();
        LockSupport.unpark(first == null ? background : first);
    }

    /** Polls until that fails. The caller does not hold the lock. */
    void pollForever() throws IOException {
        background = Thread.currentThread();
        while (true) {
            LockSupport.parkNanos(poll() > 0 && waiting.isEmpty() ? BUSY_PAUSE_NS : IDLE_PAUSE_NS);
        }
    }

    private int poll() throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
        }
        isPollDue = false;
        final int work = poller.poll();
        if (work > 0) {
            // A poll may leave a step to the next one.
            wake();
        }
        return work;
    }

    /**
     * Makes a call to the keeper, and waits for its result. The caller does not hold the lock.
     *
     * @throws UnsupportedOperationException if the extent has been converted into shards or back.
     */
    <T extends @Nullable Object> T request(final Supplier<CompletableFuture<T>> call) throws IOException {
        final CompletableFuture<T> result;
        synchronized (lock) {
            result = call.get();
        }
        try {
            pollUntil(result);
        } finally {
            result.cancel(false);
        }
        if (!result.isCompletedExceptionally()) {
            return result.join();
        }
        // If the keeper was replaced, this says so.
        poller.poll();
        if (result.exceptionNow() instanceof UnsupportedOperationException converted) {
            throw converted;
        }
        throw new IOException(result.exceptionNow().getMessage(), result.exceptionNow());
    }

    private void pollUntil(final CompletableFuture<?> result) throws IOException {
        final Thread self = Thread.currentThread();
        final var _ = result.whenComplete((_, _) -> LockSupport.unpark(self));
        waiting.add(self);
        try {
            while (!result.isDone()) {
                poll();
                final boolean isFirst = self.equals(waiting.peek());
                if (!result.isDone() && !(isFirst && isPollDue)) {
                    LockSupport.parkNanos(isFirst ? FIRST_PAUSE_NS : FOLLOWER_PAUSE_NS);
                }
            }
        } finally {
            waiting.remove(self);
            // A reply may have woken this thread in vain.
            if (isPollDue) {
                wake();
            }
        }
    }

    /**
     * Waits until a change of the table is durable. The caller holds the lock. There is no timeout, because the change
     * could still take effect after it.
     *
     * @throws StowageException if the server has refused an allocation.
     */
    <T> T await(final CompletableFuture<T> change) throws IOException {
        final long startNs = System.nanoTime();
        try {
            while (!change.isDone()) {
                lock.wait(pauseMs(startNs));
                poller.poll();
            }
            return change.get();
        } catch (final ExecutionException failure) {
            if (failure.getCause() instanceof StowageException refused) {
                throw refused;
            }
            throw new TableException(Objects.requireNonNull(failure.getCause()));
        } catch (final InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Waits before a retry. Throws if the request began more than three minutes ago. */
    @SuppressWarnings("WaitNotInLoop") // Its callers loop.
    void pause(final long startNs) throws IOException, InterruptedException {
        if (System.nanoTime() - startNs > TIMEOUT_NS) {
            throw new IOException("the disks, the server or the table stayed unavailable; see stowage health");
        }
        synchronized (lock) {
            lock.wait(pauseMs(startNs));
        }
    }

    private static long pauseMs(final long startNs) {
        return System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(1) ? 1 : 100;
    }
}
