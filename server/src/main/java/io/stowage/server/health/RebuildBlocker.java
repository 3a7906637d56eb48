package io.stowage.server.health;

import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.codecs.ConfigKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The reason why none of the missing segments can be rebuilt. All displays of a blocked rebuild use this. */
public enum RebuildBlocker {
    DISABLED("REPOSITION_LIMIT_PER_CHUNK is 0"),
    SERVER_DISK_FULL("the server's disk is full"),
    REPORTS_AWAITED("some extent managers have not reported"),
    EM_UNRESPONSIVE("the extent manager of each missing segment is unresponsive"),
    NO_PLACEMENT("all missing segments wait for space, a separate domain or a chunk to read from");

    private final String cause;

    RebuildBlocker(final String cause) {
        this.cause = cause;
    }

    /** Returns the first reason that applies; empty if no segment is missing, or some can be rebuilt. */
    public static Optional<RebuildBlocker> of(final Observation seen) {
        final MissingSegments missing = MissingSegments.of(seen);
        if (missing.segments() == 0) {
            return Optional.empty();
        }
        if (isDisabled(seen)) {
            return Optional.of(DISABLED);
        }
        if (ServerDisk.full(seen).filter(ServerDisk::refusesCommands).isPresent()) {
            return Optional.of(SERVER_DISK_FULL);
        }
        if (!seen.emsThatOweReports().isEmpty()) {
            return Optional.of(REPORTS_AWAITED);
        }
        final long abandoned = missing.unresponsive().stream()
                .mapToLong(MissingSegments.EmCount::segments)
                .sum();
        if (abandoned == missing.segments()) {
            return Optional.of(EM_UNRESPONSIVE);
        }
        return lacksPlacement(seen, missing) ? Optional.of(NO_PLACEMENT) : Optional.empty();
    }

    /** Returns what keeps the server from starting the rebuild in at least one pool, whatever the free space. */
    public static Optional<RebuildBlocker> ofAnyPool(final Observation seen) {
        return of(seen).filter(blocker -> blocker != EM_UNRESPONSIVE && blocker != NO_PLACEMENT)
                .or(() -> MissingSegments.of(seen).segments() > 0
                                && seen.poolsWithMissingSegments().stream().anyMatch(seen.settings()::stopsRebuilds)
                        ? Optional.of(DISABLED)
                        : Optional.empty());
    }

    /** Returns whether every segment that is reported missing waits for a destination or a source. */
    static boolean lacksPlacement(final Observation seen, final MissingSegments missing) {
        final long waiting =
                seen.recovery().stream().mapToLong(RecoveryRow::waitingForSpace).sum();
        return waiting > 0 && waiting >= missing.segments() - missing.unreported();
    }

    private static boolean isDisabled(final Observation seen) {
        final List<Integer> pools = seen.rebuildingPools();
        return !pools.isEmpty() && pools.stream().allMatch(seen.settings()::stopsRebuilds);
    }

    /** Returns a clause such as {@code REPOSITION_LIMIT_PER_CHUNK is 0}, which names the pools if they can differ. */
    public String cause(final Observation seen) {
        if (this != DISABLED
                || seen.settings()
                        .settings()
                        .overridesOf(ConfigKey.REPOSITION_LIMIT_PER_CHUNK)
                        .isEmpty()) {
            return cause;
        }
        return seen.rebuildingPools().stream()
                .filter(seen.settings()::stopsRebuilds)
                .map(pool -> "pool " + seen.fleet().poolName(pool))
                .collect(Collectors.joining(" and ", cause + " in ", ""));
    }
}
