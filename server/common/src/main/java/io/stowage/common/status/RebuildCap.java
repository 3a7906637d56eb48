package io.stowage.common.status;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.Observation;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The operator's cap on each node's copies, with what it means for the current rebuild.
 *
 * @param segmentBytes the average size of the missing segments; 0 if it is not known.
 * @param destinations the fewest nodes among which the rebuilt segments may have to be shared.
 */
record RebuildCap(long bytesPerSecond, long segmentBytes, long destinations) {
    static final RebuildCap NONE = new RebuildCap(0, 0, 1);

    /** Reads the figures. The fleet must have all chunks. */
    static RebuildCap of(final Observation seen, final Fleet fleet) {
        final List<ChunkRow> lost = fleet.chunks().stream()
                .filter(chunk -> chunk.health() == Health.LOST
                        && seen.holdings().on(chunk).segments() > 0)
                .toList();
        final long bytes = lost.stream()
                .mapToLong(chunk -> chunk.capacityAllocated() + chunk.performanceAllocated())
                .sum();
        return new RebuildCap(
                seen.settings()
                        .settings()
                        .value(0, ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE)
                        .orElse(0),
                bytes / Math.max(1, seen.holdings().on(lost).segments()),
                Math.max(1, destinations(seen, fleet, lost)));
    }

    /** A segment returns to the rack that lost it, unless there are more racks than an extent has segments. */
    private static long destinations(final Observation seen, final Fleet fleet, final List<ChunkRow> lost) {
        final List<Integer> pools = seen.rebuildingPools();
        final Map<List<String>, Long> nodesByRack = fleet.chunks().stream()
                .filter(chunk -> Recovery.isResponsive(chunk) && pools.contains(chunk.pool()))
                .map(ChunkRow::node)
                .distinct()
                .collect(Collectors.groupingBy(node -> rack(fleet, node), Collectors.counting()));
        final long all =
                nodesByRack.values().stream().mapToLong(Long::longValue).sum();
        if (nodesByRack.size()
                > seen.losses().stream().mapToInt(LossRow::widest).max().orElse(0)) {
            return all;
        }
        return lost.stream()
                .mapToLong(chunk -> nodesByRack.getOrDefault(rack(fleet, chunk.node()), all))
                .min()
                .orElse(all);
    }

    private static List<String> rack(final Fleet fleet, final int id) {
        final NodeRow node = fleet.node(id);
        return node == null ? List.of() : List.of(node.zone(), node.rack());
    }

    /** Returns how long the destinations take to receive that many segments; 0 without a cap. */
    long durationMs(final long segments) {
        return bytesPerSecond == 0 ? 0 : Math.round(1_000.0 * segments * segmentBytes / bytesPerSecond / destinations);
    }
}
