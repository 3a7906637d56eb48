package io.stowage.model.placement;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Tier;
import io.stowage.model.space.Space;

/**
 * All that placement may know of a chunk.
 *
 * @param running commands in its last keepalive, plus the repositions assigned to it since.
 */
public record Chunk(
        int id,
        int pool,
        Place place,
        AdminState adminState,
        Health health,
        Isolation isolation,
        int running,
        Space capacity,
        Space performance) {

    /** Whether its state lets it take new segments. */
    public boolean isReady() {
        return adminState == AdminState.IN_USE && health == Health.HEALTHY && isolation == Isolation.NONE;
    }

    public Space space(final Tier tier) {
        return tier == Tier.PERFORMANCE ? performance : capacity;
    }

    /** The domain of a level that it is part of. */
    public int domain(final Level level) {
        return switch (level) {
            case CHUNK -> id;
            case NODE -> place.node();
            case BRICK -> place.brick();
            case RACK -> place.rack();
            case ZONE -> place.zone();
        };
    }
}
