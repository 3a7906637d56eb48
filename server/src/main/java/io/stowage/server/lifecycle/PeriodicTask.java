package io.stowage.server.lifecycle;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * Runs a task periodically, until closed. An exception goes to the error handler and does not prevent later runs.
 *
 * <p>Most tasks are {@link #shared}. A watchdog, or a task that must run as soon as it is woken, has its own daemon
 * thread, so that no other task can delay it.
 */
public final class PeriodicTask {
    private final long intervalMs;
    private final Runnable task;
    private final ErrorHandler errorHandler;
    private final Semaphore wakeUps = new Semaphore(0);
    private final ReentrantLock running = new ReentrantLock();
    private final Consumer<PeriodicTask> starter;
    private volatile @Nullable Thread ownThread;
    private volatile boolean isEnded;

    /**
     * Creates a task with its own thread, without starting it.
     *
     * @param intervalMs the delay before the first run and between runs.
     * @param task the work, which may call {@link #pause} and {@link #end}.
     * @param errorHandler receives the task's exceptions on the task's thread, and may end the task.
     */
    public PeriodicTask(
            final String threadName, final long intervalMs, final Runnable task, final ErrorHandler errorHandler) {
        this(created -> created.startThread(threadName), intervalMs, task, errorHandler);
    }

    PeriodicTask(
            final SharedThreads threads, final long intervalMs, final Runnable task, final ErrorHandler errorHandler) {
        this(created -> threads.add(created, intervalMs), intervalMs, task, errorHandler);
    }

    private PeriodicTask(
            final Consumer<PeriodicTask> starter,
            final long intervalMs,
            final Runnable task,
            final ErrorHandler errorHandler) {
        this.starter = starter;
        this.intervalMs = intervalMs;
        this.task = task;
        this.errorHandler = errorHandler;
    }

    /**
     * Creates a task for the {@link SharedThreads}, without starting it. It may block or {@link #pause}. Its runs never
     * overlap, and each sees the writes of the last. The interval is rounded up to a multiple of 100 ms, and
     * {@link #wake} does not shorten it.
     */
    public static PeriodicTask shared(final long intervalMs, final Runnable task, final ErrorHandler errorHandler) {
        return new PeriodicTask(SharedThreads.OF_PROCESS, intervalMs, task, errorHandler);
    }

    /** Starts the task. Call only once. */
    public void start() {
        starter.accept(this);
    }

    private void startThread(final String name) {
        ownThread = Thread.ofPlatform().daemon().name(name).start(this::run);
    }

    /** Cuts short the current sleep, or the next one if the task is running. Thread-safe. */
    public void wake() {
        wakeUps.release();
    }

    /** Prevents further runs and ends any pause, without waiting. Any thread may call it, including the task's own. */
    public void end() {
        isEnded = true;
        wake();
    }

    /** Returns whether the task has been ended or closed, so that a long run can stop early. */
    public boolean isEnded() {
        return isEnded;
    }

    /**
     * Sleeps until woken or the timeout passes, and returns false if the task should stop. Call only from the task
     * itself.
     */
    public boolean pause(final long timeoutMs) {
        try {
            if (!isEnded && wakeUps.tryAcquire(timeoutMs, TimeUnit.MILLISECONDS)) {
                wakeUps.drainPermits();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            isEnded = true;
        }
        return !isEnded;
    }

    /** Returns the pause before the next run, which shares its wake-up with other idle threads. */
    private long nextPauseMs() {
        return intervalMs == 0
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(Wakeups.aligned(TimeUnit.MILLISECONDS.toNanos(intervalMs)));
    }

    private void run() {
        while (pause(nextPauseMs())) {
            runOnce();
        }
    }

    void runOnce() {
        running.lock();
        try {
            // Checked under the lock, so that no run begins after close has returned.
            if (!isEnded) {
                task.run();
            }
        } catch (final Throwable e) {
            errorHandler.onError(e);
        } finally {
            running.unlock();
        }
    }

    /** Ends the task, and waits up to the timeout for the current run to finish. */
    public void close(final long timeoutMs) {
        end();
        try {
            final Thread thread = ownThread;
            if (thread != null) {
                thread.join(timeoutMs);
            } else if (running.tryLock(timeoutMs, TimeUnit.MILLISECONDS)) {
                running.unlock();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
