package io.stowage.server.driver;

import io.aeron.CncFileDescriptor;
import io.stowage.server.lifecycle.HostFailedException;
import io.stowage.server.lifecycle.PeriodicTask;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.ErrorHandler;

/**
 * Stops the host when the files of its media driver are deleted or replaced, because no client can connect any more. systemd-logind deletes
 * the shared memory files of ordinary users when they log out.
 */
public final class MediaFilesWatch implements AutoCloseable {
    private static final long CHECK_INTERVAL_MS = 500;
    private static final long CLOSE_TIMEOUT_MS = 10_000;

    private final File file;
    private final ErrorHandler errorHandler;
    private final PeriodicTask task;
    private final List<Object> identities;

    private boolean wasMissing;

    private MediaFilesWatch(final String directory, final long intervalMs, final ErrorHandler errorHandler) {
        this.file = new File(directory, CncFileDescriptor.CNC_FILE);
        this.errorHandler = errorHandler;
        this.identities = identities(file.toPath());
        this.task = PeriodicTask.shared(intervalMs, this::check, errorHandler);
    }

    /**
     * Starts a task that reports a fatal error to the handler if the files in a running media driver's directory are
     * deleted or replaced.
     */
    static MediaFilesWatch start(final String directory, final ErrorHandler errorHandler) {
        return start(directory, CHECK_INTERVAL_MS, errorHandler);
    }

    public static MediaFilesWatch start(
            final String directory, final long intervalMs, final ErrorHandler errorHandler) {
        final MediaFilesWatch watch = new MediaFilesWatch(directory, intervalMs, errorHandler);
        watch.task.start();
        return watch;
    }

    public static HostFailedException removed(final String directory) {
        return new HostFailedException(
                "the shared memory files of the media driver in " + directory
                        + " were deleted. If systemd removes a user's files at logout (RemoveIPC), run the server as a system user",
                null);
    }

    /**
     * Stops the server if the media driver's files are missing or replaced in two consecutive checks. One is not
     * enough: an external driver deletes its files when it shuts down, which its clients report with a better message.
     */
    private void check() {
        final boolean isMissing = !identities(file.toPath()).containsAll(identities);
        if (isMissing && wasMissing) {
            task.end();
            errorHandler.onError(removed(String.valueOf(file.getParent())));
        }
        wasMissing = isMissing;
    }

    private static List<Object> identities(final Path cnc) {
        final List<Object> found = new ArrayList<>();
        for (final Path path : List.of(cnc, cnc.resolveSibling("publications"), cnc.resolveSibling("images"))) {
            try {
                found.add(Objects.requireNonNullElse(
                        Files.readAttributes(path, BasicFileAttributes.class).fileKey(), path));
            } catch (final IOException missing) {
                // A missing file is left out of the list.
            }
        }
        return found;
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
