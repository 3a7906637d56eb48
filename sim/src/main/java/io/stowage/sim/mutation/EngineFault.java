package io.stowage.sim.mutation;

import java.util.ArrayList;
import java.util.List;

/**
 * A fault in one method of the engine.
 *
 * @param law      that it breaks.
 * @param sentence that says what is wrong.
 * @param edit     of the engine.
 */
record EngineFault(String name, Law law, String sentence, ClassEdit edit) implements Fault {
    static final String ENGINE = "io.stowage.engine.";

    @Override
    public String place() {
        return edit.className().substring(ENGINE.length()) + "." + edit.methodName();
    }

    @Override
    public FaultyRun open() {
        return FaultyEngineLoader.open(name, List.of(edit));
    }

    @Override
    public FaultyShrink openShrinker() {
        return FaultyEngineLoader.openShrinker(name, List.of(edit));
    }

    @Override
    public FaultyRun openForItsLawAlone() {
        final List<ClassEdit> edits = new ArrayList<>(Muted.allBut(law));
        edits.add(edit);
        return FaultyEngineLoader.open(name, edits);
    }
}
