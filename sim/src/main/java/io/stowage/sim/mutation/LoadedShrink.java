package io.stowage.sim.mutation;

import io.stowage.sim.shrink.Shrinker;
import io.stowage.sim.shrink.ShrunkFailure;
import io.stowage.sim.simulation.SimulationOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Runs the shrinker inside a {@link FaultyEngineLoader}. Its interface uses only JDK types, so that it can be called
 * from another class loader.
 */
public final class LoadedShrink implements BiFunction<List<Long>, Consumer<String>, List<String>> {
    private static final int ARGUMENTS = 0;
    private static final int VIOLATION = 1;
    private static final int NOTE = 2;
    private static final int SCENARIO = 3;

    public LoadedShrink() {}

    @Override
    public List<String> apply(final List<Long> seedAndSteps, final Consumer<String> progress) {
        final SimulationOptions options =
                SimulationOptions.of(seedAndSteps.getFirst(), Math.toIntExact(seedAndSteps.getLast()));
        return Shrinker.shrink(options, progress).map(LoadedShrink::write).orElse(List.of());
    }

    /** Decodes the result of {@link #apply}. An empty list means that the simulation violated no invariant. */
    static Optional<ShrunkFailure> read(final List<String> fields) {
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of(new ShrunkFailure(
                        fields.get(ARGUMENTS),
                        fields.get(VIOLATION),
                        List.copyOf(fields.subList(SCENARIO, fields.size())),
                        fields.get(NOTE)));
    }

    private static List<String> write(final ShrunkFailure shrunk) {
        final List<String> fields = new ArrayList<>(List.of(shrunk.arguments(), shrunk.violation(), shrunk.note()));
        fields.addAll(shrunk.scenario());
        return fields;
    }
}
