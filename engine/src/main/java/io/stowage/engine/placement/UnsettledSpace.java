package io.stowage.engine.placement;

import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.ReservationTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;

/**
 * Computes an upper bound on the allocated space that upcoming reports and keepalives will free on a pool's chunks. It
 * includes thin segments, which count at full size until reported and measured, reservations from before an extent
 * manager's restart, and the prefetched placements of responsive extent managers. Other thick reservations are about to
 * be used, so they do not count.
 */
final class UnsettledSpace {
    /**
     * Twice the usual report interval. A report that is this late may never come, so clients are not advised to wait
     * for it.
     */
    private static final long OVERDUE_MS = 120_000;

    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final ExtentManagerTable ems;
    private final ReservationTable reservations;
    private final SpaceRowTable rows;
    private final TopologyOrder order;

    /** Corrections for overdue space and for reservations left by a restart, indexed by topology position. */
    private final long[] allocated;

    private final long[] prioritized;
    private final long[] nominal;
    private int pool;
    private int tier;

    UnsettledSpace(final Tables tables, final TopologyOrder order) {
        chunks = tables.chunks;
        space = tables.chunkSpace;
        ems = tables.ems;
        reservations = tables.reservations;
        rows = tables.spaceRows;
        this.order = order;
        allocated = new long[chunks.capacity()];
        prioritized = new long[chunks.capacity()];
        nominal = new long[chunks.capacity()];
    }

    /**
     * Prepares the estimates of soon-to-be-freed space for a pool's tier. Reservations from before an extent manager's
     * restart count as such space, but those whose report is overdue and the prefetched placements of an unresponsive
     * extent manager do not.
     *
     * @param reporter the row of an extent manager known to be responsive, which never counts as overdue, or
     *     {@link RowTable#NONE}.
     */
    void begin(final int poolRow, final int tierCode, final int reporter, final long timestampMs) {
        pool = poolRow;
        tier = tierCode;
        Arrays.fill(allocated, order.poolStart(pool), order.poolEnd(pool), 0);
        Arrays.fill(prioritized, order.poolStart(pool), order.poolEnd(pool), 0);
        Arrays.fill(nominal, order.poolStart(pool), order.poolEnd(pool), 0);
        for (int em = 0; em < ems.highWater(); em++) {
            if (rows.prefetchedBytesOf(em) > 0 && em != reporter && timestampMs - ems.lastSeenMs(em) > OVERDUE_MS) {
                keepPrefetched(em);
            }
            for (int slot = 0; ems.isUsed(em) && slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
                final long version = ems.version(em, slot);
                final boolean isOverdue = em != reporter && timestampMs - ems.versionSinceMs(em, slot) > OVERDUE_MS;
                if (version < 0 || (version > 0 && isOverdue)) {
                    correct(ems.firstReservation(em, slot), isOverdue);
                }
            }
        }
    }

    private void keepPrefetched(final int em) {
        for (int row = ems.firstSpaceRow(em); row != RowTable.NONE; row = rows.next(row)) {
            final int spaceClass = rows.spaceClass(row);
            if (chunks.pool(rows.chunk(row)) == pool && SpaceClass.tier(spaceClass) == tier) {
                final int position = order.position(rows.chunk(row));
                final long bytes = rows.prefetchedBytes(row);
                allocated[position] -= bytes;
                prioritized[position] -= SpaceClass.priority(spaceClass) == SpaceClass.PRIORITIZED ? bytes : 0;
                nominal[position] -= bytes;
            }
        }
    }

    private void correct(final int first, final boolean isOverdue) {
        for (int row = first; row != RowTable.NONE; row = reservations.next(row)) {
            final int chunk = reservations.chunk(row);
            final int spaceClass = reservations.spaceClass(row);
            if (chunks.pool(chunk) == pool && SpaceClass.tier(spaceClass) == tier) {
                final int position = order.position(chunk);
                final long freed = isOverdue ? 0 : reservations.bytes(row);
                final long change = freed - (SpaceClass.isThin(spaceClass) ? reservations.bytes(row) : 0);
                allocated[position] += change;
                prioritized[position] += SpaceClass.priority(spaceClass) == SpaceClass.PRIORITIZED ? change : 0;
                nominal[position] += freed;
            }
        }
    }

    /**
     * Returns an upper bound on the allocated bytes that upcoming reports and keepalives will free on the chunk at a
     * topology position.
     */
    long allocated(final int position) {
        return allocated[position] + transientBytes(position, 0) + transientBytes(position, SpaceClass.PRIORITIZED);
    }

    /**
     * Returns an upper bound on the bytes of prioritized data that upcoming reports and keepalives will free on the
     * chunk at a topology position.
     */
    long prioritized(final int position) {
        return prioritized[position] + transientBytes(position, SpaceClass.PRIORITIZED);
    }

    /**
     * Returns the bytes counted against the chunk's oversubscription limit that may soon be released: prefetched
     * placements, and reservations from before an extent manager's restart. Measuring thin segments releases none,
     * because this limit counts their full size.
     */
    long nominal(final int position) {
        return nominal[position] + space.term(order.chunk(position), tier, Term.PREFETCHED);
    }

    private long transientBytes(final int position, final int priority) {
        final int chunk = order.chunk(position);
        return space.term(chunk, tier, priority, Term.THIN_PENDING)
                + space.term(chunk, tier, priority, Term.PREFETCHED)
                + space.term(chunk, tier, priority, Term.THIN_NEW_FRESH)
                + space.term(chunk, tier, priority, Term.THIN_NEW_AGING);
    }
}
