package io.stowage.sim.safety;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.sim.safety.FleetOracle.ChunkFacts;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The chunks that certainly have space for a segment of a given kind. Invariants that demand a placement rely only on
 * these, so that they need not model every limit.
 */
record FreeChunks(List<ChunkFacts> chunks) {
    /**
     * Selects the chunks in the pool and tier of {@code kind} that are reachable, neither in maintenance nor draining,
     * and would be at most half full with one more segment, which is within every per-chunk limit.
     */
    static FreeChunks of(final ExtentKind kind, final List<SpaceRow> space, final FleetOracle oracle) {
        return new FreeChunks(rows(kind, space, oracle).stream()
                .filter(row -> 2 * (row.allocated() + ExtentRecord.SEGMENT_BYTES) <= row.capacity())
                .map(row -> oracle.chunk(row.chunk()))
                .filter(chunk -> chunk.isInService() && !chunk.isLeaving())
                .toList());
    }

    /** Returns the usage rows of the chunks that have capacity in the pool and tier of an extent kind. */
    static List<SpaceRow> rows(final ExtentKind kind, final List<SpaceRow> space, final FleetOracle oracle) {
        return space.stream()
                .filter(row -> row.capacity() > 0
                        && row.tier() == kind.tier()
                        && oracle.chunk(row.chunk()).pool() == kind.pool())
                .toList();
    }

    long nodes() {
        return chunks.stream().map(ChunkFacts::node).distinct().count();
    }

    /** Returns whether each segment can have its own node, under the survival rule of this level; 0 is no rule. */
    boolean canHold(final ExtentKind kind, final int level) {
        return (level == 0 ? nodes() : nodes(level, kind.segments() - kind.needed())) >= kind.segments();
    }

    /** Counts the nodes, but at most {@code limit} in each failure domain of a level. */
    private long nodes(final int level, final int limit) {
        return chunks.stream()
                .collect(Collectors.groupingBy(chunk -> chunk.domains().get(level)))
                .values()
                .stream()
                .mapToLong(domain -> Math.min(limit, new FreeChunks(domain).nodes()))
                .sum();
    }
}
