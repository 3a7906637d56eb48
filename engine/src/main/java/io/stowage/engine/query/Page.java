package io.stowage.engine.query;

import io.stowage.engine.command.Replies;
import java.util.function.IntPredicate;

/**
 * Selects the table rows for one page of a listing: the used rows from the cursor on, up to the requested count and the
 * size limit. The cursor is a row number, so rows that stay in place between pages are never repeated or skipped.
 */
final class Page {
    private static final int HEADROOM = 512;

    private int first;
    private int count;
    private int next;

    /**
     * Selects one page of the rows below {@code highWater} that match {@code isUsed}, and sets the next cursor, which
     * is 0 after the last page. Each row takes {@code entryLength} bytes of the reply.
     *
     * @param after the row to start at, inclusive.
     * @param pageSize the maximum number of entries, or 0 for as many as fit.
     */
    void select(
            final long after,
            final long pageSize,
            final int entryLength,
            final int highWater,
            final IntPredicate isUsed) {
        final int fitting = (Replies.MAX_PAGE_LENGTH - HEADROOM) / entryLength;
        final long wanted = pageSize == 0 ? fitting : Math.min(pageSize, fitting);
        first = (int) Math.min(after, highWater);
        count = 0;
        next = 0;
        for (int row = first; row < highWater; row++) {
            if (isUsed.test(row)) {
                if (count == wanted) {
                    next = row;
                    return;
                }
                count++;
            }
        }
    }

    int first() {
        return first;
    }

    int count() {
        return count;
    }

    int next() {
        return next;
    }
}
