package io.stowage.client.sql;

import io.stowage.client.sql.internal.SqlDatabase;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Stores a batch, usually on the writer's thread. It runs only once, on the first thread that calls {@link #run}. */
final class Commit implements Runnable {
    private final SqlDatabase database;
    private final Batch batch;
    private final int changes;
    private final AtomicBoolean hasStarted = new AtomicBoolean();
    private final CountDownLatch end = new CountDownLatch(1);
    private @Nullable Throwable failure;
    private boolean hasBadChange;

    Commit(final SqlDatabase database, final Batch batch, final int changes) {
        this.database = database;
        this.batch = batch;
        this.changes = changes;
    }

    @Override
    public void run() {
        if (!hasStarted.compareAndSet(false, true)) {
            return;
        }
        try {
            if (batch.hasWrites()) {
                batch.commit();
            } else {
                batch.read();
            }
        } catch (final IOException notStored) {
            failure = notStored;
            hasBadChange = changes > 1 && batch.hasWrites() && canCommitNothing();
        } catch (final RuntimeException | Error uncertain) {
            failure = uncertain;
        } finally {
            end.countDown();
        }
    }

    /** Tells a bad change from an outage, in which smaller batches would only fail one after another. */
    private boolean canCommitNothing() {
        try {
            database.commit(() -> {});
            return true;
        } catch (final IOException | RuntimeException outage) {
            return false;
        }
    }

    boolean hasEnded() {
        return end.getCount() == 0;
    }

    void await() throws InterruptedException {
        if (!hasEnded()) {
            end.await();
        }
    }

    /** Waits until the commit has ended or {@link System#nanoTime} has reached a deadline, despite interrupts. */
    boolean awaitUntil(final long deadlineNs) {
        boolean wasInterrupted = false;
        while (!hasEnded() && deadlineNs - System.nanoTime() > 0) {
            try {
                end.await(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (final InterruptedException interrupted) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        return hasEnded();
    }

    Batch batch() {
        return batch;
    }

    /** Returns why the commit, which has ended, failed; null if it succeeded. */
    @Nullable
    Throwable failure() {
        return failure;
    }

    /** Returns whether the database works, but has refused one of several changes. */
    boolean hasBadChange() {
        return hasBadChange;
    }
}
