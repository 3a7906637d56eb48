package io.stowage.server.lifecycle;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessMode;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;

/**
 * Flushes the error log once a second, and stops the host if that fails. An idle host would otherwise not notice a failed disk, nor would one
 * that only writes to mapped files.
 */
public final class DiskFailureWatch implements AutoCloseable {
    private static final long INTERVAL_MS = 1_000;
    private static final long CLOSE_TIMEOUT_MS = 1_000;
    private static final long UNRESPONSIVE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long REMEMBERED_NS = TimeUnit.SECONDS.toNanos(30);

    private final Path directory;
    private final FileChannel file;
    private final ErrorHandler errors;
    private final PeriodicTask task;

    private volatile long startedNs;
    private volatile boolean isWaiting;
    private volatile long suspectUntilNs = System.nanoTime();

    private DiskFailureWatch(final Path directory, final FileChannel file, final ErrorHandler errors) {
        this.directory = directory;
        this.file = file;
        this.errors = errors;
        this.task = new PeriodicTask("stowage-disk-watch", INTERVAL_MS, this::probe, errors);
    }

    public static DiskFailureWatch start(final Path directory, final ErrorHandler errors) {
        try {
            final DiskFailureWatch probe = new DiskFailureWatch(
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

    private boolean isOverdue() {
        return isWaiting && System.nanoTime() - startedNs > UNRESPONSIVE_NS;
    }

    private void probe() {
        startedNs = System.nanoTime();
        isWaiting = true;
        try {
            // A flush succeeds on a file system that was cleanly remounted read-only.
            directory.getFileSystem().provider().checkAccess(directory, AccessMode.WRITE);
            file.force(false);
        } catch (final IOException e) {
            task.end();
            errors.onError(new DiskFaults(directory).failure(e));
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
