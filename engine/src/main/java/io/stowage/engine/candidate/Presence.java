package io.stowage.engine.candidate;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.engine.state.ChunkTable;

/** Whether a chunk takes segments now, or may do so again. The survival rule distinguishes an outage by this. */
public enum Presence {
    /** It takes segments. */
    READY,
    /** It is disconnected, starting or in maintenance, and is expected back. */
    AWAY,
    /**
     * It is lost, reports an error, or is isolated for a degraded network. It is expected back only while its failure
     * domain has too few other hosts. Otherwise one dead disk in a full rack would suspend the rule for good.
     */
    FAILED,
    /** It is being removed, and does not count. */
    LEAVING;

    /** Returns the presence of the chunk in a table row. */
    public static Presence of(final ChunkTable chunks, final int chunk) {
        if (chunks.adminState(chunk) != AdminState.IN_USE.value()) {
            return LEAVING;
        }
        final int health = chunks.health(chunk);
        if (health == Health.LOST.value() || health == Health.WARNING.value()) {
            return FAILED;
        }
        if (health != Health.HEALTHY.value() || (chunks.isolation(chunk) & ChunkTable.MAINTENANCE_BIT) != 0) {
            return AWAY;
        }
        return chunks.isolation(chunk) == 0 ? READY : FAILED;
    }

    /** Returns whether the chunk is {@link #READY} or {@link #AWAY}. */
    public boolean isLiving() {
        return this == READY || this == AWAY;
    }
}
