package io.stowage.sim.mutation;

import io.stowage.sim.protocol.Simulation;
import io.stowage.sim.simulation.SimulationOptions;
import java.util.function.BiFunction;

/**
 * Runs a simulation inside a {@link FaultyEngineLoader}. Its interface uses only JDK types, so that it can be called
 * from another class loader.
 */
public final class LoadedRun implements BiFunction<Long, Integer, String> {
    public LoadedRun() {}

    @Override
    public String apply(final Long seed, final Integer steps) {
        return firstViolation(SimulationOptions.of(seed, steps));
    }

    /**
     * Runs a simulation and returns its first violation, or an empty string. An uncaught exception counts as a
     * violation, because a fault may show that way.
     */
    static String firstViolation(final SimulationOptions options) {
        try {
            return Simulation.run(options).violations().stream().findFirst().orElse(FaultyRun.NO_VIOLATION);
        } catch (final RuntimeException thrown) {
            return "exception: " + thrown;
        }
    }
}
