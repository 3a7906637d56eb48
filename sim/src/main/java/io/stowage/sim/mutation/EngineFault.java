package io.stowage.sim.mutation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A deliberate bug, injected into one method of the engine or the SDK.
 *
 * @param law the invariant that the fault violates.
 * @param sentence a one-sentence description of the fault.
 * @param edit the bytecode edit that injects it.
 */
record EngineFault(String name, Law law, String sentence, ClassEdit edit) implements Fault {
    private static final String ROOT = "io.stowage.";
    private static final String ENGINE = ROOT + "engine.";

    /**
     * Returns the fully qualified form of a class name that is relative to the engine's package or begins with
     * {@code client.}.
     */
    static String className(final String shortName) {
        return (shortName.startsWith("client.") ? ROOT : ENGINE) + shortName;
    }

    @Override
    public String place() {
        return edit.className().substring((edit.className().startsWith(ENGINE) ? ENGINE : ROOT).length()) + "."
                + edit.methodName();
    }

    @Override
    public FaultyRun open() {
        return FaultyEngineLoader.open(name, law, List.of(edit));
    }

    @Override
    public FaultyShrink openShrinker() {
        return law.isOfSafety() ? (_, _, _) -> Optional.empty() : FaultyEngineLoader.openShrinker(name, List.of(edit));
    }

    @Override
    public FaultyRun openForItsLawAlone() {
        final List<ClassEdit> edits = new ArrayList<>(Muted.allBut(law));
        edits.add(edit);
        return FaultyEngineLoader.open(name, law, edits);
    }
}
