package io.stowage.server.cluster.members;

import io.stowage.server.driver.MediaDriverProcess;
import io.stowage.server.lifecycle.PeriodicTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.function.BooleanSupplier;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * Notes since when a member knows no leader. It answers no client meanwhile, so commands on its machine read the time from a file beside
 * those of its media driver. A thread of its own, which sleeps.
 */
public final class LeaderWatch implements AutoCloseable {
    private static final String THREAD_NAME = "stowage-leader-watch";
    private static final String FILE = "no-leader-since";
    private static final long LOOK_INTERVAL_MS = 250;
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final Path file;
    private final BooleanSupplier hasLeader;
    private final PeriodicTask task;
    private boolean hadLeader = true;

    private LeaderWatch(final String aeronDirectory, final BooleanSupplier hasLeader, final ErrorHandler errorHandler) {
        this.file = Path.of(aeronDirectory, FILE);
        this.hasLeader = hasLeader;
        this.task = new PeriodicTask(THREAD_NAME, LOOK_INTERVAL_MS, this::look, errorHandler);
    }

    /** Begins to watch; to be closed before the media driver. */
    public static LeaderWatch start(
            final String aeronDirectory, final BooleanSupplier hasLeader, final ErrorHandler errorHandler) {
        final LeaderWatch watch = new LeaderWatch(aeronDirectory, hasLeader, errorHandler);
        watch.task.start();
        return watch;
    }

    /** Since when the member of a media driver knows no leader; null where it knows one, does not run, or its files may not be read. */
    public static @Nullable Instant noLeaderSince(final String aeronDirectory) {
        try {
            final Instant since = Instant.parse(Files.readString(Path.of(aeronDirectory, FILE)));
            return MediaDriverProcess.isAlive(aeronDirectory) ? since : null;
        } catch (final IOException | DateTimeParseException notNoted) {
            return null;
        }
    }

    private void look() {
        if (hasLeader.getAsBoolean() == hadLeader) {
            return;
        }
        hadLeader = !hadLeader;
        try {
            if (hadLeader) {
                Files.deleteIfExists(file);
            } else {
                Files.writeString(
                        file, Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
