package io.stowage.client.blocking;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.SpreadReplyDecoder;
import io.stowage.codecs.Tier;

/**
 * What the data in a tier of a pool survives: the sums of the current spread reports. Only segments that are current and reachable count.
 *
 * @param pool         id.
 * @param tier         of the pool.
 * @param known        every extent manager with data there has a current report. Otherwise the counts are true of some extents, and others may survive less.
 * @param ageMs        age of the oldest of these reports, milliseconds.
 * @param chunks       extents by the chunks that they can lose.
 * @param nodes        the same for nodes.
 * @param bricks       the same for bricks; a node without a brick counts as one.
 * @param racks        the same for racks.
 * @param zones        the same for zones.
 * @param unreadable   extents that cannot be read now.
 * @param degraded     extents with a segment that is stale or unreachable.
 * @param movesWaiting extents that a move would spread better, and that wait for it.
 * @param movesRefused extents that a move would spread better, and whose last move was refused or failed.
 * @param movesDone    segments moved for spread since the present repair began.
 * @param rebuilds     segments whose rebuild runs or only waits for its turn.
 * @param repair       whether poor spread is being repaired, or why not. EVEN: none is reported; BLOCKED: all moves were refused.
 * @param locality     of the extents whose volumes are attached.
 * @param tiering      what waits to sink or to be pinned; all zero in the CAPACITY tier.
 */
public record SpreadRow(
        int pool,
        Tier tier,
        boolean known,
        long ageMs,
        Survival chunks,
        Survival nodes,
        Survival bricks,
        Survival racks,
        Survival zones,
        long unreadable,
        long degraded,
        long movesWaiting,
        long movesRefused,
        long movesDone,
        long rebuilds,
        BalanceState repair,
        Locality locality,
        Tiering tiering) {
    /**
     * Replicated extents of attached volumes.
     *
     * @param local   those with a replica on their volume's node.
     * @param remote  those without one.
     * @param waiting of these, those that wait for a move there.
     * @param refused of these, those whose last move there was refused or failed.
     * @param state   whether such moves are granted, or why not. EVEN: none waits or was refused; BLOCKED: all were refused.
     */
    public record Locality(long local, long remote, long waiting, long refused, BalanceState state) {
        /** No volume is attached. */
        public static final Locality NONE = new Locality(0, 0, 0, 0, BalanceState.EVEN);
    }

    /**
     * Conversions that are due.
     *
     * @param sinkBytes    nominal bytes of all segments of the extents that are due to sink.
     * @param sinksRefused of these extents, those whose last reservation was refused.
     * @param pinsRefused  extents that should be pinned, and whose last reservation was refused.
     */
    public record Tiering(long sinkBytes, long sinksRefused, long pinsRefused) {
        /** Nothing is due. */
        public static final Tiering NONE = new Tiering(0, 0, 0);
    }

    static SpreadRow of(final SpreadReplyDecoder.RowsDecoder row) {
        return new SpreadRow(
                (int) row.pool(),
                row.tier(),
                row.known() == BooleanType.TRUE,
                row.ageMs(),
                Survival.of(row.chunks()),
                Survival.of(row.nodes()),
                Survival.of(row.bricks()),
                Survival.of(row.racks()),
                Survival.of(row.zones()),
                row.unreadable(),
                row.degraded(),
                row.movesWaiting(),
                row.movesRefused(),
                row.movesDone(),
                row.rebuilds(),
                row.repair(),
                new Locality(row.local(), row.remote(), row.localityWaiting(), row.localityRefused(), row.locality()),
                new Tiering(row.sinkBytes(), row.sinksRefused(), row.pinsRefused()));
    }
}
