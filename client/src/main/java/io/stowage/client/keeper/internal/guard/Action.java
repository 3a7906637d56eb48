package io.stowage.client.keeper.internal.guard;

import io.stowage.client.keeper.internal.guard.Evidence.Place;
import java.util.List;
import java.util.Set;

/** What the keeper wants to do to one extent. Chunks are named by id, and moments as in {@link Evidence}. */
@SuppressWarnings("doclint:missing")
public sealed interface Action {
    /**
     * Deletes a segment.
     *
     * @param lostBeforeMove if it is the source of a move, the chunks that were already lost when that ended.
     * @param isUnsealed whether this keeper has created it for a copy, and has never sent it a generation.
     */
    record Deletion(Place place, Set<Integer> lostBeforeMove, boolean isUnsealed) implements Action {
        public Deletion(final Place place, final Set<Integer> lostBeforeMove) {
            this(place, lostBeforeMove, false);
        }
    }

    /**
     * Starts a copy, which may empty its destinations before it reads anything.
     *
     * @param isLastResort whether the server has no other destination.
     */
    record Overwrite(List<Integer> sources, List<Place> destinations, long plannedAt, boolean isLastResort)
            implements Action {}

    /** Writes a block of a permitted copy, or its final generation. What the destinations held is already given up. */
    record CopyStep() implements Action {}

    /** Marks a current segment stale in the table. */
    record StaleMark(int chunk, Cause cause) implements Action {
        public enum Cause {
            MISSED_WRITE,
            UNREADABLE,
            /** The disk lists another shard than the one that the table expects there. */
            WRONG_SHARD
        }
    }

    /** Ends a difference between segments: the table adopts a generation, and listed segments with another turn stale. */
    record Settlement(long generation) implements Action {}

    /** Removes a chunk's replica from the table, for a lower replica count. */
    record ReplicaDrop(int chunk, long plannedAt) implements Action {}

    /** Gives a lost extent this generation, and makes exactly the segments on these chunks current. */
    record Salvage(long generation, Set<Integer> chunks) implements Action {}
}
