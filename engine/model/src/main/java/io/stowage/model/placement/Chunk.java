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
 * @param score   of its health, 0 to {@link #SOUND}.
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
        Space performance,
        int score) {
    /** The score of a chunk that is well. */
    public static final int SOUND = 100;

    /** A chunk that is well. */
    public Chunk(
            final int id,
            final int pool,
            final Place place,
            final AdminState adminState,
            final Health health,
            final Isolation isolation,
            final int running,
            final Space capacity,
            final Space performance) {
        this(id, pool, place, adminState, health, isolation, running, capacity, performance, SOUND);
    }

    public boolean isAiling() {
        return score < SOUND;
    }

    /** As much of a capacity as counts for the draw and the load. No hard rule reads it. */
    public long weighed(final long capacityBytes) {
        return isAiling() ? capacityBytes / SOUND * score : capacityBytes;
    }

    /** Whether its state lets it take new segments. */
    public boolean isReady() {
        return adminState == AdminState.IN_USE && health == Health.HEALTHY && isolation == Isolation.NONE;
    }

    /** Whether it takes no segments now, and is expected back: in maintenance, silent or starting. */
    public boolean isAway() {
        return !isReady()
                && adminState == AdminState.IN_USE
                && isolation != Isolation.SUBHEALTH
                && health != Health.LOST
                && health != Health.WARNING;
    }

    /** As it is once it is back. */
    Chunk back() {
        return new Chunk(
                id, pool, place, adminState, Health.HEALTHY, Isolation.NONE, running, capacity, performance, score);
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
