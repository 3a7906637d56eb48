package io.stowage.server.lifecycle;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessMode;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * Tests the disk with one flush a second, and stops the host if the disk has failed. An idle host would otherwise not
 * notice that, nor would one that only writes to mapped files. The probe has its own thread, because a flush may hang.
 *
 * <p>It flushes the error log. A voting member times a flush beside its replicated log instead, and flushes the error
 * log only if that fails or is on another disk.
 */
public final class DiskProbe implements AutoCloseable {
    public static final long INTERVAL_MS = 1_000;
    private static final long CLOSE_TIMEOUT_MS = 1_000;
    private static final long UNRESPONSIVE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long REMEMBERED_NS = TimeUnit.SECONDS.toNanos(30);

    private final Path directory;
    private final FileChannel file;
    private final ErrorHandler errors;
    private final PeriodicTask task;

    private volatile @Nullable Measurement measurement;
    private volatile long startedNs;
    private volatile boolean isWaiting;
    private volatile long suspectUntilNs = System.nanoTime();

    /** A timed test flush. */
    @FunctionalInterface
    public interface Measurement {
        /** Returns true if it has shown that the data directory is writable, and that its disk completes a flush. */
        boolean run();
    }

    private DiskProbe(final Path directory, final FileChannel file, final ErrorHandler errors) {
        this.directory = directory;
        this.file = file;
        this.errors = errors;
        this.task = new PeriodicTask("stowage-disk-probe", INTERVAL_MS, this::probe, errors);
    }

    public static DiskProbe start(final Path directory, final ErrorHandler errors) {
        try {
            final DiskProbe probe = new DiskProbe(
                    directory,
                    FileChannel.open(directory.resolve(ServerErrorLog.FILE), StandardOpenOption.WRITE),
                    errors);
            probe.task.start();
            return probe;
        } catch (final IOException e) {
            throw new DiskFaults(directory).failure(e);
        }
    }

    /**
     * Returns whether a flush has been running for over five seconds, or one that took that long ended in the last 30.
     * The latter counts because a blocked thread notices its timeout only when the disk responds again.
     */
    public boolean isUnresponsive() {
        return isOverdue() || System.nanoTime() - suspectUntilNs < 0;
    }

    /** Returns how long the current probe has been waiting for the disk, or 0 if none is running. */
    public long blockedNs(final long nowNs) {
        return isWaiting ? nowNs - startedNs : 0;
    }

    /** Begins each probe with a measurement, which replaces any earlier one, and probes at once. */
    public void measureWith(final Measurement added) {
        measurement = added;
        task.wake();
    }

    private boolean isOverdue() {
        return blockedNs(System.nanoTime()) > UNRESPONSIVE_NS;
    }

    private void probe() {
        startedNs = System.nanoTime();
        isWaiting = true;
        try {
            final Measurement current = measurement;
            if (current != null && current.run()) {
                return;
            }
            // A flush succeeds on a file system that was cleanly remounted read-only.
            directory.getFileSystem().provider().checkAccess(directory, AccessMode.WRITE);
            file.force(false);
        } catch (final IOException e) {
            // A probe that outlasts the close finds its file closed, which is no fault of the disk.
            if (!task.isEnded()) {
                task.end();
                errors.onError(new DiskFaults(directory).failure(e));
            }
        } finally {
            if (isOverdue()) {
                suspectUntilNs = System.nanoTime() + REMEMBERED_NS;
            }
            isWaiting = false;
        }
    }

    @Override
    public void close() throws IOException {
        task.close(CLOSE_TIMEOUT_MS);
        file.close();
    }
}
