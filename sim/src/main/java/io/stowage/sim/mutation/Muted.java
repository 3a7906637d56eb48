package io.stowage.sim.mutation;

import java.util.ArrayList;
import java.util.List;

/**
 * Disables checks of the simulator, so that a single invariant has to detect a fault. Otherwise the comparison with the
 * reference model, which covers every accounting term, nearly always detects it first.
 *
 * <p>S6, S7 and the engine's own assertions stay enabled, because they never mask another invariant.
 */
final class Muted {
    private static final String SIMULATION = "io.stowage.sim.simulation.";

    private Muted() {}

    /** Returns the bytecode edits that disable the checks other than the given invariant's. */
    static List<ClassEdit> allBut(final Law law) {
        final List<ClassEdit> edits = new ArrayList<>();
        edits.add(edit(SIMULATION + "Twin", "compare", Edit.returns(0)));
        if (law != Law.S1) {
            edits.add(edit(SIMULATION + "Truth", "checkNeverUnderCounted/1", Edit.returns(0)));
            edits.add(edit(SIMULATION + "Truth", "checkNeverUnderCounted/2", Edit.returns(0)));
        }
        if (law != Law.S2) {
            edits.add(edit(SIMULATION + "GrantCheck", "onExtent", Edit.result("HardRules.fits", 1)));
            edits.add(edit(SIMULATION + "GrantCheck", "requireHeadroom", Edit.returns(0)));
        }
        if (law != Law.S4) {
            edits.add(edit(SIMULATION + "SlotCheck", "check", Edit.returns(0)));
            edits.add(edit(SIMULATION + "SlotCheck", "checkCommands", Edit.returns(0)));
        }
        if (law != Law.S5) {
            edits.add(edit(SIMULATION + "GrantCheck", "onExtent", Edit.result("String.isEmpty", 1)));
            edits.add(edit(SIMULATION + "GrantCheck", "onRefused", Edit.returns(0)));
            edits.add(edit(SIMULATION + "PreferenceCheck", "check", Edit.returns(0)));
        }
        if (law != Law.S9) {
            edits.add(edit("io.stowage.engine.Engine", "verify", Edit.returns(0)));
        }
        edits.add(edit(SIMULATION + "HeadroomLaws", "requireWidest", Edit.returns(0)));
        if (law != Law.S10) {
            edits.add(edit(SIMULATION + "HeadroomLaws", "requireNoLess", Edit.returns(0)));
        }
        if (law != Law.S11) {
            edits.add(edit(SIMULATION + "HeadroomLaws", "requireNeed", Edit.returns(0)));
        }
        if (law != Law.S3) {
            edits.add(edit(SIMULATION + "Truth", "checkHealed", Edit.returns(0)));
        }
        if (law.isOfSafety() && law != Law.S13) {
            edits.add(edit(SIMULATION + "SurvivalLaw", "check", Edit.returns(0)));
        }
        if (law.isOfSafety() && law != Law.S14) {
            edits.add(edit(SIMULATION + "StopLaw", "onResult", Edit.returns(0)));
            edits.add(edit(SIMULATION + "StopLaw", "check", Edit.returns(0)));
        }
        return edits;
    }

    private static ClassEdit edit(final String className, final String methodName, final Edit edit) {
        return new ClassEdit(className, methodName, List.of(edit));
    }
}
