package io.stowage.server.health;

import io.stowage.client.blocking.HeadroomRow;
import io.stowage.codecs.FailureDomain;

/** What the room of a pool's tier means. */
public final class PoolRoom {
    private PoolRoom() {}

    /** Whether at least a chunk may be lost and all can be rebuilt. */
    public static boolean isLosable(final HeadroomRow row) {
        return row.losableZones() + row.losableRacks() + row.losableBricks() + row.losableNodes() + row.losableChunks()
                > 0;
    }

    /** How far new data may fill the pool, and why not further. */
    public static String taken(final HeadroomRow row) {
        final String filled =
                "the pool is " + Figures.percent(row.allocatedBytes() + row.newBytes(), row.capacityBytes()) + " full";
        final boolean isKept = row.kept() != FailureDomain.NONE;
        if (row.newBytes() == 0) {
            return "new data is refused: " + filled
                    + (isKept ? ", and the rest is left for rebuilds" : ", and too few nodes have room for an extent");
        }
        return "new data may still take " + Figures.bytes(row.newBytes()) + ", until " + filled
                + (isKept
                        ? "; the rest is left for rebuilds"
                        : row.configured() == FailureDomain.NONE
                                ? "; nothing is left for rebuilds (REBUILD_HEADROOM is NONE)"
                                : "");
    }
}
