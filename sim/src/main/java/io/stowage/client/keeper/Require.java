package io.stowage.client.keeper;

import java.util.function.Supplier;

/** Assertions for the simulated store, which runs without a test library. */
final class Require {
    private Require() {}

    static void that(final boolean holds, final Supplier<String> violation) {
        if (!holds) {
            throw new AssertionError(violation.get());
        }
    }
}
