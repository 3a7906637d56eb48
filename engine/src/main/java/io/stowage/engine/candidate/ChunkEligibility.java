package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;

/**
 * Computes from the tables whether a chunk can take a segment, its free space, and its weight and load for placement.
 */
final class ChunkEligibility {
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final DiskTable disks;
    private final SpaceLimits limits;
    private long extentBytes;

    ChunkEligibility(final Tables tables) {
        chunks = tables.chunks;
        space = tables.chunkSpace;
        disks = tables.disks;
        limits = tables.limits;
    }

    /** Sets the extent size, which is the free space that a chunk needs to be in a candidate set. */
    void extentBytes(final long bytes) {
        extentBytes = bytes;
    }

    /** Returns whether the chunk's state allows new segments. */
    boolean isEligible(final int chunk) {
        return ChunkFilter.byState(chunks, chunk) == ChunkFilter.NONE;
    }

    /**
     * Returns the bit mask of the tier's candidate sets (views) for which the chunk qualifies by state and free space.
     */
    int viewsOf(final int chunk, final int tier) {
        if (!takesSegments(chunk, tier)) {
            return 0;
        }
        final int high = limits.staysBelowHighWater(chunk, tier, extentBytes) ? 3 : 1;
        final int first = CandidateView.firstLimitSet(tier);
        int bits = 0;
        for (int room = first; room < first + CandidateView.limitSets(tier); room++) {
            if (freeBytes(chunk, tier, room) >= extentBytes) {
                bits |= high << (2 * room);
            }
        }
        return bits;
    }

    long freeBytes(final int chunk, final int tier, final int room) {
        return limits.freeBytes(chunk, CandidateView.spaceClassOf(tier, room), CandidateView.protects(room));
    }

    boolean takesSegments(final int chunk, final int tier) {
        return isEligible(chunk) && chunks.offers(chunk, tier);
    }

    /**
     * Returns the size of the largest segment that the chunk can take under the space limits of the candidate set
     * {@code view}, or 0 if none.
     */
    long freeBytesInView(final int view, final int chunk) {
        final int tier = CandidateView.tier(view);
        if (!takesSegments(chunk, tier)) {
            return 0;
        }
        final long room = freeBytes(chunk, tier, view >> 1);
        final long most = CandidateView.isBelowHighWater(view)
                ? limits.highWater(chunk, tier) - space.allocated(chunk, tier)
                : room;
        return Math.max(0, Math.min(room, most));
    }

    /** Returns the chunk's capacity scaled by its health score, in MiB and at least 1. */
    int weightOf(final int chunk, final int tier) {
        final long bytes = disks.weightedCapacity(chunk, space.capacity(chunk, tier));
        return CandidateBlocks.clampToInt(Math.max(1, bytes >> CandidateBlocks.MIB_SHIFT));
    }

    int filledOf(final int chunk, final int tier) {
        return CandidateBlocks.clampToInt(space.allocated(chunk, tier) >> CandidateBlocks.MIB_SHIFT);
    }

    /** Returns the bytes that a chunk in all candidate sets can take before it becomes too full for one. */
    long maxSlack(final int chunk, final int tier) {
        return limits.slack(chunk, tier) - extentBytes;
    }
}
