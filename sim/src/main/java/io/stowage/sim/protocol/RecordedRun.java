package io.stowage.sim.protocol;

import io.stowage.scenario.log.LogEntry;
import io.stowage.sim.simulation.SimulationResult;
import java.util.List;

/**
 * The result of a simulation together with its log.
 *
 * @param result the simulation's result.
 * @param log the journaled entries, from the last ClusterStart to the end or the first violation. Entries before a
 *     simulated loss of state are not included.
 */
public record RecordedRun(SimulationResult result, List<LogEntry> log) {}
