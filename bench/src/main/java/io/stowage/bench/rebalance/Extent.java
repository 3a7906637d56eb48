package io.stowage.bench.rebalance;

import java.util.ArrayList;
import java.util.List;

/** A simulated extent with its owner and segments. */
final class Extent {
    final int owner;

    /** The bytes stored in each segment. */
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

        /**
         * The number of the latest balance plan in which the segment was picked for a move, or -1. It is tried only
         * once per plan.
         */
        long pickedInPlan = -1;

        /**
         * The version of the owner's latest space report when the segment's space was reserved. Only reports with
         * higher versions include the segment.
         */
        long version;

        Segment(final Extent extent, final BalancedChunk chunk) {
            this.extent = extent;
            this.chunk = chunk;
        }
    }
}
