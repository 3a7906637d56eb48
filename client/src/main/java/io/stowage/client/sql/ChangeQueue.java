package io.stowage.client.sql;

import io.stowage.client.sql.internal.SqlDatabase;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The asynchronous changes of a table. Each is <i>waiting</i>, then <i>running</i> as part of the one current commit,
 * and then <i>ended</i> until its future is completed. They keep their order, except that a recorded write ends at once
 * if its turn shows that it needs no commit.
 *
 * <p>The queue belongs to the keeper's thread. The writer's thread gets only a {@link Commit}, so they share no lock.
 */
final class ChangeQueue {
    static final int CAPACITY = 65_536;

    /** These two limit the work of one poll. */
    private static final int MAX_BATCH = 1_024;

    private static final int MAX_COMPLETIONS = 256;

    /** A commit of this many changes is worth its flush, so it does not wait for more. */
    private static final int ENOUGH_CHANGES = 64;

    /** How long {@link #close} stores changes, and then waits for an aborted commit. */
    private static final long CLOSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long ABORT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    private static final class Request {
        final Change change;
        final CompletableFuture<Void> future = new CompletableFuture<>();

        @Nullable
        Throwable failure;

        Request(final Change change) {
            this.change = change;
        }
    }

    private final SqlDatabase database;
    private final Supplier<Batch> batches;
    private final Deque<Request> waiting = new ArrayDeque<>();
    private final List<Request> running = new ArrayList<>();
    private final Deque<Request> ended = new ArrayDeque<>();

    /** The sizes of the next batches, while a refused one is halved to find its bad change. */
    private final Deque<Integer> halves = new ArrayDeque<>();

    /** Starts its thread with the first commit. */
    private final ExecutorService writerThread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("stowage-table-writer").factory());

    private @Nullable Executor replacement;
    private @Nullable Commit commit;
    private boolean isClosed;

    /** Until the next poll, a commit starts only once this many changes wait. */
    private int awaitedChanges;

    ChangeQueue(final SqlDatabase database, final Supplier<Batch> batches) {
        this.database = database;
        this.batches = batches;
    }

    void commitOn(final Executor executor) {
        replacement = executor;
    }

    /** Queues a change. One that a write may wait for is accepted up to twice the capacity. */
    CompletableFuture<Void> submit(final Change change, final boolean mayDelayWrite) {
        if (isClosed) {
            return CompletableFuture.failedFuture(new IOException(database + " is closed"));
        }
        final int pending = waiting.size() + running.size() + ended.size();
        if (pending >= (mayDelayWrite ? 2 * CAPACITY : CAPACITY)) {
            return CompletableFuture.failedFuture(new IOException("cannot write " + database + ": " + pending
                    + " changes are pending; the database is slow or unavailable, or nothing calls pollChanges()"));
        }
        final Request request = new Request(change);
        waiting.add(request);
        startCommitUnlessGathering();
        return request.future;
    }

    int poll() {
        int work = 0;
        awaitedChanges = 0;
        if (commit != null && commit.hasEnded()) {
            finish(commit);
            work++;
            // Callers whose changes have ended often submit the next at once. Without them, two halves would take
            // turns.
            awaitedChanges = Math.min(waiting.size() + ended.size(), ENOUGH_CHANGES);
        }
        // Before the callbacks, so that the database works while they run.
        startCommitUnlessGathering();
        return work + complete(MAX_COMPLETIONS);
    }

    private void startCommitUnlessGathering() {
        if (waiting.size() >= awaitedChanges) {
            awaitedChanges = 0;
            startCommit();
        }
    }

    /** Waits until the database is free for the caller. The futures are left to the next poll, which expects callbacks. */
    void drain() throws InterruptedIOException {
        for (Commit current; (current = startCommit()) != null; ) {
            current.run();
            try {
                current.await();
            } catch (final InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for earlier changes of " + database);
            }
            finish(current);
        }
    }

    /** Returns the current commit, after starting one if possible. */
    private @Nullable Commit startCommit() {
        while (commit == null && !waiting.isEmpty()) {
            final Batch batch = fillBatch();
            if (running.isEmpty()) {
                continue;
            }
            final Commit next = new Commit(database, batch, running.size());
            try {
                (replacement == null ? writerThread : replacement).execute(next);
                commit = next;
            } catch (final RejectedExecutionException rejected) {
                endRunning(new IOException("cannot write " + database + ": its executor rejects tasks", rejected));
            }
        }
        return commit;
    }

    private Batch fillBatch() {
        final Batch batch = batches.get();
        final int limit = halves.isEmpty() ? MAX_BATCH : halves.pop();
        while (running.size() < limit && !waiting.isEmpty() && batch.accepts(waiting.element().change)) {
            final Request request = waiting.remove();
            try {
                if (batch.applyWithoutCommit(request.change)) {
                    ended.add(request);
                } else {
                    batch.add(request.change);
                    running.add(request);
                }
            } catch (final IOException refused) {
                request.failure = refused;
                ended.add(request);
            }
        }
        return batch;
    }

    private void finish(final Commit finished) {
        commit = null;
        if (finished.hasBadChange()) {
            halves.push(running.size() - running.size() / 2);
            halves.push(running.size() / 2);
            running.reversed().forEach(waiting::push);
            running.clear();
            return;
        }
        if (finished.failure() == null) {
            finished.batch().publish();
        }
        endRunning(finished.failure());
    }

    private void endRunning(final @Nullable Throwable failure) {
        for (final Request request : running) {
            request.failure = failure;
            ended.add(request);
        }
        running.clear();
    }

    /** A callback may use the table, and even close it. */
    private int complete(final int limit) {
        int count = 0;
        for (Request request; count < limit && (request = ended.poll()) != null; count++) {
            if (request.failure == null) {
                request.future.complete(null);
            } else {
                request.future.completeExceptionally(request.failure);
            }
        }
        return count;
    }

    /** Stores what it can in a limited time, fails the rest, closes the database and completes all futures. */
    void close() throws IOException {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try {
            final Commit late = drainUntil(System.nanoTime() + CLOSE_TIMEOUT_NS);
            if (late != null) {
                abort(late);
            }
            database.close();
        } finally {
            writerThread.shutdown();
            if (!waiting.isEmpty()) {
                running.addAll(waiting);
                waiting.clear();
                endRunning(new IOException(database + " was closed before this change could be stored"));
            }
            complete(Integer.MAX_VALUE);
        }
    }

    /** Returns the commit that has not ended in time, if any. */
    private @Nullable Commit drainUntil(final long deadlineNs) {
        for (Commit current; (current = startCommit()) != null; ) {
            if (replacement != null) {
                // An executor in virtual time does not run while this thread waits.
                current.run();
            }
            if (!current.awaitUntil(deadlineNs)) {
                return current;
            }
            finish(current);
            if (System.nanoTime() - deadlineNs > 0) {
                break;
            }
        }
        return null;
    }

    /** Throws if the commit still does not end, as on an unresponsive disk. */
    private void abort(final Commit late) throws IOException {
        database.abort();
        if (late.awaitUntil(System.nanoTime() + ABORT_TIMEOUT_NS)) {
            finish(late);
            return;
        }
        final IOException unresponsive =
                new IOException(database + " is unresponsive, and stays locked until its last commit has ended");
        commit = null;
        endRunning(new UncheckedIOException(unresponsive.getMessage(), unresponsive));
        writerThread.execute(() -> closeAfter(late));
        throw unresponsive;
    }

    private void closeAfter(final Commit late) {
        CloseHelper.quietClose(() -> {
            late.await();
            database.close();
        });
    }
}
