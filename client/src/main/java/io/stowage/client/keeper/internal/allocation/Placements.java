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
    private final int width;
    private int[] chunks = {};
    private int start;
    private int end;

    /** The sequence number of the oldest placement. Removing a placement from the middle renumbers the later ones. */
    private long head;

    Placements(final int width) {
        this.width = width;
    }

    int size() {
        return (end - start) / width;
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
        final int at = start + (int) (from - head) * width;
        return Arrays.copyOfRange(chunks, at, at + count * width);
    }

    /**
     * Removes the selected placements that are still queued, and passes the chunk ids of each to {@code removed}.
     *
     * @param offsets bit n selects the placement with the sequence number {@code from + n}.
     */
    void remove(final long from, final BitSet offsets, final Consumer<int[]> removed) {
        final long first = Math.max(from, head);
        int at = start + (int) (first - head) * width;
        int kept = at;
        for (long offset = first - from; offset < offsets.length(); offset++, at += width) {
            if (offsets.get((int) offset)) {
                removed.accept(Arrays.copyOfRange(chunks, at, at + width));
            } else {
                System.arraycopy(chunks, at, chunks, kept, width);
                kept += width;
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

    void add(final int[] placement) {
        if (end + width > chunks.length) {
            final int length = end - start;
            final int wanted = 2 * length + Stock.BATCH * width;
            final int[] old = chunks;
            chunks = wanted > old.length ? new int[wanted] : old;
            System.arraycopy(old, start, chunks, 0, length);
            start = 0;
            end = length;
        }
        System.arraycopy(placement, 0, chunks, end, width);
        end += width;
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
        start += width;
    }

    /** Removes the {@code count} oldest placements, and passes each to a consumer. */
    void removeFirst(final int count, final Consumer<int[]> removed) {
        for (int i = 0; i < count; i++, removeFirst()) {
            removed.accept(Arrays.copyOfRange(chunks, start, start + width));
        }
    }

    /** Removes the placements that use a chunk matching the predicate, and passes each to a consumer. */
    void removeIf(final IntPredicate isAffected, final Consumer<int[]> removed) {
        int kept = start;
        for (int at = start; at < end; at += width) {
            int i = 0;
            while (i < width && !isAffected.test(chunks[at + i])) {
                i++;
            }
            if (i < width) {
                removed.accept(Arrays.copyOfRange(chunks, at, at + width));
            } else {
                System.arraycopy(chunks, at, chunks, kept, width);
                kept += width;
            }
        }
        end = kept;
    }
}
