package io.stowage.server.health;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Creates the findings for chunks that have not failed but accept no data: initialising, in maintenance, or too small.
 */
final class IdleFindings {
    private IdleFindings() {}

    static void add(final List<Finding> findings, final Observation seen) {
        addInitializing(findings, seen.fleet());
        addMaintenance(findings, seen.fleet());
        addTooSmall(findings, seen);
    }

    private static void addInitializing(final List<Finding> findings, final Fleet fleet) {
        final List<ChunkRow> chunks = fleet.chunks(chunk -> chunk.health() == Health.INITIALIZING);
        if (!chunks.isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.CHUNK_UNHEARD,
                    Figures.count(chunks.size(), "chunk") + " registered, but no keepalive received yet",
                    chunks.stream()
                            .map(chunk -> Concern.of("chunk", chunk.chunk(), fleet.name(chunk)))
                            .toList()));
        }
    }

    /**
     * Adds the finding for nodes in maintenance that have a chunk which is not DISCONNECTED. Unresponsive chunks in
     * maintenance have their own finding.
     */
    private static void addMaintenance(final List<Finding> findings, final Fleet fleet) {
        final Set<Integer> running = fleet.chunks(chunk -> chunk.health() != Health.DISCONNECTED).stream()
                .map(ChunkRow::node)
                .collect(Collectors.toSet());
        final List<Concern> nodes = fleet.nodes().stream()
                .filter(node -> node.maintenance() && running.contains(node.node()))
                .map(node -> Concern.of("node", node.node(), fleet.nodeName(node.node())))
                .toList();
        // Only maintenance from before feature level 9 can lack a deadline.
        final boolean isAnyEndless = fleet.nodes().stream()
                .anyMatch(
                        node -> node.maintenance() && node.maintenanceUntilMs() == 0 && running.contains(node.node()));
        if (!nodes.isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.NODE_MAINTENANCE,
                    Figures.count(nodes.size(), "node") + " in maintenance: "
                            + (nodes.size() == 1 ? "it receives" : "they receive") + " no new data"
                            + (isAnyEndless
                                    ? "; without a deadline, a node that fails is never rebuilt, so set one with 'stowage node maintenance NODE on --for TIME'"
                                    : ""),
                    nodes));
        }
    }

    private static void addTooSmall(final List<Finding> findings, final Observation seen) {
        final List<ChunkRow> chunks = tooSmall(seen);
        if (chunks.isEmpty()) {
            return;
        }
        final ExtentSize extent = seen.extent();
        final boolean isRefusing =
                chunks.stream().map(ChunkRow::pool).distinct().anyMatch(pool -> takesNothing(seen, pool));
        findings.add(new Finding(
                HealthCode.CHUNK_TOO_SMALL,
                isRefusing ? Level.ERROR : Level.WARN,
                Figures.count(chunks.size(), "chunk") + " in which no extent of " + Figures.bytes(extent.bytes())
                        + " fits" + (isRefusing ? ": new data is refused" : ""),
                chunks.stream()
                        .map(chunk ->
                                new Concern("chunk", chunk.chunk(), seen.fleet().name(chunk), size(chunk, extent)))
                        .toList()));
    }

    static boolean hasTooSmall(final Observation seen, final int pool) {
        return tooSmall(seen).stream().anyMatch(chunk -> chunk.pool() == pool);
    }

    private static List<ChunkRow> tooSmall(final Observation seen) {
        return seen.fleet()
                .chunks(chunk -> chunk.adminState() == AdminState.IN_USE
                        && chunk.health() == Health.HEALTHY
                        && seen.extent().exceeds(chunk.capacityBytes(), chunk.performanceBytes()));
    }

    /** Returns whether some tier of the pool has no space for a new extent, or the pool has no capacity at all. */
    private static boolean takesNothing(final Observation seen, final int pool) {
        final List<HeadroomRow> tiers =
                seen.headroom().stream().filter(row -> row.pool() == pool).toList();
        return tiers.isEmpty() || tiers.stream().anyMatch(seen::takesNoExtent);
    }

    private static String size(final ChunkRow chunk, final ExtentSize extent) {
        final boolean isPerformance = extent.exceeds(chunk.performanceBytes());
        final long bytes = isPerformance ? chunk.performanceBytes() : chunk.capacityBytes();
        return bytes == 0
                ? "offers no space"
                : Figures.bytes(bytes) + (isPerformance ? " of PERFORMANCE" : "") + ", of which new data leaves "
                        + Figures.percent(extent.reservePpm(), 1_000_000) + " free";
    }
}
