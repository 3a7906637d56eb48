package io.stowage.engine.slots;

import io.stowage.engine.state.QuotaTable;
import io.stowage.engine.table.RowTable;

/**
 * Divides a shared concurrency limit among extent managers. Those waiting without any slot come first, longest wait
 * first. The rest is divided in proportion to demand, rounded down, with the remainder going to the largest demand. If
 * some still have no slot, the largest holders give one up. If all hold just one, the longest holder does, once it has
 * used it.
 */
final class QuotaDivision {
    private static final int NO_ROW = RowTable.NONE;

    /**
     * The minimum time for which an extent manager keeps its only concurrency permit while others wait, so that the
     * permit gets used instead of always being in transfer.
     */
    private static final long QUANTUM_MS = 10_000;

    /** Receives a new limit on the concurrent commands of the extent manager that owns a quota table row. */
    @FunctionalInterface
    interface Changes {
        void allow(int row, int commands);
    }

    private final QuotaTable rows;
    private int free;
    private int starving;
    private int beingRevoked;
    private int allowed;
    private long wanted;
    private long nowMs;

    QuotaDivision(final QuotaTable rows) {
        this.rows = rows;
    }

    void divide(final int chunk, final int kind, final int limit, final long timestampMs, final Changes changes) {
        nowMs = timestampMs;
        final int first = rows.firstSharing(chunk, kind);
        count(first, limit);
        for (int row = longestStarving(first); row != NO_ROW; row = longestStarving(first)) {
            changes.allow(row, 1);
            count(first, limit);
        }
        if (starving == 0 && free > 0 && wanted > 0) {
            share(first, changes);
        }
        int toRevoke = Math.max(starving - beingRevoked, allowed - limit);
        for (int row = holder(first, false); toRevoke > 0 && row != NO_ROW; row = holder(first, false)) {
            changes.allow(row, rows.allowance(row) - 1);
            toRevoke--;
        }
    }

    /**
     * Reduces how many concurrent commands of a {@code kind} the extent managers may run on a chunk, or cluster-wide,
     * to a total of at most {@code limit}. The largest shares are cut first, to zero if necessary. Each cut is applied
     * through {@code changes}.
     */
    void cutTo(final int chunk, final int kind, final int limit, final Changes changes) {
        final int first = rows.firstSharing(chunk, kind);
        count(first, limit);
        for (int over = allowed - limit; over > 0; ) {
            final int row = holder(first, true);
            // Cut down to the mean share in one step, because each step sends a message.
            final int cut = Math.clamp(rows.allowance(row) - limit / holders(first), 1, over);
            changes.allow(row, rows.allowance(row) - cut);
            over -= cut;
        }
    }

    private int holders(final int first) {
        int holders = 0;
        for (int row = first; row != NO_ROW; row = rows.nextSharing(row)) {
            holders += rows.allowance(row) > 0 ? 1 : 0;
        }
        return holders;
    }

    private void count(final int first, final int limit) {
        free = limit;
        starving = 0;
        beingRevoked = 0;
        allowed = 0;
        wanted = 0;
        for (int row = first; row != NO_ROW; row = rows.nextSharing(row)) {
            free -= rows.bound(row);
            starving += isStarving(row) ? 1 : 0;
            beingRevoked += rows.bound(row) - rows.allowance(row);
            allowed += rows.allowance(row);
            wanted += unmetDemand(row);
        }
    }

    private boolean isStarving(final int row) {
        return rows.waits(row) > 0 && rows.allowance(row) == 0;
    }

    private int unmetDemand(final int row) {
        return Math.max(0, rows.runs(row) + rows.waits(row) - rows.allowance(row));
    }

    /**
     * Returns the quota row of the extent manager that has waited longest without being allowed any command, if the
     * shared concurrency limit permits giving it one. Otherwise returns {@link #NO_ROW}. {@code first} heads the list
     * of rows that share the limit.
     */
    private int longestStarving(final int first) {
        int longest = NO_ROW;
        for (int row = first; row != NO_ROW; row = rows.nextSharing(row)) {
            if (isStarving(row) && (longest == NO_ROW || isEarlier(row, longest))) {
                longest = row;
            }
        }
        return longest != NO_ROW && (free > 0 || (free == 0 && rows.bound(longest) > 0)) ? longest : NO_ROW;
    }

    /**
     * Returns whether the quota {@code row} has been waiting for, or holding, its permits longer than {@code other}.
     * Ties go to the lower extent manager row, so that the result does not depend on list order.
     */
    private boolean isEarlier(final int row, final int other) {
        return rows.sinceMs(row) < rows.sinceMs(other)
                || (rows.sinceMs(row) == rows.sinceMs(other) && rows.em(row) < rows.em(other));
    }

    private void share(final int first, final Changes changes) {
        final long all = Math.min(free, wanted);
        final long wantedBefore = wanted;
        int left = (int) all;
        for (int row = first; row != NO_ROW; row = rows.nextSharing(row)) {
            final int part = (int) (all * unmetDemand(row) / wantedBefore);
            if (part > 0) {
                changes.allow(row, rows.allowance(row) + part);
                left -= part;
            }
        }
        for (int row = largestDemand(first); left > 0 && row != NO_ROW; row = largestDemand(first)) {
            changes.allow(row, rows.allowance(row) + 1);
            left--;
        }
    }

    /**
     * Returns the quota row, in the list starting at {@code first}, whose running and waiting commands most exceed what
     * it is allowed, or {@link #NO_ROW} if none does. Ties go to the row that has waited for, or held, its permits
     * longest.
     */
    private int largestDemand(final int first) {
        int largestDemand = NO_ROW;
        for (int row = first; row != NO_ROW; row = rows.nextSharing(row)) {
            final int more = unmetDemand(row) - (largestDemand == NO_ROW ? 0 : unmetDemand(largestDemand));
            if (more > 0 || (more == 0 && largestDemand != NO_ROW && isEarlier(row, largestDemand))) {
                largestDemand = row;
            }
        }
        return largestDemand;
    }

    /**
     * Returns the quota row, in the list starting at {@code first}, that should give up a concurrency permit, or
     * {@link #NO_ROW}. It is the one with the most permits; ties go to the longest holder. Unless {@code isOverLimit},
     * a last permit is taken only if it is in use and has been held for {@link #QUANTUM_MS}, or it would circulate
     * unused.
     */
    private int holder(final int first, final boolean isOverLimit) {
        int holder = NO_ROW;
        for (int row = first; row != NO_ROW; row = rows.nextSharing(row)) {
            final int allowance = rows.allowance(row);
            final int most = holder == NO_ROW ? 0 : rows.allowance(holder);
            final boolean hadItsTurn = rows.runs(row) > 0 && nowMs - rows.sinceMs(row) >= QUANTUM_MS;
            final boolean mayRevoke = allowance > 1 || (allowance == 1 && (isOverLimit || hadItsTurn));
            if (mayRevoke && (allowance > most || (allowance == most && isEarlier(row, holder)))) {
                holder = row;
            }
        }
        return holder;
    }
}
