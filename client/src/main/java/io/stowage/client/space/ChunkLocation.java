package io.stowage.client.space;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;

/**
 * A chunk's failure domains and state, as listed by the server.
 *
 * @param brick the id of its brick or, if it has none, the negated id of its node.
 * @param tiers the bit mask of the tiers in which it has capacity.
 * @param stopping the bit mask of the stop checks (requests to take nodes down) that include its node.
 * @param rule the survival rule of its pool. Its value is the level of {@link FleetView} that it names.
 */
record ChunkLocation(
        int id,
        int pool,
        int node,
        int brick,
        int rack,
        int zone,
        int tiers,
        int stopping,
        Health health,
        AdminState adminState,
        Isolation isolation,
        SurvivalRule rule) {

    static ChunkLocation of(final ChunksReplyDecoder.RowsDecoder row) {
        final int node = (int) row.node();
        return new ChunkLocation(
                (int) row.chunk(),
                (int) row.pool(),
                node,
                row.brick() == 0 ? -node : (int) row.brick(),
                (int) row.rack(),
                (int) row.zone(),
                (row.capacityBytes() > 0 ? 1 << Tier.CAPACITY.value() : 0)
                        | (row.performanceBytes() > 0 ? 1 << Tier.PERFORMANCE.value() : 0),
                row.stopping(),
                row.health(),
                row.adminState(),
                row.isolation(),
                ChunkListing.survivalRule(row));
    }

    ChunkLocation with(final ChunkStateChangedDecoder state) {
        return new ChunkLocation(
                id,
                pool,
                node,
                brick,
                rack,
                zone,
                tiers,
                stopping,
                state.health(),
                state.adminState(),
                state.isolation(),
                rule);
    }

    /**
     * Returns the id of the chunk's failure domain at a level of {@link FleetView}; above the zone level, its pool id.
     */
    int domain(final int level) {
        return switch (level) {
            case FleetView.CHUNK -> id;
            case FleetView.NODE -> node;
            case FleetView.BRICK -> brick;
            case FleetView.RACK -> rack;
            case FleetView.ZONE -> zone;
            default -> pool;
        };
    }

    boolean isReachable() {
        return (health == Health.HEALTHY || health == Health.WARNING) && adminState != AdminState.REMOVED;
    }

    boolean takesSegments(final int tier) {
        return health == Health.HEALTHY
                && adminState == AdminState.IN_USE
                && isolation == Isolation.NONE
                && (tiers & (1 << tier)) != 0;
    }
}
