package io.stowage.server.cluster.status;

import io.stowage.server.lifecycle.PeriodicTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;

/**
 * Keeps the name of a member's state in a file in its Aeron directory. The state matters most while the member answers
 * no clients, so command-line tools on its machine read the file.
 */
public final class StateFile implements AutoCloseable {
    private static final String FILE = "member-state";
    private static final long CHECK_INTERVAL_MS = 200;
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final Path file;
    private final Supplier<String> state;
    private final PeriodicTask task;
    private String written = "";

    /** Starts to update the file. Close it before the media driver. */
    public StateFile(final String aeronDirectory, final Supplier<String> state, final ErrorHandler errors) {
        this.file = Path.of(aeronDirectory, FILE);
        this.state = state;
        task = PeriodicTask.shared(CHECK_INTERVAL_MS, this::update, errors);
        task.start();
    }

    /** Returns the state of the running member that uses this Aeron directory. */
    public static Optional<String> read(final String aeronDirectory) {
        try {
            return Optional.of(Files.readString(Path.of(aeronDirectory, FILE)));
        } catch (final IOException notRecorded) {
            return Optional.empty();
        }
    }

    private void update() {
        final String current = state.get();
        if (current.equals(written)) {
            return;
        }
        written = current;
        try {
            // Deleted first: if the write fails, no state is better than an outdated one.
            Files.deleteIfExists(file);
            final Path next = Files.writeString(file.resolveSibling(FILE + ".new"), current);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
