package io.stowage.server.session;

import io.stowage.server.PeriodicTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells when some files that belong together were written anew, and all are there. A thread of its own, which sleeps. */
public final class FileWatch implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(FileWatch.class);
    private static final long LOOK_INTERVAL_MS = 1_000;
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final List<Path> files;
    private final Runnable reader;
    private final PeriodicTask task;
    private List<Version> read;
    private List<Version> seen;

    /** By which a file that was written anew is known. */
    private record Version(
            long size, long modifiedNs, @Nullable Object key) {
        private static final Version MISSING = new Version(-1, 0, null);

        private static Version of(final Path file) {
            try {
                final BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
                return new Version(found.size(), found.lastModifiedTime().to(TimeUnit.NANOSECONDS), found.fileKey());
            } catch (final IOException notThere) {
                return MISSING;
            }
        }
    }

    /**
     * Not started yet.
     *
     * @param isRead whether they are read as they are now; else as soon as they are there.
     * @param reader run on the thread of the watch, each time that they have changed.
     */
    public FileWatch(final String threadName, final List<Path> files, final boolean isRead, final Runnable reader) {
        this.files = files;
        this.reader = reader;
        this.task = new PeriodicTask(threadName, LOOK_INTERVAL_MS, this::look, this::onError);
        this.read = isRead ? versions() : List.of();
        this.seen = read;
    }

    /** Starts the thread. Once. */
    public FileWatch start() {
        task.start();
        return this;
    }

    private List<Version> versions() {
        return files.stream().map(Version::of).toList();
    }

    /** What has changed since the last look may be half written: it is read once it stays as it is. */
    private void look() {
        final List<Version> now = versions();
        final boolean isSettled = now.equals(seen);
        seen = now;
        if (isSettled && !now.contains(Version.MISSING) && !now.equals(read)) {
            read = now;
            reader.run();
        }
    }

    private void onError(final Throwable error) {
        LOGGER.error("{} cannot be reloaded; its previous contents remain in use", files, error);
    }

    /** Ends the watch, and waits for its thread. */
    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
