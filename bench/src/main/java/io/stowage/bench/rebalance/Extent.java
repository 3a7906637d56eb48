package io.stowage.bench.rebalance;

import java.util.ArrayList;
import java.util.List;

/** An extent as its extent manager knows it. */
final class Extent {
    final int owner;

    /** What each of its segments stores. */
    final long storedBytes;

    final List<Segment> segments = new ArrayList<>();
    int firstPairsInRack;
    int firstPairsOnNode;
    boolean isCopying;

    Extent(final int owner, final long storedBytes) {
        this.owner = owner;
        this.storedBytes = storedBytes;
    }

    /** A replica or shard. */
    static final class Segment {
        final Extent extent;
        BalancedChunk chunk;
        boolean hasMoved;

        /** The newest plan in which it was picked: none is tried twice in one. */
        long pickedInPlan = -1;

        /** The space version under which it came to its chunk: only a later report tells of it. */
        long version;

        Segment(final Extent extent, final BalancedChunk chunk) {
            this.extent = extent;
            this.chunk = chunk;
        }
    }
}
