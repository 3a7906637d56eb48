package io.stowage.client.space;

import java.util.Iterator;
import java.util.List;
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
     * The same in pages. The picker reads one page a poll, and the next only when it has tried all extents of the last. Override it if listing a whole chunk
     * takes too long for one poll.
     *
     * @param chunk id.
     * @return at least one page, which may be empty; by default {@link #extentsOn} is the only one.
     */
    default Iterator<long[]> pagesOn(final int chunk) {
        return List.of(extentsOn(chunk)).iterator();
    }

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
