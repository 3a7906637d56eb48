package io.stowage.client.space;

import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Signed sums of segments and bytes per chunk and space class: an off-heap hash table with open addressing and linear
 * probing, at most two thirds full.
 *
 * <p>It allocates only when it grows. Rows are never deleted one by one (a row of zeros stays until {@link #clear}, or until
 * the table grows), so that a probe needs no tombstones. The order of the slots depends only on the history of calls.
 *
 * <pre>
 *  Offset  Field
 *       0  key: chunk id * 8 + space class; 0 if the row is unused
 *       8  number of stored segments
 *      16  nominal bytes of stored segments
 *      24  number of incoming copies
 *      32  nominal bytes of incoming copies
 *      40  number of segments reserved for future extents
 *      48  nominal bytes reserved for future extents
 *      56  a cached lower bound of those bytes in all earlier versions; not a sum, and not copied
 * </pre>
 */
final class SpaceRows {
    private static final int KEY_OFFSET = 0;
    private static final int SEGMENTS_OFFSET = KEY_OFFSET + Long.BYTES;
    private static final int BYTES_OFFSET = SEGMENTS_OFFSET + Long.BYTES;
    private static final int RX_SEGMENTS_OFFSET = BYTES_OFFSET + Long.BYTES;
    private static final int RX_BYTES_OFFSET = RX_SEGMENTS_OFFSET + Long.BYTES;
    private static final int PREFETCHED_SEGMENTS_OFFSET = RX_BYTES_OFFSET + Long.BYTES;
    private static final int PREFETCHED_BYTES_OFFSET = PREFETCHED_SEGMENTS_OFFSET + Long.BYTES;
    private static final int EARLIER_PREFETCHED_OFFSET = PREFETCHED_BYTES_OFFSET + Long.BYTES;
    private static final int LENGTH = EARLIER_PREFETCHED_OFFSET + Long.BYTES;
    private static final int MIN_CAPACITY = 16;
    /** The largest capacity whose byte offsets still fit into an {@code int}. */
    private static final int MAX_CAPACITY = BitUtil.findNextPositivePowerOfTwo(Integer.MAX_VALUE / LENGTH) >> 1;

    private UnsafeBuffer rows;
    private int capacity;
    private int used;

    SpaceRows(final int expectedRows) {
        capacity = BitUtil.findNextPositivePowerOfTwo(Math.max(MIN_CAPACITY, expectedRows + expectedRows / 2));
        rows = allocate(capacity);
    }

    static long key(final int chunk, final int spaceClass) {
        return (long) chunk << 3 | spaceClass;
    }

    static int chunk(final long key) {
        return (int) (key >>> 3);
    }

    static int spaceClass(final long key) {
        return (int) key & 7;
    }

    /**
     * Adds signed amounts to the totals of one chunk and space class, creating their row if necessary. {@code key}
     * packs the chunk id and the class; the rx amounts are those of incoming copies.
     */
    void change(final long key, final long segments, final long bytes, final long rxSegments, final long rxBytes) {
        final int offset = offsetForChange(key);
        add(offset + SEGMENTS_OFFSET, segments);
        add(offset + BYTES_OFFSET, bytes);
        add(offset + RX_SEGMENTS_OFFSET, rxSegments);
        add(offset + RX_BYTES_OFFSET, rxBytes);
    }

    /**
     * Adds the signed count {@code prefetched} to the segments reserved for future extents, and {@code stored} to the
     * stored segments, of the chunk and space class in {@code key}. Their byte totals change by {@code segmentBytes}
     * per segment.
     */
    void changePrefetched(final long key, final long prefetched, final long stored, final long segmentBytes) {
        final int offset = offsetForChange(key);
        add(offset + PREFETCHED_SEGMENTS_OFFSET, prefetched);
        add(offset + PREFETCHED_BYTES_OFFSET, prefetched * segmentBytes);
        if (stored != 0) {
            add(offset + SEGMENTS_OFFSET, stored);
            add(offset + BYTES_OFFSET, stored * segmentBytes);
        }
    }

    /** Returns the row's prefetched bytes plus those last passed to {@link #cacheEarlierPrefetched}, if still cached. */
    long prefetchedAtLeast(final long key) {
        final int slot = find(key);
        return slot < 0 ? 0 : prefetchedBytesAt(slot) + rows.getLong(slot * LENGTH + EARLIER_PREFETCHED_OFFSET);
    }

    /** Caches how much of {@code totalBytes}, the prefetched bytes of all versions, is not in this table. */
    void cacheEarlierPrefetched(final long key, final long totalBytes) {
        final int offset = offsetForChange(key);
        rows.putLong(offset + EARLIER_PREFETCHED_OFFSET, totalBytes - rows.getLong(offset + PREFETCHED_BYTES_OFFSET));
    }

    /** Adds every row of another table to this one. */
    void addAll(final SpaceRows other) {
        growFor(other);
        for (int slot = 0; slot < other.capacity; slot++) {
            if (other.keyAt(slot) != 0) {
                addRow(other.rows, slot * LENGTH);
            }
        }
    }

    /**
     * Moves the amounts in a range of another table's slots to this one. The keys stay there, so that the other table
     * can still be searched, and the sum of both is unchanged.
     */
    void takeRows(final SpaceRows other, final int fromSlot, final int toSlot) {
        growFor(other);
        for (int slot = fromSlot; slot < toSlot; slot++) {
            if (other.keyAt(slot) != 0) {
                addRow(other.rows, slot * LENGTH);
                other.rows.setMemory(slot * LENGTH + SEGMENTS_OFFSET, LENGTH - SEGMENTS_OFFSET, (byte) 0);
            }
        }
    }

    /** Rows arrive in hash order, so they would all collide at the start of a table that is too small. */
    private void growFor(final SpaceRows other) {
        while (other.used * 3L > capacity * 2L) {
            grow();
        }
    }

    private void addRow(final UnsafeBuffer source, final int from) {
        final int offset = offsetForChange(source.getLong(from + KEY_OFFSET));
        for (int field = SEGMENTS_OFFSET; field <= PREFETCHED_BYTES_OFFSET; field += Long.BYTES) {
            add(offset + field, source.getLong(from + field));
        }
    }

    /** Returns the hash table index of the row for a chunk and space class key, or else the complement of a free one. */
    int find(final long key) {
        final int mask = capacity - 1;
        for (int slot = home(key, mask); ; slot = slot + 1 & mask) {
            final long found = keyAt(slot);
            if (found == key || found == 0) {
                return found == key ? slot : ~slot;
            }
        }
    }

    int capacity() {
        return capacity;
    }

    int used() {
        return used;
    }

    long keyAt(final int slot) {
        return rows.getLong(slot * LENGTH + KEY_OFFSET);
    }

    long segmentsAt(final int slot) {
        return rows.getLong(slot * LENGTH + SEGMENTS_OFFSET);
    }

    long bytesAt(final int slot) {
        return rows.getLong(slot * LENGTH + BYTES_OFFSET);
    }

    long rxSegmentsAt(final int slot) {
        return rows.getLong(slot * LENGTH + RX_SEGMENTS_OFFSET);
    }

    long rxBytesAt(final int slot) {
        return rows.getLong(slot * LENGTH + RX_BYTES_OFFSET);
    }

    long prefetchedSegmentsAt(final int slot) {
        return rows.getLong(slot * LENGTH + PREFETCHED_SEGMENTS_OFFSET);
    }

    long prefetchedBytesAt(final int slot) {
        return rows.getLong(slot * LENGTH + PREFETCHED_BYTES_OFFSET);
    }

    boolean isZeroAt(final int slot) {
        return isZero(rows, slot * LENGTH);
    }

    private static boolean isZero(final UnsafeBuffer source, final int from) {
        long any = 0;
        for (int field = SEGMENTS_OFFSET; field <= PREFETCHED_BYTES_OFFSET; field += Long.BYTES) {
            any |= source.getLong(from + field);
        }
        return any == 0;
    }

    void clear() {
        if (used > 0) {
            rows.setMemory(0, rows.capacity(), (byte) 0);
            used = 0;
        }
    }

    private int offsetForChange(final long key) {
        final int slot = find(key);
        if (slot >= 0) {
            return slot * LENGTH;
        }
        if ((used + 1) * 3L > capacity * 2L) {
            grow();
            return offsetForChange(key);
        }
        used++;
        rows.putLong(~slot * LENGTH + KEY_OFFSET, key);
        return ~slot * LENGTH;
    }

    private void grow() {
        if (capacity == MAX_CAPACITY) {
            throw new IllegalStateException("a ledger holds at most " + capacity * 2L / 3
                    + " rows of a chunk and space class; split the extent manager's shard");
        }
        final UnsafeBuffer old = rows;
        final int oldCapacity = capacity;
        capacity = oldCapacity * 2;
        rows = allocate(capacity);
        used = 0;
        for (int slot = 0; slot < oldCapacity; slot++) {
            if (!isZero(old, slot * LENGTH)) {
                addRow(old, slot * LENGTH);
            }
        }
    }

    private void add(final int index, final long delta) {
        rows.putLong(index, rows.getLong(index) + delta);
    }

    /** Fibonacci hashing of the chunk id, under which consecutive ids hardly ever collide. */
    private static int home(final long key, final int mask) {
        return (int) (((chunk(key) + ((long) spaceClass(key) << 24)) * 0x9E3779B97F4A7C15L)
                >>> Long.numberOfLeadingZeros(mask));
    }

    private static UnsafeBuffer allocate(final int capacity) {
        return new UnsafeBuffer(BufferUtil.allocateDirectAligned(capacity * LENGTH, LENGTH));
    }
}
