package io.stowage.client.space;

import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives {@link ExtentProtocol#balance} access to the application's extent table. The methods are called from {@code poll()}. */
public interface MovableSegments {
    /**
     * Returns the extents that have a segment on a chunk. It is called at most once per balance plan for each tier from
     * which data should move, and for at most one chunk per poll.
     *
     * @param chunk the chunk id.
     * @return the application's extent ids, in an array that the picker may keep and modify.
     */
    long[] extentsOn(int chunk);

    /**
     * Returns the extents that have a segment on a chunk, in pages. The picker reads at most one page per poll, and the
     * next only after trying all extents of the previous one. Override it if listing a whole chunk takes too long for
     * one poll.
     *
     * @param chunk the chunk id.
     * @return at least one page, which may be empty; by default, the result of {@link #extentsOn}.
     */
    default Iterator<long[]> pagesOn(final int chunk) {
        return List.of(extentsOn(chunk)).iterator();
    }

    /**
     * Creates the request to move an extent's segment off a chunk. The server may still refuse it, and the extent may
     * have changed since it was listed.
     *
     * @param extent the extent id.
     * @param chunk the id of the chunk that holds the segment.
     * @return a new {@link Reposition#move} with the other segments as its sources; null if the segment no longer
     *     exists, or the extent is degraded or being repaired.
     */
    @Nullable
    Reposition move(long extent, int chunk);
}
