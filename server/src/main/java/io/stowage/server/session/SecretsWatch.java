package io.stowage.server.session;

import io.stowage.server.PeriodicTask;
import io.stowage.server.ServerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the secrets file again when it has changed, so that secrets can be changed without a restart. What cannot be used is told, and the
 * secrets of before stay in force. A thread of its own, which sleeps.
 */
public final class SecretsWatch implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(SecretsWatch.class);
    private static final String THREAD_NAME = "stowage-secrets";
    private static final long LOOK_INTERVAL_MS = 1_000;
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final Path file;
    private final Consumer<Secrets> taker;
    private final PeriodicTask task = new PeriodicTask(THREAD_NAME, LOOK_INTERVAL_MS, this::look, this::onError);
    private @Nullable Version read;
    private @Nullable Version seen;

    /** By which a file that was written anew is known. */
    private record Version(
            long size, long modifiedNs, @Nullable Object key) {
        private static @Nullable Version of(final Path file) {
            try {
                final BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
                return new Version(found.size(), found.lastModifiedTime().to(TimeUnit.NANOSECONDS), found.fileKey());
            } catch (final IOException notThere) {
                return null;
            }
        }
    }

    private SecretsWatch(final Path file, final boolean isRead, final Consumer<Secrets> taker) {
        this.file = file;
        this.taker = taker;
        this.read = isRead ? Version.of(file) : null;
        this.seen = read;
    }

    /**
     * Begins to watch a file.
     *
     * @param isRead whether it was just read; else it is read as soon as it is there.
     * @param taker gets them, on the thread of the watch, each time that they have changed.
     * @return to be closed.
     */
    public static SecretsWatch start(final Path file, final boolean isRead, final Consumer<Secrets> taker) {
        final SecretsWatch watch = new SecretsWatch(file, isRead, taker);
        watch.task.start();
        return watch;
    }

    /** What has changed since the last look may be half written: it is read once it stays as it is. */
    private void look() {
        final Version now = Version.of(file);
        final boolean isSettled = Objects.equals(now, seen);
        seen = now;
        if (now == null || !isSettled || now.equals(read)) {
            return;
        }
        read = now;
        try {
            final Secrets secrets = SecretsFile.read(file);
            taker.accept(secrets);
            LOGGER.info("the secrets in {} have changed, and count from now on: {}", file, secrets);
        } catch (final ServerException e) {
            LOGGER.warn("{}; the secrets of before stay in force", e.getMessage());
        }
    }

    private void onError(final Throwable error) {
        LOGGER.error("the secrets in {} cannot be read again; the secrets of before stay in force", file, error);
    }

    /** Ends the watch, and waits for its thread. */
    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
