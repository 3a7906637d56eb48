package io.stowage.bench.latency;

import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Finds a thread's longest poll by two clocks. CPU time is the keeper's own work. Wall time also includes the waits for
 * a core and for the garbage collector.
 */
final class PollMeter {
    private final LongSupplier cpuClock;
    private final LongSupplier wallClock;
    private final LongAccumulator longestCpuNs = new LongAccumulator(Math::max, 0);
    private final LongAccumulator longestWallNs = new LongAccumulator(Math::max, 0);

    /**
     * Creates a meter.
     *
     * @param cpuClock the CPU time of the calling thread, in nanoseconds.
     */
    PollMeter(final LongSupplier cpuClock, final LongSupplier wallClock) {
        this.cpuClock = cpuClock;
        this.wallClock = wallClock;
    }

    /** Runs one poll, and returns its result. */
    int time(final IntSupplier poll) {
        final long wallNs = wallClock.getAsLong();
        final long cpuNs = cpuClock.getAsLong();
        final int work = poll.getAsInt();
        longestCpuNs.accumulate(cpuClock.getAsLong() - cpuNs);
        longestWallNs.accumulate(wallClock.getAsLong() - wallNs);
        return work;
    }

    /** Returns the longest times since the previous call. May be called from another thread. */
    LatencyReport.LongestPoll take() {
        return new LatencyReport.LongestPoll(longestCpuNs.getThenReset(), longestWallNs.getThenReset());
    }
}
