package io.stowage.client.keeper.internal.allocation;

import io.stowage.client.keeper.Segment;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * A queue of prefetched placements, oldest first. Each is the list of chunks reserved for one future extent, and all
 * have the same length. One flat array holds the ids, so that a long queue is quick to scan and adds no objects to the
 * heap.
 */
final class Placements {
    /** The size of a placement's origin: the two halves of its request's log position, and its index in the item. */
    private static final int ORIGIN_INTS = 3;

    private final int width;

    /** The distance between placements, each of which may be followed by its origin. */
    private final int stride;

    private int[] chunks = {};
    private int start;
    private int end;

    /** The sequence number of the oldest placement. Removing a placement from the middle renumbers the later ones. */
    private long head;

    Placements(final int width, final boolean keepsOrigins) {
        this.width = width;
        stride = width + (keepsOrigins ? ORIGIN_INTS : 0);
    }

    int size() {
        return (end - start) / stride;
    }

    long head() {
        return head;
    }

    /** Returns the sequence number of the next placement to be added. */
    long tail() {
        return head + size();
    }

    /** Returns the chunk ids of {@code count} placements, starting at the sequence number {@code from}. */
    int[] copy(final long from, final int count) {
        final int at = start + (int) (from - head) * stride;
        final int[] ids = new int[count * width];
        for (int i = 0; i < count; i++) {
            System.arraycopy(chunks, at + i * stride, ids, i * width, width);
        }
        return ids;
    }

    /**
     * Removes the selected placements that are still queued, and passes the chunk ids of each to {@code removed}.
     *
     * @param offsets bit n selects the placement with the sequence number {@code from + n}.
     */
    void remove(final long from, final BitSet offsets, final Consumer<int[]> removed) {
        final long first = Math.max(from, head);
        int at = start + (int) (first - head) * stride;
        int kept = at;
        for (long offset = first - from; offset < offsets.length(); offset++, at += stride) {
            if (offsets.get((int) offset)) {
                removed.accept(Arrays.copyOfRange(chunks, at, at + width));
            } else {
                System.arraycopy(chunks, at, chunks, kept, stride);
                kept += stride;
            }
        }
        if (kept < at) {
            System.arraycopy(chunks, at, chunks, kept, end - at);
            end -= at - kept;
        }
    }

    boolean isEmpty() {
        return start == end;
    }

    void add(final int[] placement, final long position, final int indexInItem) {
        if (end + stride > chunks.length) {
            final int length = end - start;
            final int wanted = 2 * length + Stock.BATCH * stride;
            final int[] old = chunks;
            chunks = wanted > old.length ? new int[wanted] : old;
            System.arraycopy(old, start, chunks, 0, length);
            start = 0;
            end = length;
        }
        System.arraycopy(placement, 0, chunks, end, width);
        if (stride > width) {
            chunks[end + width] = (int) (position >>> Integer.SIZE);
            chunks[end + width + 1] = (int) position;
            chunks[end + width + 2] = indexInItem;
        }
        end += stride;
    }

    /** Returns the log position of the request that reserved the oldest placement. The origins must be kept. */
    long firstPosition() {
        return ((long) chunks[start + width] << Integer.SIZE) | Integer.toUnsignedLong(chunks[start + width + 1]);
    }

    int firstIndexInItem() {
        return chunks[start + width + 2];
    }

    /** Returns the oldest placement as the segments of an extent, without removing it. */
    List<Segment> first() {
        if (width == 3) {
            // The usual case. Unlike an array, separate arguments are not copied again.
            return List.of(
                    new Segment(chunks[start], false),
                    new Segment(chunks[start + 1], false),
                    new Segment(chunks[start + 2], false));
        }
        final Segment[] segments = new Segment[width];
        for (int i = 0; i < width; i++) {
            segments[i] = new Segment(chunks[start + i], false);
        }
        return List.of(segments);
    }

    void removeFirst() {
        head++;
        start += stride;
    }

    /** Removes the {@code count} oldest placements, and passes each to a consumer. */
    void removeFirst(final int count, final Consumer<int[]> removed) {
        for (int i = 0; i < count; i++, removeFirst()) {
            removed.accept(Arrays.copyOfRange(chunks, start, start + width));
        }
    }

    /** Returns whether the placement with the given sequence number uses a chunk that matches the predicate. */
    boolean uses(final long sequence, final IntPredicate isAffected) {
        final int at = start + (int) (sequence - head) * stride;
        for (int i = 0; i < width; i++) {
            if (isAffected.test(chunks[at + i])) {
                return true;
            }
        }
        return false;
    }
}
