package io.stowage.bench.journal;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Options of the journal benchmark.
 *
 * @param commandBytes the length of each command.
 * @param roundBytes the bytes that each implementation appends per round.
 * @param commits the batches that each implementation syncs per round.
 * @param rounds the number of measured rounds, after one for warm-up.
 * @param directory the parent of the run's directory, or null for the system's temporary directory.
 */
public record JournalOptions(
        int commandBytes,
        long roundBytes,
        int commits,
        int rounds,
        @Nullable Path directory) {
    private static final int MAX_COMMAND_BYTES = 1 << 16;

    /** Checks the options. */
    public JournalOptions {
        if (commandBytes < 8 || commandBytes > MAX_COMMAND_BYTES) {
            throw new IllegalArgumentException(
                    "command bytes must be between 8 and " + MAX_COMMAND_BYTES + ", not " + commandBytes);
        }
        if (roundBytes < commandBytes || commits < 1 || rounds < 1) {
            throw new IllegalArgumentException("rounds, commands per round and commits must be at least 1");
        }
    }

    int commandsPerRound() {
        return (int) Math.min(Integer.MAX_VALUE, roundBytes / commandBytes);
    }
}
