package io.stowage.server.session;

import io.stowage.codecs.wire.FileErrors;
import io.stowage.server.lifecycle.PeriodicTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reloads files that belong together when they change, and retries a failed load every second. */
public final class FileWatch implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(FileWatch.class);
    private static final long CHECK_INTERVAL_MS = 1_000;
    private static final long CLOSE_TIMEOUT_MS = 5_000;
    static final Map<String, Object> MISSING = Map.of();

    private final List<Path> files;
    private final Runnable reader;
    private final PeriodicTask task;

    private List<?> loaded;
    private List<?> seen;
    private volatile @Nullable String failure;

    /**
     * Creates the watch without starting it.
     *
     * @param loaded the files' {@link #versions}, taken before they were first read, so that no change is missed.
     * @param reader loads the files in the background, or throws an exception whose message says why it cannot.
     */
    public FileWatch(final List<Path> files, final List<?> loaded, final Runnable reader) {
        this.files = files;
        this.reader = reader;
        this.task = PeriodicTask.shared(CHECK_INTERVAL_MS, this::check, this::onFailure);
        this.loaded = loaded;
        this.seen = loaded;
    }

    /** Starts the task. Call only once. */
    public FileWatch start() {
        task.start();
        return this;
    }

    /**
     * Returns whether the files have changed and cannot be loaded, so that their previous contents are in use.
     * Thread-safe.
     */
    public boolean hasFailed() {
        return failure != null;
    }

    /** {@return one value per file, which changes whenever the file does} */
    public static List<?> versions(final List<Path> files) {
        return files.stream().map(FileWatch::version).toList();
    }

    /**
     * Returns the attributes that identify a file's version. They include mode and owner, because a file that has
     * become unreadable would prevent the next start. A pipe has no version, because it can be read only once.
     */
    private static Map<String, Object> version(final Path file) {
        if (!Files.isRegularFile(file)) {
            return MISSING;
        }
        final boolean isUnix =
                file.getFileSystem().supportedFileAttributeViews().contains("unix");
        try {
            return Files.readAttributes(
                    file, isUnix ? "unix:size,lastModifiedTime,fileKey,mode,uid,gid" : "size,lastModifiedTime,fileKey");
        } catch (final IOException notThere) {
            return MISSING;
        }
    }

    /**
     * Reloads changed files once they are the same in two consecutive checks, so that partly written files are not
     * read.
     */
    private void check() {
        final List<?> now = versions(files);
        final boolean isSettled = now.equals(seen);
        seen = now;
        if (isSettled) {
            if (!now.equals(loaded)) {
                reader.run();
                loaded = now;
            }
            failure = null;
        }
    }

    private void onFailure(final Throwable error) {
        final String why = FileErrors.describe(error);
        if (!why.equals(failure)) {
            LOGGER.warn("{}; the previous contents of {} remain in use, and loading is retried", why, files);
        }
        failure = why;
    }

    /** Ends the watch, and waits for a running check. */
    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
