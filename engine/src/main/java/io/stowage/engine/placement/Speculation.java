package io.stowage.engine.placement;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.PlacedSegments;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.Limits;

/**
 * Precomputes the next extent's placement while the engine is idle, assuming that the next command repeats the last
 * granted request. Any other command discards the result and finds the random generator unchanged. Grants therefore
 * never depend on whether or when this ran.
 */
public final class Speculation {
    private final ClusterTable cluster;
    private final CandidateIndex index;
    private final Placement placement;
    private final PlacementRequest expected = new PlacementRequest();
    private final PlacedSegments chosen = new PlacedSegments(Limits.MAX_SEGMENTS_PER_EXTENT);
    private boolean isExpecting;
    private boolean isTried;
    private boolean isChosen;
    private long drawnAfter;

    public Speculation(final ClusterTable cluster, final CandidateIndex index, final Placement placement) {
        this.cluster = cluster;
        this.index = index;
        this.placement = placement;
    }

    /**
     * Predicts that a granted request will be repeated, so that its placement is precomputed while the engine is idle.
     * A request that names specific chunks or a zone leaves the previous prediction in place.
     */
    public void expect(final PlacementRequest granted) {
        if (granted.isUnconstrained() && !(isExpecting && expected.isEquivalentTo(granted))) {
            expected.reset(
                    granted.pool(),
                    granted.spaceClass(),
                    granted.segments(),
                    granted.segmentBytes(),
                    granted.protects(),
                    granted.strictSpread());
            expected.dataShards(granted.dataSegments());
            isExpecting = true;
        }
    }

    /**
     * Precomputes the chunks for the predicted next request, at most once after each command. Does nothing if there is
     * no prediction, or the candidate index is stale or does not suffice for the choice.
     *
     * @return whether this call computed a placement.
     */
    public boolean choose() {
        if (isTried || !isExpecting || index.isStale()) {
            return false;
        }
        isTried = true;
        final long drawn = cluster.random();
        try {
            isChosen = chooseExtent();
            drawnAfter = cluster.random();
        } finally {
            cluster.restoreRandomState(drawn);
        }
        return isChosen;
    }

    private boolean chooseExtent() {
        placement.begin(expected);
        placement.beginExtent();
        return placement.usesIndexOnly() && placement.chooseExtent(chosen, 0);
    }

    /**
     * Uses the precomputed placement for a command's first extent if the request matches. It is discarded either way.
     *
     * @param target receives the chunks, from index 0.
     * @return false if the caller must choose the chunks.
     */
    public boolean take(final PlacementRequest request, final PlacedSegments target) {
        final boolean isTaken = isChosen && request.isUnconstrained() && expected.isEquivalentTo(request);
        isChosen = false;
        if (isTaken) {
            for (int segment = 0; segment < request.segments(); segment++) {
                target.set(segment, chosen.chunk(segment), chosen.position(segment));
            }
            cluster.restoreRandomState(drawnAfter);
        }
        return isTaken;
    }

    /** Discards the precomputed placement, because the state has changed. */
    public void discard() {
        isChosen = false;
        isTried = false;
    }
}
