package io.stowage.sim.simulation;

import io.stowage.scenario.log.LogEntry;
import java.util.List;

/**
 * The result of a simulation together with its log.
 *
 * @param result the simulation's result.
 * @param log every entry that the engine applied, from ClusterStart to the end or the first violation.
 */
public record RecordedRun(SimulationResult result, List<LogEntry> log) {}
