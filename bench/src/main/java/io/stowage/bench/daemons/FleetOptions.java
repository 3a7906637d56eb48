package io.stowage.bench.daemons;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Options of the fleet benchmark.
 *
 * @param chunks the number of chunk daemons.
 * @param managers the number of extent managers.
 * @param isCluster whether to use three members instead of one server.
 * @param seconds the duration of the steady-state measurement.
 * @param lateMs a delay added to each polling round of the daemons.
 * @param directory the parent of the run's directory, or null for the system's temporary directory.
 */
public record FleetOptions(
        int chunks,
        int managers,
        long extents,
        boolean isCluster,
        boolean isTls,
        int seconds,
        int lateMs,
        @Nullable Path directory) {}
