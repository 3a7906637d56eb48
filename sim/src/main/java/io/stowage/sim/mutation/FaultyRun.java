package io.stowage.sim.mutation;

/** Runs simulations with an injected fault. */
@FunctionalInterface
public interface FaultyRun {
    /** The result of a run without a violation. */
    String NO_VIOLATION = "";

    /**
     * Runs one simulation and returns its first violation, which names the invariant before a colon, or
     * {@link #NO_VIOLATION}.
     */
    String firstViolation(long seed, int steps);
}
