package io.stowage.bench.latency;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.Grants;
import io.stowage.bench.harness.BenchException;
import io.stowage.client.SessionContext;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentKind;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;

/** Runs a {@link Schedule} on its own thread. It sleeps between allocations, because spinning would take a core from the members. */
final class LoadThread implements AutoCloseable {
    /** The number of seconds' worth of allocations for which a client reserves placements in advance. */
    private static final int STOCK_SECONDS = 20;

    /** The maximum number of allocations between polls when the thread is behind schedule. */
    private static final int CALLS_PER_POLL = 64;

    private static final long REPLY_POLL_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final long IDLE_POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** The kind of extent to allocate: three thick replicas of only 1 MiB, so that the pool does not fill up. */
    private static final ExtentKind KIND = ExtentKind.replicas(BenchFleet.THICK, 1 << 20, Grants.REPLICAS);

    private final CompletableFuture<Schedule> result = new CompletableFuture<>();
    private final PollMeter polls =
            new PollMeter(ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime, System::nanoTime);
    private volatile boolean isStopped;
    private volatile boolean isRunning;
    private volatile long completeUntilNs;

    private LoadThread(final String name, final Function<LoadThread, Schedule> body) {
        final CompletableFuture<Schedule> _ = result.completeAsync(
                () -> body.apply(this),
                task -> Thread.ofPlatform().daemon().name(name).start(task));
    }

    /**
     * Starts a thread that connects an {@code ExtentKeeper}, and allocates {@code rate} extents per second through it.
     *
     * @param prefetches whether it reserves placements in advance.
     */
    static LoadThread ofKeeper(
            final SessionContext session, final WatchedTable table, final int rate, final boolean prefetches) {
        final ExtentKeeper.Context context = new ExtentKeeper.Context(session, table, table)
                .withoutTableIdentity()
                .prefetch(prefetches ? STOCK_SECONDS * rate : 0, Long.MAX_VALUE);
        return new LoadThread("bench-keeper-" + session.senderId(), thread -> {
            try (ExtentKeeper keeper = ExtentKeeper.connect(context)) {
                return thread.run(rate, number -> keeper.allocate(table.firstFreeId() + number, KIND), keeper::poll);
            }
        });
    }

    /**
     * Starts a thread that times {@code rate} no-op allocations per second, which shows timer, scheduler and garbage
     * collector delays.
     */
    static LoadThread ofBaseline(final int rate) {
        return new LoadThread(
                "bench-baseline", thread -> thread.run(rate, CompletableFuture::completedFuture, () -> 0));
    }

    private Schedule run(final int rate, final LongFunction<CompletableFuture<?>> allocator, final IntSupplier poll) {
        final Schedule schedule = new Schedule(rate, System::nanoTime, allocator);
        while (!isStopped) {
            int work = 0;
            while (work < CALLS_PER_POLL && schedule.poll() > 0) {
                work++;
            }
            work += polls.time(poll);
            completeUntilNs = schedule.completeUntilNs();
            isRunning = true;
            if (work == 0) {
                LockSupport.parkNanos(
                        Math.min(schedule.untilNextNs(), schedule.isAnyOutstanding() ? REPLY_POLL_NS : IDLE_POLL_NS));
            }
        }
        return schedule;
    }

    /**
     * Returns whether all allocations that were due before {@code timeNs} have completed; false before the load has
     * started.
     */
    boolean hasCompleted(final long timeNs) {
        return isRunning && completeUntilNs - timeNs >= 0;
    }

    /** Returns the longest poll since the previous call. */
    LatencyReport.LongestPoll takeLongestPoll() {
        return polls.take();
    }

    /** Throws if the thread has failed. */
    void requireRunning() {
        if (result.isCompletedExceptionally()) {
            throw new BenchException("the load has stopped: " + result.exceptionNow(), result.exceptionNow());
        }
    }

    /**
     * Stops the thread, waits for it, and returns the schedule with its recorded latencies. Throws if the thread
     * failed.
     */
    Schedule stop() {
        close();
        requireRunning();
        return result.resultNow();
    }

    @Override
    public void close() {
        isStopped = true;
        result.handle((_, _) -> true).join();
    }
}
