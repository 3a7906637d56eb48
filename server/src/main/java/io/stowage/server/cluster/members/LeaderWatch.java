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
 * Records the time since which a member has had no leader, in a file in its Aeron directory. Such a member answers no
 * clients, so command-line tools on its machine read the file instead.
 */
public final class LeaderWatch implements AutoCloseable {
    private static final String FILE = "no-leader-since";
    private static final long CHECK_INTERVAL_MS = 250;
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final Path file;
    private final BooleanSupplier hasLeader;
    private final PeriodicTask task;
    private boolean hadLeader = true;

    private LeaderWatch(final String aeronDirectory, final BooleanSupplier hasLeader, final ErrorHandler errorHandler) {
        this.file = Path.of(aeronDirectory, FILE);
        this.hasLeader = hasLeader;
        this.task = PeriodicTask.shared(CHECK_INTERVAL_MS, this::check, errorHandler);
    }

    /**
     * Starts a task that keeps a file in the Aeron directory with the time since which the member has had no leader.
     * Close it before the media driver.
     */
    public static LeaderWatch start(
            final String aeronDirectory, final BooleanSupplier hasLeader, final ErrorHandler errorHandler) {
        final LeaderWatch watch = new LeaderWatch(aeronDirectory, hasLeader, errorHandler);
        watch.task.start();
        return watch;
    }

    /**
     * Returns since when the member using this Aeron directory has had no leader. Returns null if it has one, is not
     * running, or the file is unreadable.
     */
    public static @Nullable Instant noLeaderSince(final String aeronDirectory) {
        try {
            final Instant since = Instant.parse(Files.readString(Path.of(aeronDirectory, FILE)));
            return MediaDriverProcess.isAlive(aeronDirectory) ? since : null;
        } catch (final IOException | DateTimeParseException notNoted) {
            return null;
        }
    }

    private void check() {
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
