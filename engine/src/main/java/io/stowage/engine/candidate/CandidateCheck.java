package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.table.Invariant;

/** Verifies the incrementally maintained {@link CandidateViews} against the tables, position by position. */
final class CandidateCheck {
    private final ChunkTable chunks;
    private final TopologyOrder order;
    private final CandidateBlocks blocks;
    private final HeaviestChunks heaviest;
    private final ChunkEligibility eligibility;
    private final CandidateViews views;
    private final long[] sums = new long[CandidateView.COUNT];

    CandidateCheck(
            final ChunkTable chunks,
            final TopologyOrder order,
            final CandidateBlocks blocks,
            final HeaviestChunks heaviest,
            final ChunkEligibility eligibility,
            final CandidateViews views) {
        this.chunks = chunks;
        this.order = order;
        this.blocks = blocks;
        this.heaviest = heaviest;
        this.eligibility = eligibility;
        this.views = views;
    }

    void verify() {
        final int[] largest = new int[order.pools() * SpaceClass.TIERS];
        for (int position = 0; position < order.count(); position++) {
            final int chunk = order.chunk(position);
            Invariant.checkEquals(position, order.position(chunk), "position of a chunk", chunk);
            for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
                verifyLane(chunk, tier, position);
                final int at = chunks.pool(chunk) * SpaceClass.TIERS + tier;
                largest[at] = Math.max(largest[at], heaviest.at(position, tier));
            }
            for (int view = 0; view < CandidateView.COUNT; view++) {
                verifyView(view, chunk, position);
            }
        }
        for (int view = 0; view < CandidateView.COUNT; view++) {
            Invariant.checkEquals(sums[view], views.totalWeight(view), "weight of a view", view);
            for (int pool = 0; pool < order.pools(); pool++) {
                final int maxWeight = largest[pool * SpaceClass.TIERS + CandidateView.tier(view)];
                Invariant.checkEquals(maxWeight, views.maxWeight(view, pool), "largest weight of a pool", pool);
                Invariant.checkEquals(
                        maxWeight, heaviest.search(pool, CandidateView.tier(view)), "root of the weights", pool);
            }
        }
    }

    private void verifyLane(final int chunk, final int tier, final int position) {
        final int lane = blocks.lane(position, tier);
        final long slack = (long) blocks.slack(lane) << CandidateBlocks.MIB_SHIFT;
        Invariant.check(
                slack < 0 || slack <= eligibility.maxSlack(chunk, tier),
                "the slack of a candidate is never more than it has");
        Invariant.checkEquals(eligibility.filledOf(chunk, tier), blocks.filled(lane), "fill of a candidate", chunk);
        final int weight = eligibility.weightOf(chunk, tier);
        Invariant.checkEquals(weight, blocks.weight(lane), "weight of a candidate", chunk);
        Invariant.checkEquals(
                eligibility.takesSegments(chunk, tier) ? weight : 0,
                heaviest.at(position, tier),
                "weight among the heaviest",
                chunk);
    }

    private void verifyView(final int view, final int chunk, final int position) {
        final int tier = CandidateView.tier(view);
        final int limitSet = view >> 1;
        Invariant.checkEquals(sums[view], views.weightBefore(view, position), "weight before a position", view);
        final boolean isIn = ((eligibility.viewsOf(chunk, tier) >>> view) & 1) != 0;
        Invariant.check(isIn == views.contains(view, position), "view membership matches the tables");
        sums[view] += isIn ? eligibility.weightOf(chunk, tier) : 0;
        final boolean isTight = eligibility.takesSegments(chunk, tier)
                && ((eligibility.viewsOf(chunk, tier) >>> (2 * limitSet)) & 1) == 0;
        Invariant.checkEquals(
                isTight ? Math.max(0, eligibility.freeBytes(chunk, tier, limitSet)) : 0,
                views.nearlyFull().value(limitSet, position),
                "free space of a nearly full chunk",
                chunk);
    }
}
