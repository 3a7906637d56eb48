package io.stowage.engine.legacy;

import io.stowage.engine.state.Limits;
import java.util.Arrays;

/**
 * Keeps the hosts of a pool that rank highest by one byte count, such as free or used space, so that the top hosts
 * outside a given failure domain can be found without a full scan.
 */
final class LargestHosts {
    /** The number of hosts kept: enough for the widest extent after excluding the nodes of a typical rack. */
    static final int KEPT = 2 * Limits.MAX_SEGMENTS_PER_EXTENT;

    private final long[] values = new long[KEPT];
    private final int[] positions = new int[KEPT];
    private int count;

    void clear() {
        count = 0;
    }

    /**
     * Keeps the host at this topology position if its byte count {@code value} is among the {@link #KEPT} largest so
     * far. Ties go to the one added first.
     */
    void add(final int position, final long value) {
        if (count == KEPT && value <= values[KEPT - 1]) {
            return;
        }
        int at = count == KEPT ? KEPT - 1 : count++;
        while (at > 0 && values[at - 1] < value) {
            values[at] = values[at - 1];
            positions[at] = positions[at - 1];
            at--;
        }
        values[at] = value;
        positions[at] = position;
    }

    /**
     * Copies the largest byte counts of the hosts outside a range of topology positions to {@code target}, in
     * descending order and padded with zeros.
     *
     * @param from the first position to skip.
     * @param to the exclusive end of that range.
     * @param wanted the number of values; at most {@link #KEPT} minus the number of skipped hosts.
     */
    void copyWithout(final int from, final int to, final long[] target, final int wanted) {
        int copied = 0;
        for (int i = 0; i < count && copied < wanted; i++) {
            if (positions[i] < from || positions[i] >= to) {
                target[copied++] = values[i];
            }
        }
        Arrays.fill(target, copied, Math.max(copied, wanted), 0);
    }
}
