package io.stowage.sim.mutation;

import io.stowage.sim.simulation.SafetySimulation;
import java.util.function.BiFunction;

/** Like {@link LoadedRun}, for a {@link SafetySimulation} of at most its default length. */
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
