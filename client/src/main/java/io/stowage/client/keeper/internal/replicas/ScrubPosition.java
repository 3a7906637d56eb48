package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import java.util.Iterator;
import java.util.function.LongFunction;
import org.agrona.collections.Hashing;
import org.jspecify.annotations.Nullable;

/** How far a pass of the {@link Scrub} has come on one disk. */
final class ScrubPosition {
    static final int PIECE_BYTES = 4 << 20;

    record Piece(Extent extent, long offset, int length) {}

    private final int chunk;
    private final int rotation;
    private final Iterator<long[]> pages;
    private long[] page = {};
    private int index;
    private long offset;
    private boolean hasAdvanced;

    /** The seed decides at which extent the pass begins. */
    ScrubPosition(final int chunk, final ExtentAccounting accounting, final long seed) {
        this.chunk = chunk;
        rotation = Hashing.hash(seed) >>> 2;
        pages = accounting.pagesFrom(chunk, seed);
    }

    /** Returns the piece to check; null if the current page has no more. */
    @Nullable
    Piece piece(final LongFunction<@Nullable Extent> table) {
        if (index == page.length && pages.hasNext()) {
            page = pages.next();
            index = 0;
        }
        for (; index < page.length; index++, offset = 0) {
            final Extent extent = table.apply(page[(index + rotation) % page.length]);
            if (extent != null && hasReplica(extent) && offset < extent.kind().segmentBytes()) {
                return new Piece(extent, offset, (int)
                        Math.min(PIECE_BYTES, extent.kind().segmentBytes() - offset));
            }
        }
        return null;
    }

    private boolean hasReplica(final Extent extent) {
        return extent.kind().dataShards() == 0 && extent.generation() != 0 && Extents.isCurrentOn(extent, chunk);
    }

    void advance(final Piece checked) {
        offset = checked.offset + checked.length;
        hasAdvanced = true;
    }

    boolean hasAdvanced() {
        return hasAdvanced;
    }

    boolean isAtEnd() {
        return index == page.length && !pages.hasNext();
    }
}
