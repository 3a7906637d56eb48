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
 * Tracks one run of a workload on a file: it generates request offsets and records latencies. The run ends at its time
 * limit, after transferring the file's length, or at the first failure, but makes at least one request. Thread-safe.
 */
final class WorkloadRun {
    /** Returned by {@link #next} when no more requests should be issued. */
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

    /**
     * Splits {@code memory}, of {@link #bufferBytes} bytes, into one buffer per concurrent request. For writes, fills
     * them with random bytes.
     */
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

    /**
     * Returns the file offset of the next request, or {@link #DONE} after the last block, the time limit, a failure or
     * cancellation. The first call starts the clock and always returns an offset. For a write, it makes each page of
     * {@code buffer} unique.
     */
    synchronized long next(final MemorySegment buffer) {
        if (requestCount == 0) {
            startNs = System.nanoTime();
        } else if (requestCount == blockCount
                || failure != null
                || System.nanoTime() - startNs >= limitNs
                || abandoned.getAsBoolean()) {
            return DONE;
        }
        // Make every page unique, to defeat deduplication.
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
     * Returns the results so far.
     *
     * @throws IOException the first request failure, if there was one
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
