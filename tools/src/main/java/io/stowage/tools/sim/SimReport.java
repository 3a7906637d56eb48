package io.stowage.tools.sim;

import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.sim.shrink.Shrinker;
import io.stowage.sim.shrink.ShrunkFailure;
import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.SimulationResult;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Progress;
import io.stowage.tools.cli.Running;
import io.stowage.tools.cli.Terminal;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs simulations and prints their results as text or JSON. */
final class SimReport {
    /** The sentinel passed as the expected number of seeds when simulations run until a time limit. */
    static final long TIME_LIMITED = -1;

    private static final int BAR_WIDTH = 30;
    private static final double MS_PER_SECOND = 1_000;

    private final Terminal terminal;
    private final boolean json;
    private final boolean shrinks;
    private final LongFunction<SimulationOptions> options;
    private final Function<SimulationOptions, SimulationResult> simulation;

    SimReport(
            final Terminal terminal,
            final boolean json,
            final boolean shrinks,
            final LongFunction<SimulationOptions> options,
            final Function<SimulationOptions, SimulationResult> simulation) {
        this.terminal = terminal;
        this.json = json;
        this.shrinks = shrinks;
        this.options = options;
        this.simulation = simulation;
    }

    /**
     * Simulates one seed, prints the result and returns the exit code. If {@code isFresh}, the seed was chosen
     * randomly, and text output prints it first so that it is known even after a crash.
     */
    int runOne(final long seed, final boolean isFresh) {
        if (isFresh && !json) {
            terminal.line("seed " + seed);
            terminal.flush();
        }
        final SimulationResult result = simulation.apply(options.apply(seed));
        if (json) {
            final Map<String, @Nullable Object> page = jsonOf(result);
            shrunk(List.of(result)).ifPresent(small -> page.put("shrunk", small));
            terminal.line(Json.line(page));
        } else {
            final SimTotals totals = new SimTotals();
            totals.add(result);
            terminal.line(totals.table());
            terminal.line("state hash " + HexFormat.of().toHexDigits(result.stateHash()));
            terminal.line(
                    result.violations().isEmpty()
                            ? "seed " + seed + ", " + Text.count(result.steps(), "step") + ": all invariants hold"
                            : failure(result));
            shrunk(List.of(result)).ifPresent(small -> print(terminal, small));
        }
        return result.violations().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    /**
     * Simulates seeds in parallel until they are exhausted or {@code running} signals a stop, prints the totals, and
     * returns the exit code.
     *
     * @param expected the number of seeds, for the progress bar, or {@link #TIME_LIMITED}.
     */
    int runMany(final Supplier<OptionalLong> seeds, final Running running, final int threads, final long expected) {
        final SimTotals totals = new SimTotals();
        final Progress progress = new Progress(terminal);
        new SeedRuns(seeds, seed -> simulation.apply(options.apply(seed)), running::shouldContinue)
                .run(
                        threads,
                        result -> {
                            totals.add(result);
                            if (!result.violations().isEmpty()) {
                                progress.clear();
                                terminal.error(failure(result));
                            }
                        },
                        () -> progress.printIfDue(() -> progressLine(totals, expected, running.elapsedSeconds())));
        progress.clear();
        final double seconds = running.elapsedSeconds();
        if (json) {
            final Map<String, @Nullable Object> page = totals.json(seconds);
            shrunk(totals.failures()).ifPresent(small -> page.put("shrunk", small));
            terminal.line(Json.line(page));
        } else {
            terminal.line(totals.table());
            terminal.line(summary(totals, seconds));
            shrunk(totals.failures()).ifPresent(small -> print(terminal, small));
        }
        return totals.failures().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Shrinks the first failure to a minimal reproduction. Returns empty if nothing failed or shrinking is off. */
    private Optional<ShrunkFailure> shrunk(final List<SimulationResult> results) {
        final Optional<SimulationResult> failed = results.stream()
                .filter(result -> !result.violations().isEmpty())
                .findFirst();
        if (!shrinks || failed.isEmpty()) {
            return Optional.empty();
        }
        terminal.flush();
        final Progress progress = new Progress(terminal);
        final Optional<ShrunkFailure> small =
                Shrinker.shrink(options.apply(failed.get().seed()), line -> progress.printIfDue(() -> line));
        progress.clear();
        return small;
    }

    /** Prints a shrunk failure and how to reproduce it. */
    static void print(final Terminal terminal, final ShrunkFailure small) {
        terminal.line("the smallest run found: stowage sim " + small.arguments());
        terminal.line("  " + small.violation());
        if (!small.scenario().isEmpty()) {
            terminal.line("the shortest scenario found, for stowage scenario FILE:");
            small.scenario().forEach(terminal::line);
        }
        terminal.line(small.note());
    }

    private static String progressLine(final SimTotals totals, final long expected, final double seconds) {
        final String done = expected == TIME_LIMITED
                ? Text.count(totals.seeds(), "seed")
                : Text.bar(totals.seeds(), expected, BAR_WIDTH) + ' ' + Text.count(totals.seeds()) + " of "
                        + Text.count(expected, "seed");
        return done + ", " + rate(totals, seconds) + ", " + Text.count(totals.faults(), "fault") + ", "
                + Text.count(totals.grants(), "grant") + ", "
                + Text.count(totals.failures().size(), "failure");
    }

    private static String summary(final SimTotals totals, final double seconds) {
        final String tried = Text.count(totals.seeds(), "seed") + " in "
                + Text.duration(Math.round(seconds * MS_PER_SECOND)) + ", " + rate(totals, seconds) + ": ";
        final List<SimulationResult> failures = totals.failures();
        return failures.isEmpty()
                ? tried + "all invariants hold"
                : tried + Text.count(failures.size(), "failure") + ", the first: " + failure(failures.getFirst());
    }

    private static String rate(final SimTotals totals, final double seconds) {
        return String.format(Locale.ROOT, "%.1f seeds a minute", totals.seeds() / Math.max(seconds, 0.001) * 60);
    }

    private static String failure(final SimulationResult result) {
        return "seed " + result.seed() + " VIOLATES AN INVARIANT at " + String.join("; ", result.violations());
    }

    private static Map<String, @Nullable Object> jsonOf(final SimulationResult result) {
        return Json.with("seed", result.seed())
                .with("steps", result.steps())
                .with("faults", result.faults())
                .with("grants", result.grants())
                .with("violations", result.violations())
                .with("stateHash", HexFormat.of().toHexDigits(result.stateHash()));
    }
}
