package io.stowage.sim.mutation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A deliberate bug, injected into one method of the engine or the SDK.
 *
 * @param invariant the invariant that the fault violates.
 * @param description a one-sentence description of the fault.
 * @param edit the bytecode edit that injects it.
 */
record EngineFault(String name, Invariant invariant, String description, ClassEdit edit) implements Fault {
    private static final String ROOT = "io.stowage.";
    private static final String ENGINE = ROOT + "engine.";

    /**
     * Returns the fully qualified form of a class name that is relative to the engine's package or begins with
     * {@code client.}.
     */
    static String className(final String shortName) {
        return (shortName.startsWith("client.") || shortName.startsWith("store.") ? ROOT : ENGINE) + shortName;
    }

    @Override
    public FaultyRun open() {
        return FaultyEngineLoader.open(name, invariant, List.of(edit));
    }

    @Override
    public FaultyShrink openShrinker() {
        return invariant.needsKeeper()
                ? (_, _, _) -> Optional.empty()
                : FaultyEngineLoader.openShrinker(name, List.of(edit));
    }

    @Override
    public FaultyRun openWithOwnInvariantOnly() {
        final List<ClassEdit> edits = new ArrayList<>(DisabledChecks.allBut(invariant));
        edits.add(edit);
        return FaultyEngineLoader.open(name, invariant, edits);
    }
}
