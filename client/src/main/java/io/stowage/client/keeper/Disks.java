package io.stowage.client.keeper;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The application's way to its storage daemons. No call may block. Each future may complete on any thread, and has to complete or fail in the end: give your
 * requests a timeout. What fails is tried again.
 */
public interface Disks {
    /**
     * Makes a segment at its destination, durably. Writes to the extent have to wait meanwhile ({@link ExtentKeeper#isCopying}), or reach the destination too.
     *
     * @param copy what, from where, to where.
     * @return the generation that the new segment has. If the extent's is higher by then, it is copied again.
     */
    CompletableFuture<Long> copy(Copy copy);

    /**
     * Lists what a disk has of this extent manager. Fail if the daemon at that address is another chunk.
     *
     * @param chunk to ask.
     * @return all of its segments, also those from under other chunk ids; none of other extent managers.
     */
    CompletableFuture<List<StoredSegment>> list(Chunk chunk);

    /**
     * Deletes a segment that nobody needs. One that is not there is no failure.
     *
     * @param chunk  on which it stands.
     * @param extent id of its extent.
     * @return when it is gone.
     */
    CompletableFuture<?> delete(Chunk chunk, long extent);
}
