package io.stowage.probe;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * One workload on one file: hands out offsets until its time is over or it has moved as many bytes as the file has, and
 * sums up the completions. It makes one request at least, and none after a failure. Thread-safe.
 */
final class WorkloadRun {
    /** In place of an offset: make no more requests. */
    static final long DONE = -1;

    private static final int SIGNIFICANT_DIGITS = 3;
    private static final int PAGE_BYTES = 4096;

    private final Workload workload;
    private final int blockBytes;
    private final long blockCount;
    private final long limitNs;
    private final BooleanSupplier abandoned;
    private final SplittableRandom random = new SplittableRandom();
    private final Histogram latencies = new Histogram(SIGNIFICANT_DIGITS);

    private long startNs;
    private long requestCount;
    private @Nullable IOException failure;

    WorkloadRun(
            final Workload workload,
            final int blockBytes,
            final long fileBytes,
            final long limitNs,
            final BooleanSupplier abandoned) {
        this.workload = workload;
        this.blockBytes = blockBytes;
        blockCount = fileBytes / blockBytes;
        this.limitNs = limitNs;
        this.abandoned = abandoned;
    }

    Workload workload() {
        return workload;
    }

    /** A buffer of random bytes for each place in the queue, cut from one of {@link #bufferBytes}. */
    MemorySegment[] buffersIn(final MemorySegment memory) {
        final SplittableRandom contents = new SplittableRandom();
        for (long at = 0; workload.writes() && at < memory.byteSize(); at += Long.BYTES) {
            memory.set(ValueLayout.JAVA_LONG, at, contents.nextLong());
        }
        final MemorySegment[] buffers = new MemorySegment[workload.queueDepth()];
        for (int i = 0; i < buffers.length; i++) {
            buffers[i] = memory.asSlice((long) i * blockBytes, blockBytes);
        }
        return buffers;
    }

    long bufferBytes() {
        return (long) workload.queueDepth() * blockBytes;
    }

    /** The offset of the next request, or {@link #DONE}. The time begins with the first one. */
    synchronized long next(final MemorySegment buffer) {
        if (requestCount == 0) {
            startNs = System.nanoTime();
        } else if (requestCount == blockCount
                || failure != null
                || System.nanoTime() - startNs >= limitNs
                || abandoned.getAsBoolean()) {
            return DONE;
        }
        // No two pages alike, for storage that deduplicates.
        for (int at = 0; workload.writes() && at < blockBytes; at += PAGE_BYTES) {
            buffer.set(ValueLayout.JAVA_LONG, at, random.nextLong());
        }
        final long block = workload.isSequential() ? requestCount : random.nextLong(blockCount);
        requestCount++;
        return block * blockBytes;
    }

    synchronized void completed(final long transferredBytes, final long latencyNs) {
        if (transferredBytes == blockBytes) {
            latencies.recordValue(latencyNs);
        } else {
            failed(new IOException("only " + transferredBytes + " of " + blockBytes + " bytes were "
                    + (workload.writes() ? "written; free space on the file system" : "read; the device lost them")));
        }
    }

    synchronized void failed(final IOException cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    /**
     * What was measured until now.
     *
     * @throws IOException the first failure of a request
     */
    synchronized DiskSpeedReport.Result result() throws IOException {
        if (failure != null) {
            throw failure;
        }
        final long elapsedNs = Math.max(1, System.nanoTime() - startNs);
        final double perSecond = (double) requestCount * TimeUnit.SECONDS.toNanos(1) / elapsedNs;
        return new DiskSpeedReport.Result(
                workload,
                blockBytes,
                workload.queueDepth(),
                requestCount,
                elapsedNs,
                Math.round(perSecond),
                Math.round(perSecond * blockBytes),
                latencies.getValueAtPercentile(50),
                latencies.getValueAtPercentile(99),
                latencies.getMaxValue());
    }
}
