package io.stowage.client.blocking;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DrainReplyDecoder;
import io.stowage.codecs.Tier;

/**
 * What it takes to empty a set of chunks, in one tier of one pool.
 *
 * @param leftBytes       nominal bytes that extent managers have reported on the set.
 * @param startBytes      the same when its removal began; of a chunk that is not REMOVING, what it has now.
 * @param storedBytes     what is left, with thin data as stored.
 * @param segments        segments that are left.
 * @param missingBytes    room that the chunks which stay lack, up to the limit of protecting data and one segment of an extent a node.
 * @param roomAfterBytes  room for protecting data that they have afterwards.
 * @param busiestBytes    what the busiest chunk has yet to read and write, bytes.
 * @param runningMs       for how long it has run, milliseconds; 0: it has not begun.
 * @param idleMs          for how long nothing has moved, milliseconds.
 * @param soonestMs       it ends no sooner than in so many milliseconds, if nothing else happens.
 * @param latestMs        and no later; 0: nothing is left, or no copy has been timed yet.
 * @param pool            pool id.
 * @param places          nodes that take segments afterwards; chunks, with MIN_SPREAD = CHUNK.
 * @param racks           racks that take segments afterwards.
 * @param zones           zones that do.
 * @param losableChunks   afterwards: chunks that may be lost one after the other, the largest first.
 * @param losableNodes    the same of nodes.
 * @param losableRacks    the same of racks.
 * @param losableZones    the same of zones.
 * @param fullestAfterPpm highest target of a chunk that stays, parts per million.
 * @param widest          segments of the widest extent; 0: none is known.
 * @param tier            tier.
 * @param feasible        nothing is missing, and there are as many places as the widest extent has segments.
 * @param lessSpread      extents will stand in fewer zones or racks than now: too few remain, or they lack the free space.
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
