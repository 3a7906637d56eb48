package io.stowage.client.space;

import org.jspecify.annotations.Nullable;

/** What a {@link MovePicker} needs to know of an extent manager's table. Calls come from {@code poll()}. */
public interface MovableSegments {
    /**
     * The extents with a segment on a chunk. Asked at most once a plan for each tier that is to give, and for one chunk a poll.
     *
     * @param chunk id.
     * @return the application's own ids, in an array that the picker may keep and change.
     */
    long[] extentsOn(int chunk);

    /**
     * Describes the move of one of these segments, which may never be granted. The extent may have changed since it was listed.
     *
     * @param extent id.
     * @param chunk  id of the segment's chunk.
     * @return a new {@link Reposition#move} that names the other segments as its sources; null where the segment is gone, or its extent is not whole or is under repair.
     */
    @Nullable
    Reposition move(long extent, int chunk);
}
