package io.stowage.sim.simulation;

import java.util.Set;
import java.util.TreeSet;

/**
 * The parameters of one simulation.
 *
 * @param seed the seed of all random choices.
 * @param steps the number of steps with workload and faults, before the convergence phase.
 * @param chunks the number of storage daemons, two per node in the default mode.
 * @param mistake a deliberate client error, or {@code NONE}.
 * @param without the disabled kinds of faults, by the names under which they are counted; the random draw for a
 *     disabled fault is still made.
 */
public record SimulationOptions(long seed, int steps, int chunks, int ems, Mistake mistake, Set<String> without) {
    /** The default number of chunks. */
    public static final int CHUNKS = 10;

    /** The default number of extent managers. */
    public static final int EMS = 3;

    /** The maximum number of chunks: their space rows must fit into one page of a query reply. */
    public static final int CHUNKS_MAX = 250;

    /** The maximum number of extent managers. */
    public static final int EMS_MAX = 30;

    /** Validates the numbers of steps, chunks and extent managers. */
    public SimulationOptions {
        if (steps < 1 || chunks < 1 || chunks > CHUNKS_MAX || ems < 1 || ems > EMS_MAX) {
            throw new IllegalArgumentException("a simulation needs at least one step, 1 to " + CHUNKS_MAX
                    + " chunks and 1 to " + EMS_MAX + " extent managers; found " + steps + ", " + chunks + " and "
                    + ems);
        }
        without = Set.copyOf(without);
    }

    /** Returns the default options: 10 chunks, 3 extent managers, no mistake, and all kinds of faults. */
    public static SimulationOptions of(final long seed, final int steps) {
        return new SimulationOptions(seed, steps, CHUNKS, EMS, Mistake.NONE, Set.of());
    }

    /** Returns a copy with the given deliberate client error. */
    public SimulationOptions with(final Mistake newMistake) {
        return new SimulationOptions(seed, steps, chunks, ems, newMistake, without);
    }

    /** Returns a copy with the given number of steps. */
    public SimulationOptions withSteps(final int count) {
        return new SimulationOptions(seed, count, chunks, ems, mistake, without);
    }

    /** Returns a copy with the given numbers of chunks and extent managers. */
    public SimulationOptions withFleet(final int chunkCount, final int emCount) {
        return new SimulationOptions(seed, steps, chunkCount, emCount, mistake, without);
    }

    /**
     * Returns a copy with one more kind of fault disabled.
     *
     * @param kind the fault's name in {@link SimulationResult#faults()}.
     */
    public SimulationOptions without(final String kind) {
        final Set<String> more = new TreeSet<>(without);
        more.add(kind);
        return new SimulationOptions(seed, steps, chunks, ems, mistake, more);
    }
}
