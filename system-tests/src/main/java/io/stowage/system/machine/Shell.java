package io.stowage.system.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** Commands and file operations whose failure is a failure of the suite, not of the product. */
public final class Shell {
    private Shell() {}

    /**
     * Runs a shell script, in which the arguments are {@code $1}, {@code $2} and so on, and returns its output and
     * error output. Throws if the script fails.
     */
    public static String run(final String script, final Object... arguments) {
        final List<String> command = command(script, arguments);
        try {
            final Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            final String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(command + " failed: " + output);
            }
            return output;
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static List<String> command(final String script, final Object... arguments) {
        return Stream.concat(
                        Stream.of("sh", "-ec", script, "sh"),
                        Stream.of(arguments).map(Object::toString))
                .toList();
    }

    public static void append(final Path file, final String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
