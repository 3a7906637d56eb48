package io.stowage.server.lifecycle;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;

/**
 * Runs a task every so often until it is closed: on a daemon thread of its own, which sleeps in between. What the task throws is told to
 * a handler, and the task is run again.
 */
public final class PeriodicTask {
    private final long intervalMs;
    private final Runnable task;
    private final ErrorHandler errorHandler;
    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread;
    private volatile boolean isEnded;

    /**
     * Not started yet.
     *
     * @param intervalMs   from the end of one run to the next, and before the first.
     * @param task         to be run; it may pause and end itself.
     * @param errorHandler told what the task throws, on its thread; may end it.
     */
    public PeriodicTask(
            final String threadName, final long intervalMs, final Runnable task, final ErrorHandler errorHandler) {
        this.intervalMs = intervalMs;
        this.task = task;
        this.errorHandler = errorHandler;
        this.thread = new Thread(this::run, threadName);
        thread.setDaemon(true);
    }

    /** Starts the thread. Once. */
    public void start() {
        thread.start();
    }

    /** Ends the sleep at hand, or else the next one. By any thread. */
    public void wake() {
        wakeUps.release();
    }

    /** Has no other run begin, and ends a pause. By any thread, the task's among them; does not wait. */
    public void end() {
        isEnded = true;
        wake();
    }

    /** Whether the task has to come to an end: true once it was ended or closed. */
    public boolean isEnded() {
        return isEnded;
    }

    /** Sleeps, by the task itself, until it is woken or the time is over: false where the task has to come to an end. */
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

    private void run() {
        while (pause(intervalMs)) {
            try {
                task.run();
            } catch (final Throwable e) {
                errorHandler.onError(e);
            }
        }
    }

    /**
     * Ends the task, and waits for what it is at.
     *
     * @param timeoutMs to wait at most.
     */
    public void close(final long timeoutMs) {
        end();
        try {
            thread.join(timeoutMs);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
