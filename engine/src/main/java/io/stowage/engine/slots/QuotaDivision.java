package io.stowage.engine.slots;

import io.stowage.engine.state.QuotaTable;
import io.stowage.engine.table.RowTable;

/**
 * Who gets how many of the slots that several extent managers share. First comes who waits with nothing, by the longest wait; the rest is divided in proportion to what
 * waits, rounded down, and what is left goes to who waits most. Where somebody still has nothing, the largest holders give a slot up; where everybody has one, who had it
 * longest, once something ran on it.
 */
final class QuotaDivision {
    private static final int NOBODY = RowTable.NONE;

    /** Who has a single slot keeps it so long, though others have none: a few commands run on it, and it is not always on its way. */
    private static final long QUANTUM_MS = 10_000;

    /** Changes an allowance, and with it the bound. */
    @FunctionalInterface
    interface Changes {
        void allow(int row, int commands);
    }

    private final QuotaTable rows;
    private int free;
    private int starving;
    private int comingBack;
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
        for (int row = longestWithNothing(first); row != NOBODY; row = longestWithNothing(first)) {
            changes.allow(row, 1);
            count(first, limit);
        }
        if (starving == 0 && free > 0 && wanted > 0) {
            share(first, changes);
        }
        int toGive = Math.max(starving - comingBack, allowed - limit);
        for (int row = holder(first, false); toGive > 0 && row != NOBODY; row = holder(first, false)) {
            changes.allow(row, rows.allowance(row) - 1);
            toGive--;
        }
    }

    /** Takes back all that is allowed beyond a limit, also a holder's last slot. */
    void cutTo(final int chunk, final int kind, final int limit, final Changes changes) {
        final int first = rows.firstSharing(chunk, kind);
        count(first, limit);
        for (int over = allowed - limit; over > 0; ) {
            final int row = holder(first, true);
            // In large steps, for each is a message: down to the mean that the limit leaves.
            final int cut = Math.clamp(rows.allowance(row) - limit / holders(first), 1, over);
            changes.allow(row, rows.allowance(row) - cut);
            over -= cut;
        }
    }

    private int holders(final int first) {
        int holders = 0;
        for (int row = first; row != NOBODY; row = rows.nextSharing(row)) {
            holders += rows.allowance(row) > 0 ? 1 : 0;
        }
        return holders;
    }

    private void count(final int first, final int limit) {
        free = limit;
        starving = 0;
        comingBack = 0;
        allowed = 0;
        wanted = 0;
        for (int row = first; row != NOBODY; row = rows.nextSharing(row)) {
            free -= rows.bound(row);
            starving += isStarving(row) ? 1 : 0;
            comingBack += rows.bound(row) - rows.allowance(row);
            allowed += rows.allowance(row);
            wanted += wants(row);
        }
    }

    private boolean isStarving(final int row) {
        return rows.waits(row) > 0 && rows.allowance(row) == 0;
    }

    private int wants(final int row) {
        return Math.max(0, rows.runs(row) + rows.waits(row) - rows.allowance(row));
    }

    /** Who waits with nothing for the longest time, if a slot is free; a bound that is left over from before needs none. */
    private int longestWithNothing(final int first) {
        int longest = NOBODY;
        for (int row = first; row != NOBODY; row = rows.nextSharing(row)) {
            if (isStarving(row) && (longest == NOBODY || isEarlier(row, longest))) {
                longest = row;
            }
        }
        return longest != NOBODY && (free > 0 || (free == 0 && rows.bound(longest) > 0)) ? longest : NOBODY;
    }

    /** By time, and then by extent manager, so that the order of the rows does not matter. */
    private boolean isEarlier(final int row, final int other) {
        return rows.sinceMs(row) < rows.sinceMs(other)
                || (rows.sinceMs(row) == rows.sinceMs(other) && rows.em(row) < rows.em(other));
    }

    private void share(final int first, final Changes changes) {
        final long all = Math.min(free, wanted);
        final long wantedBefore = wanted;
        int left = (int) all;
        for (int row = first; row != NOBODY; row = rows.nextSharing(row)) {
            final int part = (int) (all * wants(row) / wantedBefore);
            if (part > 0) {
                changes.allow(row, rows.allowance(row) + part);
                left -= part;
            }
        }
        for (int row = neediest(first); left > 0 && row != NOBODY; row = neediest(first)) {
            changes.allow(row, rows.allowance(row) + 1);
            left--;
        }
    }

    /** Who wants most; of those that want as much, who has had the least for the longest time. */
    private int neediest(final int first) {
        int neediest = NOBODY;
        for (int row = first; row != NOBODY; row = rows.nextSharing(row)) {
            final int more = wants(row) - (neediest == NOBODY ? 0 : wants(neediest));
            if (more > 0 || (more == 0 && neediest != NOBODY && isEarlier(row, neediest))) {
                neediest = row;
            }
        }
        return neediest;
    }

    /** Who has most; of those that have as much, who has had it longest. The last slot only goes on once something ran on it, or it would go round for ever. */
    private int holder(final int first, final boolean isOverLimit) {
        int holder = NOBODY;
        for (int row = first; row != NOBODY; row = rows.nextSharing(row)) {
            final int allowance = rows.allowance(row);
            final int most = holder == NOBODY ? 0 : rows.allowance(holder);
            final boolean hadItsTurn = rows.runs(row) > 0 && nowMs - rows.sinceMs(row) >= QUANTUM_MS;
            final boolean mayGive = allowance > 1 || (allowance == 1 && (isOverLimit || hadItsTurn));
            if (mayGive && (allowance > most || (allowance == most && isEarlier(row, holder)))) {
                holder = row;
            }
        }
        return holder;
    }
}
