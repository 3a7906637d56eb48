package io.stowage.server;

import io.aeron.CncFileDescriptor;
import java.io.File;
import org.agrona.ErrorHandler;

/**
 * Says when the files of a running media driver are removed: who has a session keeps it, and nobody else can connect. The system does so with files of ordinary users when they log out. A
 * thread of its own, which sleeps.
 */
final class MediaFilesWatch implements AutoCloseable {
    private static final String THREAD_NAME = "stowage-media-watch";
    private static final long LOOK_INTERVAL_MS = 5_000;
    private static final long CLOSE_TIMEOUT_MS = 10_000;

    private final File file;
    private final ErrorHandler errorHandler;
    private final PeriodicTask task;

    private MediaFilesWatch(final String directory, final long intervalMs, final ErrorHandler errorHandler) {
        this.file = new File(directory, CncFileDescriptor.CNC_FILE);
        this.errorHandler = errorHandler;
        this.task = new PeriodicTask(THREAD_NAME, intervalMs, this::look, errorHandler);
    }

    /** Watches the directory of a driver that runs. */
    static MediaFilesWatch start(final String directory, final ErrorHandler errorHandler) {
        return start(directory, LOOK_INTERVAL_MS, errorHandler);
    }

    static MediaFilesWatch start(final String directory, final long intervalMs, final ErrorHandler errorHandler) {
        final MediaFilesWatch watch = new MediaFilesWatch(directory, intervalMs, errorHandler);
        watch.task.start();
        return watch;
    }

    private void look() {
        if (!file.exists()) {
            task.end();
            errorHandler.onError(
                    new ServerException(
                            "the files of the media driver in " + file.getParent()
                                    + " were removed while the server was running: new clients cannot connect until it is"
                                    + " restarted. If systemd removes a user's files at logout (RemoveIPC), run the server as a system user"));
        }
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
