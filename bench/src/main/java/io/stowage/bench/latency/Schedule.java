package io.stowage.bench.latency;

import io.stowage.bench.harness.BenchException;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.HdrHistogram.Histogram;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Starts allocations at a constant rate, whether or not earlier ones have completed. A latency counts from the time at which its
 * allocation was due, so a stall is charged to every allocation that it delayed (no coordinated omission). Single-threaded.
 */
final class Schedule {
    private static final long OUTSTANDING = -1;

    private final NanoClock clock;
    private final LongFunction<CompletableFuture<?>> allocator;
    private final int rate;
    private final long startNs;
    private final LongArrayList latenciesNs = new LongArrayList();
    private final BitSet waited = new BitSet();
    private int oldestOutstanding;
    private @Nullable Throwable failure;

    /**
     * Starts the schedule with the first allocation due now.
     *
     * @param allocator starts the allocation with the given sequence number. It must complete on this thread.
     */
    Schedule(final int rate, final NanoClock clock, final LongFunction<CompletableFuture<?>> allocator) {
        this.rate = rate;
        this.clock = clock;
        this.allocator = allocator;
        startNs = clock.nanoTime();
    }

    /**
     * Starts the next allocation if it is due, and returns the number started. Throws if an earlier allocation failed.
     */
    int poll() {
        if (failure != null) {
            throw new BenchException("an allocation failed: " + failure.getMessage(), failure);
        }
        if (untilNextNs() > 0) {
            return 0;
        }
        final int number = latenciesNs.size();
        latenciesNs.addLong(OUTSTANDING);
        final CompletableFuture<?> result = allocator.apply(number);
        waited.set(number, !result.isDone());
        final CompletableFuture<?> _ = result.whenComplete((_, error) -> complete(number, error));
        return 1;
    }

    private void complete(final int number, final @Nullable Throwable error) {
        latenciesNs.setLong(number, clock.nanoTime() - dueNs(number));
        if (error != null) {
            failure = error;
        }
        while (isAnyOutstanding() && latenciesNs.getLong(oldestOutstanding) != OUTSTANDING) {
            oldestOutstanding++;
        }
    }

    long untilNextNs() {
        return dueNs(latenciesNs.size()) - clock.nanoTime();
    }

    boolean isAnyOutstanding() {
        return oldestOutstanding < latenciesNs.size();
    }

    /** Returns the due time of the oldest incomplete allocation, or of the next one if all are complete. */
    long completeUntilNs() {
        return dueNs(oldestOutstanding);
    }

    /** Summarises the allocations due from {@code fromNs} to {@code toNs}, exclusive. They must have completed. */
    LatencyReport.Figures figures(final long fromNs, final long toNs) {
        final int first = firstDueAt(fromNs);
        final int end = firstDueAt(toNs);
        final Histogram histogram = new Histogram(3);
        for (int number = first; number < end; number++) {
            histogram.recordValue(latenciesNs.getLong(number));
        }
        return new LatencyReport.Figures(
                end - first,
                waited.get(first, end).cardinality(),
                histogram.getValueAtPercentile(50),
                histogram.getValueAtPercentile(90),
                histogram.getValueAtPercentile(99),
                histogram.getValueAtPercentile(99.9),
                histogram.getValueAtPercentile(99.99),
                histogram.getMaxValue());
    }

    private long dueNs(final int number) {
        return startNs + number * TimeUnit.SECONDS.toNanos(1) / rate;
    }

    private int firstDueAt(final long timeNs) {
        return (int) Math.ceilDiv((timeNs - startNs) * rate, TimeUnit.SECONDS.toNanos(1));
    }
}
