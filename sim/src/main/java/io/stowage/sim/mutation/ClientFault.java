package io.stowage.sim.mutation;

import io.stowage.sim.shrink.Shrinker;
import io.stowage.sim.simulation.Mistake;
import io.stowage.sim.simulation.SimulationOptions;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * A deliberate bug in a simulated chunk or extent manager. It is a simulation option, and needs no bytecode edit.
 *
 * @param mistake the protocol error that the client makes.
 */
record ClientFault(Mistake mistake) implements Fault {
    private static final Map<String, String> DESCRIPTIONS = Map.of(
            "FENCE_AT_SEND", "A chunk names the newest fence when it sends, not when it measured.",
            "FREE_TWICE", "A release request is sent twice, with different correlation IDs.",
            "FORGOTTEN_SEGMENT", "An extent manager that restarts forgets a segment that its table holds.",
            "FORGOTTEN_COMMANDS", "An extent manager that restarts forgets commands that still run on the chunks.");

    /** Returns a fault for every client mistake that the simulator must detect. */
    static List<Fault> all() {
        return Arrays.stream(Mistake.values())
                .filter(mistake -> DESCRIPTIONS.containsKey(mistake.name()))
                .<Fault>map(ClientFault::new)
                .toList();
    }

    @Override
    public String name() {
        return mistake.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public String description() {
        return Objects.requireNonNull(DESCRIPTIONS.get(mistake.name()), mistake::name);
    }

    @Override
    public Invariant invariant() {
        return mistake == Mistake.FORGOTTEN_COMMANDS ? Invariant.S4 : Invariant.S1;
    }

    @Override
    public FaultyRun open() {
        return (seed, steps) ->
                LoadedRun.firstViolation(SimulationOptions.of(seed, steps).with(mistake));
    }

    @Override
    public FaultyShrink openShrinker() {
        return (seed, steps, progress) ->
                Shrinker.shrink(SimulationOptions.of(seed, steps).with(mistake), progress);
    }

    /**
     * Creates the same simulation runner as {@link #open}. With a faulty client, the engine still agrees with the
     * reference model, so no check needs to be disabled.
     */
    @Override
    public FaultyRun openWithOwnInvariantOnly() {
        return open();
    }
}
