package io.stowage.bench.load;

import io.stowage.bench.harness.BenchException;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Runs the Stowage server and the baseline echo server alternately on one thread. On two cores, a third busy thread
 * would distort the measurement.
 */
final class HostThread implements AutoCloseable {
    /** One step of a duty cycle, which returns its work count. */
    @FunctionalInterface
    interface Duty {
        int work();
    }

    private final IdleStrategy idle;
    private final Thread thread;
    private volatile Duty[] active = {};
    private volatile boolean isRunning = true;
    private volatile @Nullable Throwable failure;

    HostThread(final IdleStrategy idle) {
        this.idle = idle;
        thread = Thread.ofPlatform().daemon().name("bench-host").start(this::run);
    }

    /** Replaces the duties that the thread runs. */
    void switchTo(final Duty... duties) {
        active = duties.clone();
    }

    /** Throws if the thread has failed. */
    void requireRunning() {
        final Throwable failed = failure;
        if (failed != null) {
            throw new BenchException("the server's thread ended: " + failed, failed);
        }
    }

    @Override
    public void close() {
        isRunning = false;
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (final InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (isRunning) {
                int work = 0;
                for (final Duty duty : active) {
                    work += duty.work();
                }
                idle.idle(work);
            }
        } catch (final RuntimeException | Error e) {
            failure = e;
        }
    }
}
