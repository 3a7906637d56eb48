package io.stowage.bench.load;

import io.stowage.bench.harness.BenchException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Makes a snapshot on a thread of its own, while the caller goes on with the load. */
public final class SnapshotThread<T> {
    private final FutureTask<T> task;

    /** Starts it. */
    public SnapshotThread(final Callable<T> snapshot) {
        task = new FutureTask<>(snapshot);
        Thread.ofPlatform().daemon().name("bench-snapshot").start(task);
    }

    /** Whether it is still being made. */
    public boolean isRunning() {
        return !task.isDone();
    }

    /** Waits for it, and fails if it did. */
    public T result() {
        try {
            return task.get();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted while a snapshot was made", e);
        } catch (final ExecutionException e) {
            throw new BenchException("the snapshot failed: " + e.getCause(), e);
        }
    }
}
