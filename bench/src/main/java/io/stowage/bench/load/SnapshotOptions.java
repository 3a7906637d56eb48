package io.stowage.bench.load;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Options of the snapshot benchmark.
 *
 * @param extentManagers the number of extent managers, each with a thick and a thin row on every chunk.
 * @param rounds the number of measured snapshots.
 * @param rate the load in commands per second.
 * @param directory the parent of the run's directory, or null for the system's temporary directory.
 */
public record SnapshotOptions(
        int chunks,
        int extentManagers,
        int rounds,
        int rate,
        @Nullable Path directory) {
    /** The number of extent managers that the targets assume. */
    public static final int EXTENT_MANAGERS = 64;

    /** Checks the options. */
    public SnapshotOptions {
        requirePositive("extent-managers", extentManagers);
        requirePositive("rounds", rounds);
        requirePositive("rate", rate);
    }

    private static void requirePositive(final String name, final int value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be positive, not " + value);
        }
    }
}
