package io.stowage.sim.mutation;

import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.tables.TableSimulation;
import java.util.function.BiFunction;

/** Like {@link LoadedSafetyRun}, for a {@link TableSimulation}. */
public sealed class LoadedTableRun implements BiFunction<Long, Integer, String> {
    /** Runs it with tables that store no identity. */
    public static final class WithoutIdentity extends LoadedTableRun {
        public WithoutIdentity() {}

        @Override
        SimulationOptions options(final long seed, final int steps) {
            return super.options(seed, steps).without(TableSimulation.IDENTITY);
        }
    }

    /** Runs it with a manager that has no keeper. */
    public static final class WithoutKeeper extends LoadedTableRun {
        public WithoutKeeper() {}

        @Override
        SimulationOptions options(final long seed, final int steps) {
            return super.options(seed, steps).without(TableSimulation.KEEPER);
        }
    }

    /** Runs only the history of {@code Replicas}. */
    public static final class OfReplicas extends LoadedTableRun {
        public OfReplicas() {}

        @Override
        SimulationOptions options(final long seed, final int steps) {
            return SimulationOptions.of(seed, Math.min(steps, TableSimulation.STEPS))
                    .without(TableSimulation.WRONG_TABLES);
        }
    }

    public LoadedTableRun() {}

    SimulationOptions options(final long seed, final int steps) {
        return SimulationOptions.of(seed, Math.min(steps, TableSimulation.STEPS))
                .without(TableSimulation.REPLICAS);
    }

    @Override
    public String apply(final Long seed, final Integer steps) {
        return TableSimulation.run(options(seed, steps)).violations().stream()
                .findFirst()
                .orElse(FaultyRun.NO_VIOLATION);
    }
}
