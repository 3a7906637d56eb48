package io.stowage.sim.mutation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tests the simulator by mutation: it must detect each injected fault within a given number of seeds.
 *
 * <p>A seed that detects a fault must pass without the fault, or the check throws. Not thread-safe.
 */
public final class MutationCheck {
    private final int seeds;
    private final int steps;
    private final Map<Class<?>, Set<Long>> cleanSeeds = new HashMap<>();

    /**
     * Creates a check.
     *
     * @param seeds the maximum number of seeds to try for each fault, starting with seed 1.
     * @throws IllegalArgumentException if {@code seeds} or {@code steps} is not positive.
     */
    public MutationCheck(final int seeds, final int steps) {
        if (seeds < 1 || steps < 1) {
            throw new IllegalArgumentException(
                    "a mutation check needs at least one seed and one step; found " + seeds + " and " + steps);
        }
        this.seeds = seeds;
        this.steps = steps;
    }

    /** Returns all faults: first those of the engine and the SDK, then those of the simulated clients. */
    public static List<Fault> faults() {
        return Stream.concat(FaultTable.all().stream(), ClientFault.all().stream())
                .toList();
    }

    /**
     * Returns the fault with the given name.
     *
     * @throws IllegalArgumentException if there is none.
     */
    public static Fault fault(final String name) {
        return faults().stream()
                .filter(fault -> fault.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no fault '" + name + "'; faults.txt and ClientFault in the sources list them"));
    }

    /**
     * Injects each fault in turn, and runs simulations until one detects it or the seeds run out.
     *
     * @param progress receives each result as soon as it is known.
     * @return a result for each fault, in the same order.
     * @throws IllegalStateException if an edit no longer matches the code, or an invariant is violated without any
     *     fault.
     */
    public List<MutationResult> run(final List<Fault> faults, final Consumer<MutationResult> progress) {
        final List<MutationResult> results = new ArrayList<>();
        for (final Fault fault : faults) {
            final MutationResult result = check(fault);
            results.add(result);
            progress.accept(result);
        }
        return results;
    }

    private MutationResult check(final Fault fault) {
        final Finding first = firstFinding(fault.invariant(), fault.open());
        if (first == null || first.check().equals(fault.invariant().name())) {
            return new MutationResult(fault, first, first, seeds);
        }
        return new MutationResult(
                fault, first, firstFinding(fault.invariant(), fault.openWithOwnInvariantOnly()), seeds);
    }

    private @Nullable Finding firstFinding(final Invariant invariant, final FaultyRun run) {
        for (int seed = 1; seed <= seeds; seed++) {
            final String violation = run.firstViolation(seed, steps);
            if (!violation.isEmpty()) {
                requireClean(invariant, seed);
                return Finding.of(seed, violation);
            }
        }
        return null;
    }

    private void requireClean(final Invariant invariant, final long seed) {
        if (cleanSeeds
                .computeIfAbsent(invariant.runner().getClass(), _ -> new HashSet<>())
                .add(seed)) {
            final String violation = invariant.runner().apply(seed, steps);
            if (!violation.isEmpty()) {
                throw new IllegalStateException(
                        "the engine violates an invariant without an injected fault, so the check is inconclusive"
                                + " of the faults: seed " + seed + ", " + violation);
            }
        }
    }
}
