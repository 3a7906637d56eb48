package io.stowage.engine.chunk;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Finds the nodes that must not be isolated because placement needs them. A node is needed if isolating it would reduce
 * a pool's usable nodes, bricks, racks or zones to fewer than its widest extents have segments. A slow node is better
 * than refused writes, or two replicas in one rack.
 */
final class NeededNodes {
    /** The number of segments per extent assumed for a pool that has no extents yet. */
    private static final int DEFAULT_WIDTH = 3;

    private static final int TIERS = 2;
    private static final int NODE = 0;
    private static final int BRICK = 1;
    private static final int RACK = 2;
    private static final int ZONE = 3;

    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final ExtentWidthTable widths;
    private final int[] domains = new int[Limits.MAX_SEGMENTS_PER_EXTENT];

    NeededNodes(final Tables tables) {
        chunks = tables.chunks;
        nodes = tables.nodes;
        widths = tables.extentWidths;
    }

    /**
     * Returns whether, without this node, one of its pools would lose a usable failure domain and be left with too few
     * of that level for its widest extents. Ignores whether the node is already isolated for a degraded network.
     */
    boolean isNeeded(final int node) {
        for (int chunk = nodes.firstChunk(node); chunk != RowTable.NONE; chunk = chunks.nextOnNode(chunk)) {
            for (int tier = 0; tier < TIERS; tier++) {
                if (takesSegments(chunk, tier, ChunkTable.NETWORK_BIT) && isNeeded(node, chunks.pool(chunk), tier)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isNeeded(final int node, final int pool, final int tier) {
        final long inUse = widths.inUse(pool, tier);
        final int widest = inUse == 0 ? DEFAULT_WIDTH : Long.SIZE - 1 - Long.numberOfLeadingZeros(inUse);
        for (int level = NODE; level <= ZONE; level++) {
            if (!hasSubstitute(node, pool, tier, level, widest)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether placement in the pool and tier can do without {@code node} at one topology level. It can if
     * another node in the same failure domain accepts segments, or if at least {@code widest} (the most segments per
     * extent) other domains do.
     */
    private boolean hasSubstitute(final int node, final int pool, final int tier, final int level, final int widest) {
        int count = 0;
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (takesSegments(chunk, tier, 0) && chunks.pool(chunk) == pool && chunks.node(chunk) != node) {
                final int domain = domainOf(chunks.node(chunk), level);
                if (!isAmong(domain, count)) {
                    domains[count++] = domain;
                }
                if (domain == domainOf(node, level) || count >= widest) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isAmong(final int domain, final int count) {
        for (int i = 0; i < count; i++) {
            if (domains[i] == domain) {
                return true;
            }
        }
        return false;
    }

    private int domainOf(final int node, final int level) {
        return switch (level) {
            case NODE -> node;
            // A node without a brick counts as its own brick.
            case BRICK -> nodes.brick(node) == RowTable.NONE ? ~node : nodes.brick(node);
            case RACK -> nodes.rack(node);
            default -> nodes.zone(node);
        };
    }

    private boolean takesSegments(final int chunk, final int tier, final int ignoredIsolation) {
        return chunks.isUsed(chunk)
                && chunks.adminState(chunk) == AdminState.IN_USE.value()
                && chunks.health(chunk) == Health.HEALTHY.value()
                && (chunks.isolation(chunk) & ~ignoredIsolation) == 0
                && chunks.offers(chunk, tier);
    }
}
