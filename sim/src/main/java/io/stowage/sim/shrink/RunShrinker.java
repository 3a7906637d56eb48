package io.stowage.sim.shrink;

import io.stowage.sim.protocol.RecordedRun;
import io.stowage.sim.protocol.Simulation;
import io.stowage.sim.simulation.SimulationOptions;
import java.util.function.Consumer;

/**
 * Searches for smaller runs of one seed that violate the same invariant: fewer steps, fewer clients, fewer kinds of
 * faults. The search is trial and error, because changing the number of clients or disabling a kind of fault changes
 * the rest of the run.
 */
final class RunShrinker {
    private static final int[] CHUNKS = {1, 2, 3, 4, 6, 8};
    private static final int[] EMS = {1, 2};
    private static final int BUDGET_RUNS = 8;
    private static final long BUDGET_STEPS = 30_000;

    private final String invariant;
    private final Consumer<String> progress;
    private SimulationOptions options;
    private RecordedRun run;
    private long stepsLeft;

    RunShrinker(
            final SimulationOptions options,
            final RecordedRun run,
            final Violation violation,
            final Consumer<String> progress) {
        this.invariant = violation.invariant();
        this.progress = progress;
        this.options = options;
        this.run = run;
        stepsLeft = BUDGET_STEPS + (long) BUDGET_RUNS * violation.step();
        truncateAtViolation();
    }

    SimulationOptions options() {
        return options;
    }

    RecordedRun run() {
        return run;
    }

    void shrink() {
        boolean improved = true;
        while (improved && stepsLeft > 0) {
            final boolean shorter = tryFewerSteps();
            final boolean smaller = tryFleets();
            final boolean fewerFaults = tryFewerFaultKinds();
            improved = shorter || smaller || fewerFaults;
        }
    }

    /**
     * Repeatedly halves the number of steps, and keeps each shorter run that violates the same invariant, while the
     * search budget lasts. Returns whether one was kept. This helps only if the failure shows at the end of the
     * simulation.
     */
    private boolean tryFewerSteps() {
        boolean improved = false;
        while (run.result().steps() == options.steps()
                && options.steps() > 1
                && adoptIfFailing(options.withSteps(options.steps() / 2))) {
            improved = true;
        }
        return improved;
    }

    private boolean tryFleets() {
        for (final int chunks : CHUNKS) {
            for (final int ems : EMS) {
                final boolean isSmaller = chunks <= options.chunks()
                        && ems <= options.ems()
                        && (chunks < options.chunks() || ems < options.ems());
                if (isSmaller && adoptIfFailing(options.withFleet(chunks, ems))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean tryFewerFaultKinds() {
        boolean improved = false;
        for (final String kind : run.result().faults().keySet()) {
            improved |= !options.without().contains(kind) && adoptIfFailing(options.without(kind));
        }
        return improved;
    }

    private boolean adoptIfFailing(final SimulationOptions candidate) {
        if (stepsLeft <= 0) {
            return false;
        }
        final RecordedRun tried = Simulation.record(candidate);
        stepsLeft -= tried.result().steps();
        if (!Violation.isIn(tried.result())
                || !Violation.of(tried.result()).invariant().equals(invariant)) {
            return false;
        }
        options = candidate;
        run = tried;
        truncateAtViolation();
        progress.accept("shrinking: " + run.result().steps() + " steps, " + options.chunks() + " chunks, "
                + options.ems() + " extent managers, " + run.result().faults().size() + " kinds of faults");
        return true;
    }

    /** Limits the step count to the failing step, since later steps never run. */
    private void truncateAtViolation() {
        options = options.withSteps(Math.min(options.steps(), run.result().steps()));
    }
}
