package io.stowage.engine.former;

import io.stowage.engine.Limits;
import java.util.Arrays;

/** The units of a pool with the largest values, so that the largest apart from a few of them are known without a look at all. */
final class LargestUnits {
    /** Enough for the widest extent apart from the nodes of an ordinary rack. */
    static final int KEPT = 2 * Limits.MAX_SEGMENTS_PER_EXTENT;

    private final long[] values = new long[KEPT];
    private final int[] positions = new int[KEPT];
    private int count;

    void clear() {
        count = 0;
    }

    /** Keeps a unit if it is among the largest; of equal ones the first. */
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
     * Copies the largest values, the first of them first, and zeros where there are fewer.
     *
     * @param from   first position of the units that do not count.
     * @param wanted how many; no more than {@link #KEPT} less the units that do not count.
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
