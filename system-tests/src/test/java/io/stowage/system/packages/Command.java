package io.stowage.system.packages;

import io.stowage.faults.Subprocess;
import java.io.IOException;

/** Runs the external programs of the packaging tests, without the caller's {@code STOWAGE_} environment variables. */
final class Command {
    private static final int LIMIT_SECONDS = 900;

    private Command() {}

    /** Runs a command, asserts that it succeeds, and returns its merged standard output and standard error. */
    static String run(final String... command) throws IOException {
        return Subprocess.of(command)
                .withoutEnvironment("STOWAGE_.*")
                .timeoutSeconds(LIMIT_SECONDS)
                .runChecked();
    }
}
