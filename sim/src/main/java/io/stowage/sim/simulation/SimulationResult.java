package io.stowage.sim.simulation;

import java.util.List;
import java.util.SortedMap;

/**
 * The outcome of one simulation.
 *
 * @param seed the seed that it ran with.
 * @param steps the number of steps run before the convergence phase or the first violation.
 * @param faults how often each kind of fault was injected.
 * @param seen how often each notable event occurred.
 * @param grants the number of segments that the engine granted.
 * @param violations the invariant violations; empty if there were none.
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
