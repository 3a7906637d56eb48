package io.stowage.client.blocking;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.RebalanceReplyDecoder;
import io.stowage.codecs.Tier;

/**
 * How uneven a tier of a pool is, and how its balance goes.
 *
 * @param toMoveBytes      what chunks that stay hold beyond their targets: the least that must move, bytes as stored.
 * @param underWayBytes    moves that were granted and are not yet reported, bytes as stored.
 * @param movedBytes       moved since the last start, bytes as stored.
 * @param busiestBytes     what the busiest chunk has yet to read and write, bytes.
 * @param runningMs        for how long it has run, milliseconds; 0: it has not begun.
 * @param idleMs           for how long nothing has moved, milliseconds.
 * @param soonestMs        it ends no sooner than in so many milliseconds, if nothing else happens.
 * @param latestMs         and no later; 0: nothing is left, or no copy has been timed yet.
 * @param pool             pool id.
 * @param fullestPpm       fill of the fullest chunk that takes part, parts per million.
 * @param emptiestPpm      the same of the emptiest.
 * @param fullestAfterPpm  highest target, parts per million of its chunk.
 * @param emptiestAfterPpm lowest target.
 * @param offPpm           the most that a chunk is off its target, parts per million of its capacity.
 * @param boundChunks      chunks in domains that spread keeps fuller or emptier than the others.
 * @param leftOutChunks    chunks that an operator has left out.
 * @param tier             tier.
 * @param state            whether it runs, or why not.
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
