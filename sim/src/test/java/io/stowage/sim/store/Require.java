package io.stowage.sim.store;

import java.util.function.Supplier;

/** Assertions for the simulated store, which runs without a test library. */
public final class Require {
    private Require() {}

    public static void that(final boolean holds, final Supplier<String> violation) {
        if (!holds) {
            throw new AssertionError(violation.get());
        }
    }
}
