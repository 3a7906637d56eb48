package io.stowage.client.blocking.internal;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DrainReplyDecoder;
import io.stowage.codecs.Tier;

/**
 * The feasibility and progress of draining a set of chunks, for one tier of one pool.
 *
 * @param leftBytes the nominal size of the segments that extent managers still report on the set.
 * @param startBytes the nominal size when the drain began; a chunk that is not REMOVING counts with its current data.
 * @param storedBytes the remaining data, with thin data counted as stored.
 * @param segments the number of remaining segments.
 * @param missingBytes the free space that the remaining chunks lack, when filled up to the limit for rebuilds
 *     ({@code HEADROOM_PROTECT_PPM}) with at most one segment of an extent on each node.
 * @param roomAfterBytes the free space below that limit on the remaining chunks after the drain.
 * @param busiestBytes the data that the busiest chunk must still read and write.
 * @param runningMs how long the drain has been running; 0 if it has not started.
 * @param idleMs the time since data last moved.
 * @param soonestMs the lower estimate of the remaining time, if nothing else changes.
 * @param latestMs the upper estimate of the remaining time; 0 if nothing is left or no copy has been timed yet.
 * @param pool the pool id.
 * @param places the number of nodes that accept segments after the drain; of chunks if {@code MIN_SPREAD = CHUNK}.
 * @param racks the number of racks that accept segments after the drain.
 * @param zones the number of zones that accept segments after the drain.
 * @param losableChunks how many chunks could fail one after another after the drain, whichever they are, with enough space
 *     left to rebuild their data.
 * @param losableNodes the same for nodes.
 * @param losableRacks the same for racks.
 * @param losableZones the same for zones.
 * @param fullestAfterPpm the highest target usage of a remaining chunk, in parts per million.
 * @param widest the number of segments in the widest extent; 0 if unknown.
 * @param tier the tier.
 * @param feasible whether the drain can finish. Below feature level 4, this only means that no space is missing and
 *     that {@code places} is at least {@code widest}.
 * @param lessSpread whether extents will span fewer zones or racks than now, because too few remain or they lack free
 *     space.
 */
public record DrainRow(
        long leftBytes,
        long startBytes,
        long storedBytes,
        long segments,
        long missingBytes,
        long roomAfterBytes,
        long busiestBytes,
        long runningMs,
        long idleMs,
        long soonestMs,
        long latestMs,
        int pool,
        int places,
        int racks,
        int zones,
        int losableChunks,
        int losableNodes,
        int losableRacks,
        int losableZones,
        int fullestAfterPpm,
        int widest,
        Tier tier,
        boolean feasible,
        boolean lessSpread) {
    static DrainRow of(final DrainReplyDecoder.RowsDecoder row) {
        return new DrainRow(
                row.leftBytes(),
                row.startBytes(),
                row.storedBytes(),
                row.segments(),
                row.missingBytes(),
                row.roomAfterBytes(),
                row.busiestBytes(),
                row.runningMs(),
                row.idleMs(),
                row.soonestMs(),
                row.latestMs(),
                (int) row.pool(),
                (int) row.places(),
                (int) row.racks(),
                (int) row.zones(),
                (int) row.losableChunks(),
                (int) row.losableNodes(),
                (int) row.losableRacks(),
                (int) row.losableZones(),
                (int) row.fullestAfterPpm(),
                row.widest(),
                row.tier(),
                row.feasible() == BooleanType.TRUE,
                row.lessSpread() == BooleanType.TRUE);
    }
}
