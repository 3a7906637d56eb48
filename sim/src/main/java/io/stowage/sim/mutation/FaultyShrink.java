package io.stowage.sim.mutation;

import io.stowage.sim.shrink.ShrunkFailure;
import java.util.Optional;
import java.util.function.Consumer;

/** Reduces a simulation that fails because of an injected fault to a small reproduction. */
@FunctionalInterface
public interface FaultyShrink {
    /**
     * Runs one simulation and shrinks its failure.
     *
     * @param progress receives frequent one-line progress messages.
     * @return the shrunk failure, or empty if the simulation violates no invariant.
     */
    Optional<ShrunkFailure> shrink(long seed, int steps, Consumer<String> progress);
}
