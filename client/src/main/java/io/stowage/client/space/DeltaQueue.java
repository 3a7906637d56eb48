package io.stowage.client.space;

/**
 * A fixed-size FIFO ring of unsent changes to segments that the server's current space report covers.
 *
 * <p>Only consecutive changes of the same kind to the same chunk and space class are merged. An added and a removed
 * thin segment must not cancel out, because the added one has not been measured yet.
 */
final class DeltaQueue {
    /** The ways in which segments or incoming copies can change after a space report has counted them. */
    enum Change {
        /** Segments were removed. */
        REMOVED,
        /** THICK segments became THIN. */
        MADE_THIN,
        /** Incoming copies succeeded, so their destinations became segments. */
        RX_DONE,
        /** Incoming copies failed or were cancelled, so their destinations were released. */
        RX_GONE
    }

    private final int capacity;
    private final Change[] changes;
    private final long[] keys;
    private final long[] segments;
    private final long[] bytes;
    private int head;
    private int size;

    DeltaQueue(final int capacity) {
        this.capacity = capacity;
        changes = new Change[capacity];
        keys = new long[capacity];
        segments = new long[capacity];
        bytes = new long[capacity];
    }

    /**
     * Appends a change that affects {@code count} segments with {@code countBytes} in total, or merges it into the last
     * entry if that has the same change and key. Returns false if it cannot be merged and either the queue is full or
     * the count exceeds an int.
     *
     * @param key the packed chunk id and space class.
     */
    boolean add(final Change change, final long key, final long count, final long countBytes) {
        if (size > 0 && changes[slot(size - 1)] == change && keys[slot(size - 1)] == key) {
            final int last = slot(size - 1);
            if (segments[last] + count <= Integer.MAX_VALUE) {
                segments[last] += count;
                bytes[last] += countBytes;
                return true;
            }
        }
        if (size == capacity || count > Integer.MAX_VALUE) {
            return false;
        }
        final int slot = slot(size++);
        changes[slot] = change;
        keys[slot] = key;
        segments[slot] = count;
        bytes[slot] = countBytes;
        return true;
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    void clear() {
        head = 0;
        size = 0;
    }

    /** Removes the oldest entries after they have been sent. */
    void drop(final int count) {
        head = slot(count);
        size -= count;
    }

    Change change(final int index) {
        return changes[slot(index)];
    }

    long key(final int index) {
        return keys[slot(index)];
    }

    int segments(final int index) {
        return (int) segments[slot(index)];
    }

    long bytes(final int index) {
        return bytes[slot(index)];
    }

    private int slot(final int index) {
        final int slot = head + index;
        return slot < capacity ? slot : slot - capacity;
    }
}
