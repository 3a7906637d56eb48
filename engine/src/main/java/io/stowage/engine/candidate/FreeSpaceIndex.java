package io.stowage.engine.candidate;

import io.stowage.engine.table.TableMemory;

/**
 * Indexes the exact free space of every eligible chunk, for each view (a set of candidate chunks with its space
 * limits). It serves segments larger than an extent, and counts the chunks with space when a request is refused.
 *
 * <p>Opening a view scans all chunks. The view is then kept up to date until the command ends. A command thus pays one
 * scan per view that it uses, however many items it has, and nothing if it uses none.
 */
public final class FreeSpaceIndex {
    private final TopologyOrder order;
    private final ChunkEligibility eligibility;
    private final MaxTree tree;
    private int open;
    private long changes;

    FreeSpaceIndex(
            final TableMemory memory, final TopologyOrder order, final ChunkEligibility eligibility, final int chunks) {
        this.order = order;
        this.eligibility = eligibility;
        tree = new MaxTree(memory, CandidateView.COUNT, chunks);
    }

    /**
     * Indexes every chunk's free bytes under the space limits of a {@link CandidateView}, unless that is already done.
     */
    public void open(final int view) {
        if ((open & 1 << view) == 0) {
            for (int position = 0; position < order.count(); position++) {
                tree.collect(view, position, eligibility.freeBytesInView(view, order.chunk(position)));
            }
            tree.buildMaxima(view, order.count());
            open |= 1 << view;
            changes++;
        }
    }

    /** Stops updating the index. It must be opened again before it is read. */
    public void close() {
        open = 0;
    }

    boolean isOpen() {
        return open != 0;
    }

    /**
     * Refreshes a chunk's free bytes for each of the tier's candidate sets that is currently indexed, after its space
     * has changed.
     */
    void update(final int chunk, final int tier, final int position) {
        for (int left = open & CandidateView.maskOf(tier); left != 0; left &= left - 1) {
            final int view = Integer.numberOfTrailingZeros(left);
            tree.set(view, position, eligibility.freeBytesInView(view, chunk));
        }
        changes++;
    }

    /** {@return a modification count; a result of {@link #count} stays valid while it is unchanged} */
    public long changes() {
        return changes;
    }

    /** {@return the bytes that each chunk can take; valid only for the candidate sets passed to {@link #open}} */
    public MaxTree tree() {
        return tree;
    }

    /**
     * Returns how many chunks in a position range can take a segment under the space limits of the candidate set
     * {@code view}, which must have been passed to {@link #open}.
     *
     * @param bytes the segment's size, at least 1.
     */
    public int count(final int view, final int from, final int to, final long bytes) {
        return tree.countAtLeast(view, from, to, bytes);
    }
}
