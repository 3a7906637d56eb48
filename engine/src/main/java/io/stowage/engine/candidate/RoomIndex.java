package io.stowage.engine.candidate;

import io.stowage.engine.table.TableMemory;

/**
 * The room of every chunk that takes segments, whatever its size, view by view: for a segment larger than an extent, and to
 * count what fits where a request is refused. A view is opened by a look at all chunks, followed until the end of the command and
 * then closed, so that a command looks at all chunks once for each view that it asks for, however many items it has, and
 * one that asks for none pays nothing.
 */
public final class RoomIndex {
    private final TopologyOrder order;
    private final ChunkEligibility eligibility;
    private final MaxTree rooms;
    private int open;
    private long changes;

    RoomIndex(
            final TableMemory memory, final TopologyOrder order, final ChunkEligibility eligibility, final int chunks) {
        this.order = order;
        this.eligibility = eligibility;
        rooms = new MaxTree(memory, CandidateView.COUNT, chunks);
    }

    /**
     * Opens a view, unless it is open.
     *
     * @param view of {@link CandidateView}.
     */
    public void open(final int view) {
        if ((open & 1 << view) == 0) {
            for (int position = 0; position < order.count(); position++) {
                rooms.collect(view, position, eligibility.roomIn(view, order.chunk(position)));
            }
            rooms.raise(view, order.count());
            open |= 1 << view;
            changes++;
        }
    }

    /** Closes all views: from now on nothing is followed. */
    public void close() {
        open = 0;
    }

    boolean isOpen() {
        return open != 0;
    }

    /** The space of a chunk changed. */
    void follow(final int chunk, final int tier, final int position) {
        for (int left = open & CandidateView.maskOf(tier); left != 0; left &= left - 1) {
            final int view = Integer.numberOfTrailingZeros(left);
            rooms.set(view, position, eligibility.roomIn(view, chunk));
        }
        changes++;
    }

    /** {@return how often any room has changed: a count is true while this stays the same} */
    public long changes() {
        return changes;
    }

    /** {@return the bytes that each chunk can take, for the views that are open} */
    public MaxTree rooms() {
        return rooms;
    }

    /**
     * How many chunks have room for a segment.
     *
     * @param bytes of the segment, at least 1.
     */
    public int count(final int view, final int from, final int to, final long bytes) {
        return rooms.countAtLeast(view, from, to, bytes);
    }
}
