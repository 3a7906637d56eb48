package io.stowage.client.keeper;

import io.stowage.codecs.Tier;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The application's interface to its storage daemons.
 *
 * <p>No method may block. A future may complete on any thread, and must eventually complete or fail, so give your
 * requests a timeout. The keeper retries failed operations.
 *
 * <p>A write or deletion whose future has failed must not take effect after a later call for the same segment. A late
 * deletion could otherwise remove the only copy. {@link #usesFencing Fencing} ensures that.
 */
public interface Disks {
    /**
     * Durably writes a segment to its destination. Use {@link Copy#inBlocks} to let writes continue. Otherwise they
     * must either wait ({@link ExtentKeeper#isCopying}) or also reach the destination, with the copy's fencing token.
     *
     * @param copy the segment, its sources and its destination.
     * @return the generation of the new segment. If the extent's generation is higher by then, the segment is copied
     *     again.
     */
    CompletableFuture<Long> copy(Copy copy);

    /**
     * Lists this extent manager's segments on a disk. Fail if the daemon at the chunk's address is a different chunk.
     * The result must include every copy that completed before this call, so do not answer from an older listing.
     *
     * @param chunk the chunk to query.
     * @return all segments of this extent manager on the disk, including those written under other chunk ids, and none
     *     of other extent managers.
     */
    CompletableFuture<List<StoredSegment>> list(Chunk chunk);

    /**
     * Deletes a segment that is no longer needed. A segment that does not exist is not an error.
     *
     * @param chunk the chunk that stores the segment.
     * @param extent the id of the segment's extent.
     * @return a future that completes when the segment is deleted.
     */
    CompletableFuture<?> delete(Chunk chunk, long extent);

    /**
     * Lists which shard each erasure-coded segment on a disk is, if your daemons store {@link Copy#index}. The keeper
     * calls it together with {@link #list}, and marks a segment stale whose index differs from the table's.
     *
     * @param chunk the chunk to query.
     * @param tier the tier to list; ignore it unless these are {@link TieredDisks}.
     * @return the shard indexes by extent id, for any of the shards but no replica; none by default.
     */
    default CompletableFuture<Map<Long, Integer>> listShardIndexes(final Chunk chunk, final Tier tier) {
        return CompletableFuture.completedFuture(Map.of());
    }

    /**
     * Returns whether a copy leaves the destination's existing segment intact until it is complete, for example by
     * renaming a temporary file. If not, a stale segment is rebuilt on another chunk when its extent has no redundancy.
     *
     * @return false by default.
     */
    default boolean replacesAtomically() {
        return false;
    }

    /**
     * Returns whether the daemons check {@link FencingToken}s. If so, implement {@link #fence} and {@link #deleteFenced},
     * and send the token of each {@link Copy}, {@link Conversion} and {@link ExtentWrite}. The table needs an identity.
     *
     * @return false by default, which a new extent manager must {@linkplain ExtentKeeper.Context#withoutFencing declare}.
     */
    default boolean usesFencing() {
        return false;
    }

    /**
     * Makes a daemon reject all earlier keepers of this extent manager. With fencing, it precedes each comparison of its
     * disk with the table.
     *
     * @param chunk the chunk to fence.
     * @param epoch the argument for its {@link SegmentFence#raise}.
     * @return that method's result.
     */
    default CompletableFuture<Long> fence(final Chunk chunk, final long epoch) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("implement Disks.fence"));
    }

    /**
     * Deletes a segment like {@link #delete}, which the keeper does not call if the daemons use fencing.
     *
     * @param chunk the chunk that stores the segment.
     * @param tier its tier; ignore it unless these are {@link TieredDisks}.
     * @param extent the id of its extent.
     * @param token the token to send.
     * @return a future that completes when the segment is deleted.
     */
    default CompletableFuture<?> deleteFenced(
            final Chunk chunk, final Tier tier, final long extent, final FencingToken token) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("implement Disks.deleteFenced"));
    }
}
