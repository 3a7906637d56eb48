package io.stowage.server.cluster.status;

import io.stowage.server.cluster.log.LossMarker;
import io.stowage.server.lifecycle.PeriodicTask;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures a member's free space and flush latency, on a separate thread because disk access may hang. Any thread may
 * read the results.
 */
final class DiskProbe implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(DiskProbe.class);
    private static final long INTERVAL_MS = 1_000;
    private static final long CLOSE_TIMEOUT_MS = 1_000;

    private final Path directory;
    private final FlushLatency latency = new FlushLatency(TimeUnit.MILLISECONDS.toNanos(INTERVAL_MS));
    private final ByteBuffer content = ByteBuffer.allocate(Long.BYTES);
    private final PeriodicTask task;
    private volatile @Nullable FileChannel file;
    private volatile long freeBytes;
    private volatile long possibleLossMs;
    private volatile boolean isProbing;
    private volatile long probedNs;
    private boolean hasFailed;

    DiskProbe(final Path directory, final ErrorHandler errorHandler) {
        this.directory = directory;
        task = new PeriodicTask("stowage-disk-probe", INTERVAL_MS, this::probe, errorHandler);
    }

    void start() {
        readDirectory();
        task.wake();
        task.start();
    }

    FlushLatency latency() {
        return latency;
    }

    /** Returns how long the current probe has been waiting for the disk, or 0 if none is running. */
    long blockedNs(final long nowNs) {
        return isProbing ? nowNs - probedNs : 0;
    }

    long freeBytes() {
        return freeBytes;
    }

    long possibleLossMs() {
        return possibleLossMs;
    }

    private void probe() {
        probedNs = System.nanoTime();
        isProbing = true;
        // Reads can hang too, so they are timed with the flush.
        latency.begin(System.nanoTime());
        readDirectory();
        try {
            flush();
            latency.complete(System.nanoTime());
            hasFailed = false;
        } catch (final IOException e) {
            if (!hasFailed && !task.isEnded()) {
                LOGGER.warn("a test flush in {} failed, and is retried: {}", directory, e.toString());
            }
            hasFailed = true;
        }
        isProbing = false;
        if (task.isEnded()) {
            CloseHelper.quietClose(file);
        }
    }

    private void readDirectory() {
        freeBytes = directory.toFile().getUsableSpace();
        possibleLossMs = LossMarker.read(directory, Instant.now())
                .map(Instant::toEpochMilli)
                .orElse(0L);
    }

    private void flush() throws IOException {
        FileChannel open = file;
        if (open == null) {
            // Probe in the archive directory, because the replicated log may be on its own disk.
            open = FileChannel.open(
                    directory.resolve("archive").resolve("flush-probe"),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            file = open;
        }
        open.write(content.clear().putLong(0, System.nanoTime()), 0);
        open.force(false);
    }

    /** Stops the probe. A hanging probe is left to close the file itself, because closing waits for the flush. */
    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
        if (!isProbing) {
            CloseHelper.quietClose(file);
        }
    }
}
