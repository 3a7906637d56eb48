package io.stowage.client.space;

import org.agrona.collections.Hashing;

/**
 * Orders the rows of a large space report by chunk, so that the server reads its tables sequentially. It is a heapsort
 * that runs in steps: rows are added in slices, and each is sorted out only when it is about to be sent.
 */
final class RowOrder {
    /** Each row as its chunk ID and slot. A min-heap comes first. The sorted rows follow it, the lowest one last. */
    private long[] rows = {};

    private int size;
    private int heapSize;

    /** Forgets all rows, and prepares for up to {@code capacity} new ones. */
    void reset(final int capacity) {
        rows = rows.length < capacity ? new long[capacity] : rows;
        size = 0;
        heapSize = 0;
    }

    /** Adds a row. All must be added before the first call of {@link #slotAt}. */
    void add(final int chunk, final int slot) {
        final long row = Hashing.compoundKey(chunk, slot);
        int at = size++;
        for (; at > 0 && rows[(at - 1) / 2] > row; at = (at - 1) / 2) {
            rows[at] = rows[(at - 1) / 2];
        }
        rows[at] = row;
        heapSize = size;
    }

    int size() {
        return size;
    }

    /** Returns the slot of the row with the given position in the order. */
    int slotAt(final int position) {
        while (size - heapSize <= position) {
            removeLowest();
        }
        return (int) rows[size - 1 - position];
    }

    private void removeLowest() {
        final long lowest = rows[0];
        final long row = rows[--heapSize];
        int at = 0;
        for (int child = 1; child < heapSize; child = 2 * at + 1) {
            if (child + 1 < heapSize && rows[child + 1] < rows[child]) {
                child++;
            }
            if (row <= rows[child]) {
                break;
            }
            rows[at] = rows[child];
            at = child;
        }
        rows[at] = row;
        rows[heapSize] = lowest;
    }
}
