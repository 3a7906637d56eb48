package io.stowage.sim.mutation;

/** A deliberate bug that the simulator must detect, and the invariant that it violates. */
public sealed interface Fault permits EngineFault, ClientFault {
    /** Returns the fault's name, as used on the command line and in tables. */
    String name();

    /** Returns a one-sentence description of the fault. */
    String description();

    /** Returns the invariant that the fault violates. */
    Invariant invariant();

    /**
     * Creates a runner for simulations with this fault. The bytecode edits are applied immediately.
     *
     * @throws IllegalStateException if an edit no longer matches the code.
     */
    FaultyRun open();

    /**
     * Like {@link #open}, but disables the checks that could detect the fault before its own invariant does.
     *
     * @throws IllegalStateException if an edit no longer matches the code.
     */
    FaultyRun openWithOwnInvariantOnly();

    /**
     * Creates an object that reduces a simulation that fails with this fault to a small reproduction. It yields nothing
     * for invariants that only {@code SafetySimulation} checks.
     *
     * @throws IllegalStateException if an edit no longer matches the code.
     */
    FaultyShrink openShrinker();
}
