package io.stowage.bench.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * A temporary directory for one run. It is also deleted at JVM shutdown, so that an interrupted run does not leave
 * gigabytes of journal behind.
 */
public final class RunDirectory implements AutoCloseable {
    private final Path path;
    private final Thread cleaner;

    /**
     * Creates the directory.
     *
     * @param parent the parent directory, or null for the system's temporary directory.
     * @throws BenchException if it cannot be created.
     */
    public RunDirectory(final @Nullable Path parent) {
        path = newIn(parent);
        cleaner = new Thread(this::delete, "bench-cleaner");
        Runtime.getRuntime().addShutdownHook(cleaner);
    }

    /**
     * Creates an empty directory that the caller must delete.
     *
     * @param parent the parent directory, or null for the system's temporary directory.
     * @throws BenchException if it cannot be created.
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

    /** Returns the directory's path. */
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
