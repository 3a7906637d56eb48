package io.stowage.bench.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/** A folder for one run, which leaves nothing behind: a journal of gigabytes must not stay where somebody cuts the run short. */
public final class RunDirectory implements AutoCloseable {
    private final Path path;
    private final Thread cleaner;

    /**
     * Makes it.
     *
     * @param parent null: that of temporary files.
     * @throws BenchException if it cannot be made.
     */
    public RunDirectory(final @Nullable Path parent) {
        path = newIn(parent);
        cleaner = new Thread(this::delete, "bench-cleaner");
        Runtime.getRuntime().addShutdownHook(cleaner);
    }

    /**
     * A folder that stays until the caller deletes it.
     *
     * @param parent null: that of temporary files.
     * @return new and empty.
     * @throws BenchException if it cannot be made.
     */
    public static Path newIn(final @Nullable Path parent) {
        try {
            return parent == null
                    ? Files.createTempDirectory("stowage-bench-")
                    : Files.createTempDirectory(Files.createDirectories(parent), "stowage-bench-");
        } catch (final IOException e) {
            throw new BenchException(
                    "cannot create a working directory in "
                            + (parent == null ? System.getProperty("java.io.tmpdir") : parent) + " (" + e
                            + "); name another one with --directory",
                    e);
        }
    }

    /** Where it is. */
    public Path path() {
        return path;
    }

    private void delete() {
        IoUtil.delete(path.toFile(), true);
    }

    @Override
    public void close() {
        delete();
        Runtime.getRuntime().removeShutdownHook(cleaner);
    }
}
