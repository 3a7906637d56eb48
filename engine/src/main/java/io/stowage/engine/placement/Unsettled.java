package io.stowage.engine.placement;

import io.stowage.engine.Limits;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ReservationTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;

/**
 * What reports and keepalives will take off the chunks of a pool, at most: thin segments count in full until they are reported and measured, and so does
 * what an extent manager had reserved before its restart. Other thick reservations are about to be used, and stay. Prefetched placements are
 * released by an extent manager that is responsive.
 */
final class Unsettled {
    /** Twice the usual time between reports. Who has not reported for so long may never do it, and nobody is told to wait for that. */
    private static final long OVERDUE_MS = 120_000;

    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final ExtentManagerTable ems;
    private final ReservationTable reservations;
    private final SpaceRowTable rows;
    private final TopologyOrder order;

    /** By position: what the reservations that are overdue, or left by a restart, change of that. */
    private final long[] allocated;

    private final long[] prioritized;
    private final long[] nominal;
    private int pool;
    private int tier;

    Unsettled(final Tables tables, final TopologyOrder order) {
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
     * Looks at a tier of a pool.
     *
     * @param reporter row of an extent manager that is there to report, however late; or {@link RowTable#NONE}.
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

    /** Of what is allocated on the chunk at a position, bytes. */
    long allocated(final int position) {
        return allocated[position] + transientBytes(position, 0) + transientBytes(position, SpaceClass.PRIORITIZED);
    }

    /** Of its prioritized data, bytes. */
    long prioritized(final int position) {
        return prioritized[position] + transientBytes(position, SpaceClass.PRIORITIZED);
    }

    /** Of what counts towards its oversubscription, bytes: no measurement lowers that. */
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
