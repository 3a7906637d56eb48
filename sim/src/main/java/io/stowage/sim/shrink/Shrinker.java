package io.stowage.sim.shrink;

import io.stowage.sim.protocol.LogCheck;
import io.stowage.sim.protocol.RecordedRun;
import io.stowage.sim.protocol.Simulation;
import io.stowage.sim.simulation.Mistake;
import io.stowage.sim.simulation.SimulationOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reduces a seed that violates an invariant to a short run and a short scenario. It first searches for smaller runs,
 * then removes the unneeded entries from the log of the smallest one.
 */
public final class Shrinker {
    private Shrinker() {}

    /**
     * Runs a simulation and shrinks its failure.
     *
     * @param options the options of the failing simulation.
     * @param progress receives frequent one-line progress messages.
     * @return the shrunk failure, or empty if the simulation violates no invariant.
     */
    public static Optional<ShrunkFailure> shrink(final SimulationOptions options, final Consumer<String> progress) {
        final RecordedRun run = Simulation.record(options);
        if (!Violation.isIn(run.result())) {
            return Optional.empty();
        }
        final RunShrinker runs = new RunShrinker(options, run, Violation.of(run.result()), progress);
        runs.shrink();
        final Violation violation = Violation.of(runs.run().result());
        final LogShrinker log = new LogShrinker(runs.run().log(), progress);
        final String arguments = arguments(runs.options());
        if (log.invariant().equals(LogCheck.NO_VIOLATION)) {
            return Optional.of(new ShrunkFailure(
                    arguments,
                    violation.text(),
                    List.of(),
                    violation.invariant()
                            + " can be checked only with the extent tables and disks: the log"
                            + " alone violates no invariant, so there is no scenario"));
        }
        log.shrink();
        final FailingScenario scenario = FailingScenario.of(log.log(), log.outcome());
        return Optional.of(new ShrunkFailure(
                arguments, violation.text(), commented(scenario, arguments, violation), scenario.note()));
    }

    private static List<String> commented(
            final FailingScenario scenario, final String arguments, final Violation violation) {
        final List<String> lines = new ArrayList<>();
        lines.add(FailingScenario.comment(violation.text()));
        lines.add(FailingScenario.comment("minimised from: stowage sim " + arguments));
        lines.addAll(scenario.lines());
        return lines;
    }

    private static String arguments(final SimulationOptions options) {
        final StringBuilder arguments = new StringBuilder("--seed " + options.seed() + " --steps " + options.steps());
        if (options.chunks() != SimulationOptions.CHUNKS) {
            arguments.append(" --chunks ").append(options.chunks());
        }
        if (options.ems() != SimulationOptions.EMS) {
            arguments.append(" --ems ").append(options.ems());
        }
        options.without().stream()
                .sorted()
                .forEach(kind -> arguments.append(" --without '").append(kind).append('\''));
        if (options.mistake() != Mistake.NONE) {
            arguments.append(" --mistake ").append(options.mistake());
        }
        return arguments.toString();
    }
}
