package io.stowage.sim.simulation;

import java.util.List;
import java.util.SortedMap;

/**
 * The outcome of one simulation.
 *
 * @param seed the seed that it ran with.
 * @param steps the number of steps run, including one that failed, but not the convergence phase.
 * @param faults how often each kind of fault was injected.
 * @param seen how often each notable event occurred.
 * @param grants the number of segments granted; in a {@code DiskSimulation} the segments placed, and in a
 *     {@code SafetySimulation} the extents created.
 * @param violations the violation that ended the run; empty if there was none.
 * @param stateHash the engine's final state hash.
 */
public record SimulationResult(
        long seed,
        int steps,
        SortedMap<String, Long> faults,
        SortedMap<String, Long> seen,
        long grants,
        List<String> violations,
        long stateHash) {}
