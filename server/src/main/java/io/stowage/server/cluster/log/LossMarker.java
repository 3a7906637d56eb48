package io.stowage.server.cluster.log;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** The file that records when a cluster restarted although a majority may have lost log entries. It holds one ISO-8601 instant. */
public final class LossMarker {
    /** The marker's file name in a member's data directory. */
    public static final String FILE = "entries-may-be-lost";

    private static final Duration NOTICE = Duration.ofHours(24);

    private LossMarker() {}

    /**
     * Durably records the current time as that of a possible loss of log entries, or throws a {@link ServerException}.
     */
    public static void write(final Path dataDirectory) {
        final Path file = dataDirectory.resolve(FILE);
        try {
            DurableFiles.replace(file, Instant.now() + "\n");
        } catch (final IOException e) {
            throw new ServerException("cannot write " + file + ": " + FileErrors.describe(e, file), e);
        }
    }

    /**
     * Returns when log entries may have been lost; empty if that is at least 24 hours ago, or the marker file is
     * missing or unreadable.
     */
    public static Optional<Instant> read(final Path dataDirectory, final Instant now) {
        final Path file = dataDirectory.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Instant.parse(Files.readString(file).strip())).filter(now.minus(NOTICE)::isBefore);
        } catch (final IOException | DateTimeParseException unreadable) {
            return Optional.empty();
        }
    }
}
