package io.stowage.sim.mutation;

import java.util.ArrayList;
import java.util.List;

/**
 * Disables checks of the simulator, so that a single invariant has to detect a fault. Otherwise the comparison with the
 * reference model, which covers every space counter, nearly always detects it first.
 *
 * <p>S6 (determinism), S7 (fencing) and the engine's own assertions stay enabled, because they never mask another
 * invariant.
 */
final class DisabledChecks {
    private static final String PROTOCOL = "io.stowage.sim.protocol.";
    private static final String SAFETY = "io.stowage.sim.safety.";

    private DisabledChecks() {}

    /** Returns the bytecode edits that disable the checks that could detect a fault before {@code invariant} does. */
    static List<ClassEdit> allBut(final Invariant invariant) {
        final List<ClassEdit> edits = new ArrayList<>();
        edits.add(edit(PROTOCOL + "ReferenceModelCheck", "compare", Edit.returns(0)));
        edits.add(edit("io.stowage.client.space.RowSum", "requireLeft/7", Edit.returns(0)));
        if (invariant != Invariant.S1) {
            edits.add(edit(PROTOCOL + "GroundTruth", "checkNeverUnderCounted/1", Edit.returns(0)));
            edits.add(edit(PROTOCOL + "GroundTruth", "checkNeverUnderCounted/2", Edit.returns(0)));
        }
        if (invariant != Invariant.S2) {
            edits.add(edit(PROTOCOL + "GrantCheck", "onExtent", Edit.result("HardRules.fits", 1)));
            edits.add(edit(PROTOCOL + "GrantCheck", "requireHeadroom", Edit.returns(0)));
        }
        if (invariant != Invariant.S4) {
            edits.add(edit(PROTOCOL + "SlotCheck", "check", Edit.returns(0)));
            edits.add(edit(PROTOCOL + "SlotCheck", "checkCommands", Edit.returns(0)));
        }
        if (invariant != Invariant.S5) {
            edits.add(edit(PROTOCOL + "GrantCheck", "onExtent", Edit.result("String.isEmpty", 1)));
            edits.add(edit(PROTOCOL + "GrantCheck", "onRefused", Edit.returns(0)));
            edits.add(edit(PROTOCOL + "PreferenceCheck", "check", Edit.returns(0)));
        }
        if (invariant != Invariant.S9) {
            edits.add(edit("io.stowage.engine.Engine", "verify", Edit.returns(0)));
        }
        edits.add(edit(PROTOCOL + "HeadroomInvariants", "requireWidest", Edit.returns(0)));
        if (invariant != Invariant.S10) {
            edits.add(edit(PROTOCOL + "HeadroomInvariants", "requireNoLess", Edit.returns(0)));
        }
        if (invariant != Invariant.S11) {
            edits.add(edit(PROTOCOL + "HeadroomInvariants", "requireJustifiedRefusal", Edit.returns(0)));
        }
        if (invariant != Invariant.S3) {
            edits.add(edit(PROTOCOL + "GroundTruth", "checkHealed", Edit.returns(0)));
        }
        if (invariant.needsKeeper() && invariant != Invariant.S13) {
            edits.add(edit(SAFETY + "SurvivalInvariant", "check", Edit.returns(0)));
        }
        if (invariant.needsKeeper() && invariant != Invariant.S14) {
            edits.add(edit(SAFETY + "StopInvariant", "onResult", Edit.returns(0)));
            edits.add(edit(SAFETY + "StopInvariant", "check", Edit.returns(0)));
        }
        if (invariant == Invariant.S19) {
            // A stuck extent is not moved or converted either, and convergence checks that before it checks repairs.
            edits.add(edit(SAFETY + "ConversionInvariant", "unconverted", Edit.returns(0)));
            edits.add(edit(SAFETY + "SafetySimulation", "poorSpread", Edit.returns(0)));
            edits.add(edit(SAFETY + "MoveInvariant", "remoteExtent", Edit.returns(0)));
        }
        return edits;
    }

    private static ClassEdit edit(final String className, final String methodName, final Edit edit) {
        return new ClassEdit(className, methodName, List.of(edit));
    }
}
