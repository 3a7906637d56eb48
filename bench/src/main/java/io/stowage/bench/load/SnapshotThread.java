package io.stowage.bench.load;

import io.stowage.bench.harness.BenchException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Takes a snapshot on a separate thread, so that the caller can keep generating load. */
public final class SnapshotThread<T> {
    private final FutureTask<T> task;

    /** Starts the thread. */
    public SnapshotThread(final Callable<T> snapshot) {
        task = new FutureTask<>(snapshot);
        Thread.ofPlatform().daemon().name("bench-snapshot").start(task);
    }

    /** Returns whether the snapshot is still in progress. */
    public boolean isRunning() {
        return !task.isDone();
    }

    /** Waits for the snapshot and returns its result, or throws if it failed. */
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
