package io.stowage.engine.balance;

import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.Feasibility;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.PoolTable.Feedback;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import java.util.function.IntPredicate;

/**
 * Unblocks a drain whose remaining segments have siblings on every chunk with free space, by moving other segments off
 * the full chunks (feature level 4 and later). Each such move goes to a chunk with more free space, so the process
 * terminates. The moves preserve spread until a whole plan passes without one.
 */
final class SpaceForDrains {
    /**
     * Minimum segments to free per chunk: one for the drain, and one so that the chunk can take a segment from another
     * full chunk.
     */
    private static final int MIN_SEGMENTS = 2;

    private final ClusterTable cluster;
    private final PoolTable pools;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final BalanceTargets targets;
    private final DrainBounds bounds;
    private final IntPredicate isRemoving;
    private long unplacedBytes;
    private long shareBytes;

    SpaceForDrains(final Tables tables, final CandidateIndex index, final BalanceTargets targets) {
        cluster = tables.cluster;
        pools = tables.pools;
        limits = tables.limits;
        this.index = index;
        this.targets = targets;
        bounds = new DrainBounds(tables, index, targets);
        isRemoving = tables.chunks::isRemoving;
    }

    /**
     * Decides whether full chunks should move data away to unblock a drain, and stores the decision. Returns true if a
     * draining segment has found no destination since the last call, some chunk is full, and the drain is neither
     * finished nor known to be infeasible.
     */
    boolean plan(final long nowMs) {
        final int pool = targets.pool();
        final int tier = targets.tier();
        unplacedBytes = pools.feedback(pool, tier, Feedback.UNPLACED_BYTES);
        int full = 0;
        long leftBytes = 0;
        for (int position = targets.start(); unplacedBytes > 0 && position < targets.end(); position++) {
            full += isFull(position) ? 1 : 0;
            leftBytes += isRemoving.test(targets.chunk(position)) ? targets.load(position) : 0;
        }
        final boolean frees = full > 0 && leftBytes > 0 && bounds.evaluate(isRemoving, nowMs) != Feasibility.NO;
        shareBytes = frees ? Math.max(MIN_SEGMENTS * unplacedBytes, leftBytes / full) : 0;
        final boolean madeNoProgress =
                pools.is(pool, tier, Feedback.IS_FREEING) && !pools.is(pool, tier, Feedback.HAS_FREED);
        pools.set(
                pool,
                tier,
                Feedback.MAY_LOWER_SPREAD,
                frees && (madeNoProgress || pools.is(pool, tier, Feedback.MAY_LOWER_SPREAD)));
        pools.set(pool, tier, Feedback.IS_FREEING, frees);
        pools.set(pool, tier, Feedback.HAS_FREED, false);
        pools.feedback(pool, tier, Feedback.UNPLACED_BYTES, 0);
        return frees;
    }

    /**
     * Returns the stored bytes that should move off the chunk to free space for a stuck drain, or 0 if the chunk is not
     * full or no drain needs space.
     */
    long bytesToMove(final int position) {
        return shareBytes > 0 && isFull(position) ? shareBytes : 0;
    }

    /**
     * Returns whether the chunk's state allows new segments, but its data leaves too little space for the largest
     * segment that a drain could not place, even after running moves. From feature level 5 on it needs space for two,
     * because space for one may be too little to take a segment from a full chunk.
     */
    private boolean isFull(final int position) {
        final int segments = cluster.level() >= FeatureLevel.V0_5 ? MIN_SEGMENTS : 1;
        final int chunk = targets.chunk(position);
        return index.isEligible(chunk)
                && targets.role(position) != BalanceRole.LEAVES
                && targets.load(position) > 0
                && limits.limit(chunk, targets.tier(), true) - targets.load(position) < segments * unplacedBytes;
    }
}
