package io.stowage.client.blocking.internal;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.RebalanceReplyDecoder;
import io.stowage.codecs.Tier;

/**
 * The imbalance of one tier of a pool, and the progress of balancing it. Sizes count thin data as stored, not at its
 * nominal size.
 *
 * @param toMoveBytes the minimum that must still move: the data above their targets on chunks that stay in the pool.
 * @param underWayBytes the size of moves that were granted but not reported yet.
 * @param movedBytes the data moved since balancing last started.
 * @param busiestBytes the data that the busiest chunk must still read and write.
 * @param runningMs how long balancing has been running; 0 if it has not started.
 * @param idleMs the time since data last moved.
 * @param soonestMs the lower estimate of the remaining time, if nothing else changes.
 * @param latestMs the upper estimate of the remaining time; 0 if nothing is left or no copy has been timed yet.
 * @param pool the pool id.
 * @param fullestPpm the usage of the fullest participating chunk, in parts per million.
 * @param emptiestPpm the usage of the emptiest participating chunk, in parts per million.
 * @param fullestAfterPpm the highest target usage of a chunk, in parts per million.
 * @param emptiestAfterPpm the lowest target usage of a chunk, in parts per million.
 * @param offPpm the largest deviation of a chunk from its target, in parts per million of its capacity.
 * @param boundChunks the number of chunks whose failure domain must stay fuller or emptier than the others to preserve
 *     spread.
 * @param leftOutChunks the number of chunks that an operator has excluded from balancing.
 * @param tier the tier.
 * @param state whether balancing is running, or why not.
 */
public record BalanceRow(
        long toMoveBytes,
        long underWayBytes,
        long movedBytes,
        long busiestBytes,
        long runningMs,
        long idleMs,
        long soonestMs,
        long latestMs,
        int pool,
        int fullestPpm,
        int emptiestPpm,
        int fullestAfterPpm,
        int emptiestAfterPpm,
        int offPpm,
        int boundChunks,
        int leftOutChunks,
        Tier tier,
        BalanceState state) {
    static BalanceRow of(final RebalanceReplyDecoder.RowsDecoder row) {
        return new BalanceRow(
                row.toMoveBytes(),
                row.underWayBytes(),
                row.movedBytes(),
                row.busiestBytes(),
                row.runningMs(),
                row.idleMs(),
                row.soonestMs(),
                row.latestMs(),
                (int) row.pool(),
                (int) row.fullestPpm(),
                (int) row.emptiestPpm(),
                (int) row.fullestAfterPpm(),
                (int) row.emptiestAfterPpm(),
                (int) row.offPpm(),
                (int) row.boundChunks(),
                (int) row.leftOutChunks(),
                row.tier(),
                row.state());
    }
}
