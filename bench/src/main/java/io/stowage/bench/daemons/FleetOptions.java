package io.stowage.bench.daemons;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What is measured.
 *
 * @param chunks    daemons, each with a socket of its own.
 * @param managers  extent managers, each with a session over Aeron.
 * @param isCluster whether they speak to three members, of which the leader is killed in the end.
 * @param seconds   for which they are watched.
 * @param lateMs    by which the thread of the daemons is late for each round, milliseconds.
 * @param directory for the server's data, a folder of which is deleted in the end; null: a temporary one.
 */
public record FleetOptions(
        int chunks,
        int managers,
        boolean isCluster,
        int seconds,
        int lateMs,
        @Nullable Path directory) {}
