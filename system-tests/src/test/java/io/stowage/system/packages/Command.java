package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A program of the system or of a package that ends by itself, and must succeed. */
final class Command {
    private static final int LIMIT_SECONDS = 900;

    private Command() {}

    /** Runs it, and tells what it said on both of its outputs. */
    static String run(final String... command) throws IOException, InterruptedException {
        final Path said = Files.createTempFile("stowage-command-", ".log");
        final ProcessBuilder builder =
                new ProcessBuilder(List.of(command)).redirectErrorStream(true).redirectOutput(said.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("STOWAGE_"));
        final Process process = builder.start();
        try {
            final String name = String.join(" ", command);
            assertThat(process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS))
                    .as("%s ends", name)
                    .isTrue();
            final String text = Files.readString(said);
            assertThat(process.exitValue()).as("%s: %s", name, text).isZero();
            return text;
        } finally {
            process.destroyForcibly();
            Files.delete(said);
        }
    }
}
