package io.stowage.client.blocking.internal;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.SpreadReplyDecoder;
import io.stowage.codecs.Tier;

/**
 * The fault tolerance of the data in one tier of a pool, summed over the extent managers' current spread reports. Stale
 * and unreachable segments do not count as redundancy.
 *
 * @param pool the pool id.
 * @param tier the tier.
 * @param known whether every extent manager with data there has a current report. If not, the counts cover only some
 *     extents, and others may survive fewer failures.
 * @param ageMs the age of the oldest of these reports.
 * @param chunks the extents, counted by how many chunk failures they survive.
 * @param nodes the same for node failures.
 * @param bricks the same for brick failures; a node without a brick counts as one.
 * @param racks the same for rack failures. It counts no extent if some data is on a node whose rack is not known.
 * @param zones the same for zone failures, with the same exception.
 * @param unreadable the number of extents that cannot be read now.
 * @param degraded the number of extents with a stale or unreachable segment.
 * @param movesWaiting the number of extents that are waiting for a move to improve their spread.
 * @param movesRefused the number of extents whose last move to improve their spread was refused or failed.
 * @param movesDone the number of segments moved since the current spread repair began.
 * @param rebuilds the number of segments whose rebuild is running, or is queued and not blocked.
 * @param repair whether poor spread is being repaired, or why not. {@code EVEN} means that none is reported;
 *     {@code BLOCKED}, that all moves were refused.
 * @param locality how many extents of attached volumes have a local replica.
 * @param tiering the data that is waiting to sink or to be pinned; all zero in the CAPACITY tier.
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
     * Counts of replicated extents by whether they have a replica on the node where their volume is attached.
     *
     * @param local the number of extents with such a replica.
     * @param remote the number of extents without one.
     * @param waiting the number of remote extents that are waiting for a move to that node.
     * @param refused the number of remote extents whose last move to that node was refused or failed.
     * @param state whether such moves are being granted, or why not. {@code EVEN} means that none is waiting or was
     *     refused; {@code BLOCKED}, that all were refused.
     */
    public record Locality(long local, long remote, long waiting, long refused, BalanceState state) {
        /** The counts of local and remote extents when no volume is attached to a node: all zero. */
        public static final Locality NONE = new Locality(0, 0, 0, 0, BalanceState.EVEN);
    }

    /**
     * The backlog of extents that should sink to the CAPACITY tier or be pinned to the PERFORMANCE tier.
     *
     * @param sinkBytes the nominal size of all segments of the extents that are due to sink.
     * @param sinksRefused the number of those extents whose last reservation was refused.
     * @param pinsRefused the number of extents that should be pinned and whose last reservation was refused.
     */
    public record Tiering(long sinkBytes, long sinksRefused, long pinsRefused) {
        /** An empty backlog. */
        public static final Tiering NONE = new Tiering(0, 0, 0);
    }

    static SpreadRow of(final SpreadReplyDecoder.RowsDecoder row) {
        final boolean hasUnlocated = row.unlocatedNodes() != SpreadReplyDecoder.RowsDecoder.unlocatedNodesNullValue()
                && row.unlocatedNodes() > 0;
        return new SpreadRow(
                (int) row.pool(),
                row.tier(),
                row.known() == BooleanType.TRUE,
                row.ageMs(),
                Survival.of(row.chunks()),
                Survival.of(row.nodes()),
                Survival.of(row.bricks()),
                hasUnlocated ? Survival.UNKNOWN : Survival.of(row.racks()),
                hasUnlocated ? Survival.UNKNOWN : Survival.of(row.zones()),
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
