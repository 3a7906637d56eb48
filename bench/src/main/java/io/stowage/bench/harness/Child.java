package io.stowage.bench.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a child process to completion, and returns its standard output. */
public final class Child {
    private static final int LAST_BYTES = 300;

    private Child() {}

    /**
     * Runs {@code command}, and returns its standard output.
     *
     * @throws BenchException if it cannot be started, exits with a nonzero status, or takes more than {@code seconds}.
     */
    public static String run(final long seconds, final List<String> command) {
        return run(seconds, new ProcessBuilder(command));
    }

    public static String run(final long seconds, final List<String> command, final Path directory) {
        return run(seconds, new ProcessBuilder(command).directory(directory.toFile()));
    }

    public static String run(final long seconds, final ProcessBuilder builder) {
        try {
            final Path out = Files.createTempFile("stowage-bench", ".out");
            final Path err = Files.createTempFile("stowage-bench", ".err");
            try {
                return run(seconds, builder, out, err);
            } finally {
                Files.delete(out);
                Files.delete(err);
            }
        } catch (final IOException e) {
            throw new BenchException(name(builder.command()) + " cannot be run: " + e.getMessage(), e);
        }
    }

    private static String run(final long seconds, final ProcessBuilder builder, final Path out, final Path err)
            throws IOException {
        final List<String> command = builder.command();
        final Process process =
                builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        try {
            if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
                throw new BenchException(name(command) + " took more than " + seconds + " seconds");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchException(name(command) + " was interrupted", e);
        } finally {
            process.destroyForcibly();
        }
        if (process.exitValue() != 0) {
            throw new BenchException(
                    name(command) + " ended with status " + process.exitValue() + ": " + last(out, err));
        }
        return text(out);
    }

    private static String name(final List<String> command) {
        return Path.of(command.getFirst()).getFileName().toString();
    }

    /**
     * Returns the last line of the concatenated files, cut to 300 characters. It usually gives the cause of a failure.
     */
    public static String last(final Path... files) {
        final String printed =
                Stream.of(files).map(Child::text).collect(Collectors.joining()).strip();
        final String line = printed.substring(printed.lastIndexOf('\n') + 1);
        return line.substring(0, Math.min(line.length(), LAST_BYTES));
    }

    private static String text(final Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
