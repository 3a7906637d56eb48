package io.stowage.engine.cluster;

import io.stowage.engine.candidate.ChunkFilter;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/** Decides whether a cluster has outgrown {@code MIN_SPREAD = CHUNK}. */
final class EnoughNodes {
    /** The usual number of replicas. It counts even before the first extent exists. */
    private static final int LEAST = 3;

    private final Tables tables;
    private final ChunkTable chunks;

    EnoughNodes(final Tables tables) {
        this.tables = tables;
        chunks = tables.chunks;
    }

    /** Returns whether every tier of every pool has a working node for each segment of its widest extents. */
    boolean exist() {
        boolean isAnyOffered = false;
        for (int pool = 0; pool < tables.pools.highWater() && tables.nodes.count() >= LEAST; pool++) {
            for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
                if (isOffered(pool, tier)) {
                    if (workingNodes(pool, tier) < Math.max(LEAST, tables.extentWidths.widest(pool, tier))) {
                        return false;
                    }
                    isAnyOffered = true;
                }
            }
        }
        return isAnyOffered;
    }

    private boolean isOffered(final int pool, final int tier) {
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (chunks.isUsed(chunk) && chunks.pool(chunk) == pool && chunks.offers(chunk, tier)) {
                return true;
            }
        }
        return false;
    }

    private int workingNodes(final int pool, final int tier) {
        int count = 0;
        for (int node = 0; node < tables.nodes.highWater(); node++) {
            int chunk = tables.nodes.isUsed(node) ? tables.nodes.firstChunk(node) : RowTable.NONE;
            while (chunk != RowTable.NONE && ChunkFilter.beforeSpace(chunks, chunk, pool, tier) != ChunkFilter.NONE) {
                chunk = chunks.nextOnNode(chunk);
            }
            count += chunk == RowTable.NONE ? 0 : 1;
        }
        return count;
    }
}
