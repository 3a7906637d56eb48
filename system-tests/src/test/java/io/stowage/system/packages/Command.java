package io.stowage.system.packages;

import io.stowage.faults.Subprocess;
import java.io.IOException;

/** A program of the system or of a package that ends by itself, and must succeed. */
final class Command {
    private static final int LIMIT_SECONDS = 900;

    private Command() {}

    /** Runs it, and tells what it said on both of its outputs. */
    static String run(final String... command) throws IOException {
        return Subprocess.of(command)
                .withoutEnvironment("STOWAGE_.*")
                .timeoutSeconds(LIMIT_SECONDS)
                .runChecked();
    }
}
