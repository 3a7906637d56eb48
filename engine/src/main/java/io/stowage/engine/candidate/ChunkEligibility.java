package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;

/** Whether a chunk may take a segment, of which size, and what it is weighed and compared by, as the tables tell it. */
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

    /** Room that is ample: for a whole extent. */
    void extentBytes(final long bytes) {
        extentBytes = bytes;
    }

    /** Whether a chunk takes new segments at all. */
    boolean isEligible(final int chunk) {
        return ChunkFilter.byState(chunks, chunk) == ChunkFilter.NONE;
    }

    /** Bits of the views of a tier that a chunk belongs in. */
    int viewsOf(final int chunk, final int tier) {
        if (!takesSegments(chunk, tier)) {
            return 0;
        }
        final int high = limits.staysBelowHighWater(chunk, tier, extentBytes) ? 3 : 1;
        final int first = CandidateView.firstRoom(tier);
        int bits = 0;
        for (int room = first; room < first + CandidateView.rooms(tier); room++) {
            if (roomOf(chunk, tier, room) >= extentBytes) {
                bits |= high << (2 * room);
            }
        }
        return bits;
    }

    long roomOf(final int chunk, final int tier, final int room) {
        return limits.room(chunk, CandidateView.spaceClassOf(tier, room), CandidateView.protects(room));
    }

    boolean takesSegments(final int chunk, final int tier) {
        return isEligible(chunk) && chunks.offers(chunk, tier);
    }

    /** The largest segment that a chunk takes within a view; zero: none. */
    long roomIn(final int view, final int chunk) {
        final int tier = CandidateView.tier(view);
        if (!takesSegments(chunk, tier)) {
            return 0;
        }
        final long room = roomOf(chunk, tier, view >> 1);
        final long most = CandidateView.isBelowHighWater(view)
                ? limits.highWater(chunk, tier) - space.allocated(chunk, tier)
                : room;
        return Math.max(0, Math.min(room, most));
    }

    /** Its capacity, or as much of it as its health score says, MiB. */
    int weightOf(final int chunk, final int tier) {
        final long bytes = disks.weighed(chunk, space.capacity(chunk, tier));
        return CandidateBlocks.atMostInt(Math.max(1, bytes >> CandidateBlocks.MIB_SHIFT));
    }

    int filledOf(final int chunk, final int tier) {
        return CandidateBlocks.atMostInt(space.allocated(chunk, tier) >> CandidateBlocks.MIB_SHIFT);
    }

    /** The most that the slack of a chunk in every view may be, bytes. */
    long mostSlack(final int chunk, final int tier) {
        return limits.slack(chunk, tier) - extentBytes;
    }
}
