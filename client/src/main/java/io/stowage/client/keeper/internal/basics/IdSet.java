package io.stowage.client.keeper.internal.basics;

import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongHashSet;

/**
 * An add-only set of extent ids. Most applications assign ascending ids, which are stored as ranges and need no hash
 * table.
 */
@SuppressWarnings("doclint:missing")
public final class IdSet {
    /** The first and last id of each range, ascending. */
    private final LongArrayList ranges = new LongArrayList();

    private final LongHashSet others = new LongHashSet();

    public void add(final long id) {
        final int end = ranges.size() - 1;
        if (end > 0 && id <= ranges.getLong(end)) {
            others.add(id);
        } else if (end > 0 && id == ranges.getLong(end) + 1) {
            ranges.setLong(end, id);
        } else {
            ranges.addLong(id);
            ranges.addLong(id);
        }
    }

    public boolean contains(final long id) {
        int low = 0;
        int high = ranges.size() / 2 - 1;
        while (low <= high) {
            final int middle = (low + high) >>> 1;
            if (id < ranges.getLong(2 * middle)) {
                high = middle - 1;
            } else if (id > ranges.getLong(2 * middle + 1)) {
                low = middle + 1;
            } else {
                return true;
            }
        }
        return others.contains(id);
    }
}
