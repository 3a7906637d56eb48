package io.stowage.model.placement;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Tier;
import io.stowage.model.space.Space;

/**
 * The state of a chunk as input to the placement rules.
 *
 * @param running the running commands in its last keepalive, plus the repositions assigned to it since.
 * @param score the health score, from 0 to {@link #FULL_SCORE}.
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
    /** The health score of a chunk whose disk is not degraded. */
    public static final int FULL_SCORE = 100;

    /** Creates a chunk with the full health score. */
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
        this(id, pool, place, adminState, health, isolation, running, capacity, performance, FULL_SCORE);
    }

    public boolean isDegraded() {
        return score < FULL_SCORE;
    }

    /**
     * Returns {@code capacityBytes} scaled down by the chunk's health score, so that placement picks a degraded disk
     * less often. Space limits use the unscaled capacity.
     */
    public long weightedCapacity(final long capacityBytes) {
        return isDegraded() ? capacityBytes / FULL_SCORE * score : capacityBytes;
    }

    /**
     * Returns whether the chunk is in use, healthy and not isolated, and so may receive new segments. Ignores free
     * space.
     */
    public boolean isReady() {
        return adminState == AdminState.IN_USE && health == Health.HEALTHY && isolation == Isolation.NONE;
    }

    /**
     * Returns whether the chunk accepts no segments now but is expected to return: it is in maintenance, disconnected
     * or initializing. False if it is also draining, removed, lost, in health state WARNING or isolated for a degraded
     * network.
     */
    public boolean isTemporarilyUnavailable() {
        return !isReady()
                && adminState == AdminState.IN_USE
                && isolation != Isolation.SUBHEALTH
                && health != Health.LOST
                && health != Health.WARNING;
    }

    /** Returns a copy of this chunk that is healthy and not isolated. */
    Chunk asHealthy() {
        return new Chunk(
                id, pool, place, adminState, Health.HEALTHY, Isolation.NONE, running, capacity, performance, score);
    }

    /** Returns a copy of this chunk in another place. */
    Chunk at(final Place other) {
        return new Chunk(id, pool, other, adminState, health, isolation, running, capacity, performance, score);
    }

    public Space space(final Tier tier) {
        return tier == Tier.PERFORMANCE ? performance : capacity;
    }

    /** Returns the ID of the chunk's failure domain at the given level. */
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
