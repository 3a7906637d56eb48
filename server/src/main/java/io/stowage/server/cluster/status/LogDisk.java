package io.stowage.server.cluster.status;

import io.stowage.server.cluster.log.LossMarker;
import io.stowage.server.lifecycle.DiskProbe;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a member reports about its disk: free space, flush latency and a possible loss of entries. The host's
 * {@link DiskProbe} runs the measurement, and any thread may read the results.
 */
final class LogDisk implements DiskProbe.Measurement, AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(LogDisk.class);
    private static final long CLOSE_TIMEOUT_MS = 1_000;

    private final Path directory;
    private final FlushLatency latency = new FlushLatency(TimeUnit.MILLISECONDS.toNanos(DiskProbe.INTERVAL_MS));
    private final ByteBuffer content = ByteBuffer.allocate(Long.BYTES);
    private final ReentrantLock measuring = new ReentrantLock();
    private volatile @Nullable FileChannel file;
    private volatile long freeBytes;
    private volatile long possibleLossMs;
    private volatile boolean isClosed;
    private boolean isOnDataDisk;
    private boolean hasFailed;

    LogDisk(final Path directory) {
        this.directory = directory;
        readDirectory();
    }

    FlushLatency latency() {
        return latency;
    }

    long freeBytes() {
        return freeBytes;
    }

    long possibleLossMs() {
        return possibleLossMs;
    }

    @Override
    public boolean run() {
        measuring.lock();
        try {
            return !isClosed && measure();
        } finally {
            measuring.unlock();
            if (isClosed) {
                CloseHelper.quietClose(file);
            }
        }
    }

    private boolean measure() {
        // Reads can hang too, so they are timed with the flush.
        latency.begin(System.nanoTime());
        readDirectory();
        final boolean isWritable = Files.isWritable(directory);
        try {
            flush();
            latency.complete(System.nanoTime());
            hasFailed = false;
            return isWritable && isOnDataDisk;
        } catch (final IOException e) {
            if (!hasFailed && !isClosed) {
                LOGGER.warn("a test flush in {} failed, and is retried: {}", directory, e.toString());
            }
            hasFailed = true;
            return false;
        }
    }

    private boolean sharesDataDisk(final Path archive) {
        try {
            return Files.getAttribute(archive, "unix:dev").equals(Files.getAttribute(directory, "unix:dev"));
        } catch (final IOException | UnsupportedOperationException unknown) {
            return false;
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
            final Path archive = directory.resolve("archive");
            isOnDataDisk = sharesDataDisk(archive);
            open = FileChannel.open(
                    archive.resolve("flush-probe"),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            file = open;
        }
        open.write(content.clear().putLong(0, System.nanoTime()), 0);
        open.force(false);
    }

    /** Stops measuring. A hanging probe is left to close the file itself, because closing waits for the flush. */
    @Override
    public void close() {
        isClosed = true;
        try {
            if (measuring.tryLock(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                measuring.unlock();
                CloseHelper.quietClose(file);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
