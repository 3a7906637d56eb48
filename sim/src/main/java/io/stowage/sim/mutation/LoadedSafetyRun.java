package io.stowage.sim.mutation;

import io.stowage.sim.safety.SafetySimulation;
import java.util.function.BiFunction;

/**
 * Runs a {@link SafetySimulation} for a seed and a step count, and returns its first violation or an empty string. The
 * step count is capped at {@link SafetySimulation#STEPS}. Like {@link LoadedRun}, it can be called from another class
 * loader.
 */
public final class LoadedSafetyRun implements BiFunction<Long, Integer, String> {
    public LoadedSafetyRun() {}

    @Override
    public String apply(final Long seed, final Integer steps) {
        return SafetySimulation.run(SafetySimulation.options(seed).withSteps(Math.min(steps, SafetySimulation.STEPS)))
                .violations()
                .stream()
                .findFirst()
                .orElse(FaultyRun.NO_VIOLATION);
    }
}
