package io.stowage.server.cluster.start;

import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.join.ClusterIdentity;
import io.stowage.server.cluster.join.JoinGate;
import io.stowage.server.cluster.join.JoinRules;
import io.stowage.server.cluster.join.StateFetch;
import io.stowage.server.cluster.leadership.MemberCore;
import io.stowage.server.cluster.lifecycle.MemberActions;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.log.RecordedLog;
import io.stowage.server.cluster.members.ElectionCounter;
import io.stowage.server.cluster.members.ReachableFollowers;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Does a member's blocking work. Changes, markers and queries have one thread each, so that a write to a hanging disk
 * cannot delay a hand-over. The threads end when they have no work.
 */
final class MemberWorkers implements MemberActions, AutoCloseable {
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long REJOIN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long CLOSE_TIMEOUT_SECONDS = 60;

    @FunctionalInterface
    private interface Work<T> {
        T run() throws IOException;
    }

    @FunctionalInterface
    private interface Change {
        void run() throws IOException;
    }

    private final ClusterMemberContext ctx;
    private final JoinGate gate;
    private final MemberCore core;
    private final Supplier<AeronArchive.Context> archive;
    private final Runnable onDone;
    private final LogFiles files;
    private final ExecutorService changeThread = worker("stowage-member-changes");
    private final ExecutorService markerThread = worker("stowage-member-markers");
    private final ExecutorService queryThread = worker("stowage-member-queries");

    /** At first the caller's thread, so that the launch of a member returns once it has started, or throws. */
    private volatile Executor changes = Runnable::run;

    private volatile Executor markers = Runnable::run;
    private volatile @Nullable StateFetch fetch;
    private volatile boolean isClosing;

    MemberWorkers(
            final ClusterMemberContext ctx,
            final JoinGate gate,
            final MemberCore core,
            final Supplier<AeronArchive.Context> archive,
            final Runnable onDone) {
        this.ctx = ctx;
        this.gate = gate;
        this.core = core;
        this.archive = archive;
        this.onDone = onDone;
        files = new LogFiles(ctx.directory());
    }

    private static ExecutorService worker(final String name) {
        final ThreadPoolExecutor worker = new ThreadPoolExecutor(
                1,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name(name).factory());
        worker.allowCoreThreadTimeOut(true);
        return worker;
    }

    /** Runs all further changes and markers in the background. */
    void detach() {
        changes = changeThread;
        markers = markerThread;
    }

    @Override
    public CompletableFuture<Boolean> fetch(final JoinRules.Fetch leader) {
        final StateFetch attempt = gate.newFetch();
        fetch = attempt;
        return submit(changes, () -> attempt.copy(leader));
    }

    @Override
    public void abandonFetch() {
        final StateFetch attempt = fetch;
        if (attempt != null) {
            fetch = null;
            attempt.abandon();
            changes.execute(attempt::discard);
        }
    }

    @Override
    public CompletableFuture<Boolean> install(final ClusterIdentity identity, final long votedTerm) {
        final StateFetch attempt = Objects.requireNonNull(fetch);
        return submit(changes, () -> attempt.install(identity, votedTerm));
    }

    @Override
    public CompletableFuture<?> keepLog(final JoinRules.Join join, final long votedTerm) {
        return change(() -> gate.keepLog(join, votedTerm));
    }

    @Override
    public CompletableFuture<?> markIntact() {
        return mark(gate::markIntact);
    }

    @Override
    public CompletableFuture<?> markForRepair() {
        return mark(gate::markForRepair);
    }

    @Override
    public CompletableFuture<?> markUnusable(final String cause) {
        return mark(() -> files.markUnusable(cause));
    }

    @Override
    public CompletableFuture<?> start() {
        return change(gate::open);
    }

    @Override
    public CompletableFuture<?> leave() {
        gate.onLeaving();
        return change(core::leave);
    }

    @Override
    public CompletableFuture<?> rejoin() {
        return change(() -> {
            // The media driver releases the previous module within about a second, and no new one can start before
            // that.
            try (ElectionCounter counters = new ElectionCounter(ctx.media().aeronDirectoryName())) {
                await(() -> !counters.hasModule(), REJOIN_TIMEOUT_NS);
            }
            if (!isClosing) {
                core.join();
            }
        });
    }

    @Override
    public CompletableFuture<Set<Integer>> findFollowers(final int wanted) {
        return submit(queryThread, () -> {
            final long timeoutNs = ctx.elections().queryTimeoutNs();
            final ReachableFollowers followers =
                    new ReachableFollowers(files.cluster().toFile(), timeoutNs);
            final Set<Integer> found = new HashSet<>();
            await(() -> found.addAll(followers.ids()) && found.size() >= wanted, timeoutNs);
            return found;
        });
    }

    @Override
    public CompletableFuture<Long> readLogEnd() {
        return submit(queryThread, () -> {
            try (AeronArchive own = AeronArchive.connect(archive.get())) {
                return RecordedLog.in(own).end();
            } catch (final AeronException busy) {
                return -1L;
            }
        });
    }

    private CompletableFuture<?> change(final Change change) {
        return run(changes, change);
    }

    private CompletableFuture<?> mark(final Change marker) {
        return run(markers, marker);
    }

    private CompletableFuture<?> run(final Executor worker, final Change change) {
        return submit(worker, () -> {
            change.run();
            return true;
        });
    }

    private <T> CompletableFuture<T> submit(final Executor worker, final Work<T> work) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        worker.execute(() -> {
            try {
                if (!isClosing) {
                    result.complete(work.run());
                }
            } catch (final IOException e) {
                result.completeExceptionally(gate.failure(e));
            } catch (final Throwable e) {
                // Aeron also throws checked exceptions that it does not declare.
                result.completeExceptionally(e);
            }
            onDone.run();
        });
        return result;
    }

    /** Returns false on timeout, or if the member is closing. */
    private boolean await(final BooleanSupplier condition, final long timeoutNs) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        while (!condition.getAsBoolean()) {
            if (isClosing || System.nanoTime() - deadlineNs > 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
        return true;
    }

    /** Waits for the running work, and drops the rest. It does not interrupt, which would close the files in use. */
    @Override
    public void close() {
        isClosing = true;
        abandonFetch();
        try {
            for (final ExecutorService worker : List.of(markerThread, changeThread, queryThread)) {
                worker.shutdown();
                worker.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
