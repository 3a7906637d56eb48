package io.stowage.engine.placement;

import io.stowage.engine.Limits;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.PlacedSegments;
import io.stowage.engine.state.ClusterTable;

/**
 * The chunks of the next extent, chosen while nobody waits: those that a request like the last one gets if it is the next command of the
 * log. Any other command, and any other request, forgets them, and the generator stands where it stood: so what is granted never
 * depends on whether, or when, somebody had the time to choose ahead.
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

    /** A request was granted: the next one may be like it. */
    public void expect(final PlacementRequest granted) {
        if (granted.namesNothing() && !(isExpecting && expected.asksAs(granted))) {
            expected.reset(
                    granted.pool(),
                    granted.spaceClass(),
                    granted.segments(),
                    granted.segmentBytes(),
                    granted.protects(),
                    granted.strictSpread());
            isExpecting = true;
        }
    }

    /**
     * Chooses, once after each command. Does nothing where the candidates would have to be collected anew first, or where the choice goes by
     * more than their figures.
     *
     * @return whether an extent was chosen just now.
     */
    public boolean choose() {
        if (isTried || !isExpecting || index.isStale()) {
            return false;
        }
        isTried = true;
        final long drawn = cluster.drawn();
        try {
            isChosen = chooseExtent();
            drawnAfter = cluster.drawn();
        } finally {
            cluster.undraw(drawn);
        }
        return isChosen;
    }

    private boolean chooseExtent() {
        placement.begin(expected);
        placement.beginExtent();
        return placement.goesByCandidates() && placement.chooseExtent(chosen, 0);
    }

    /**
     * Takes the choice for the first extent of a command, if it was made for a request like this one. It is forgotten in any case.
     *
     * @param target gets the chunks, from the first segment on.
     * @return false where they have to be chosen now.
     */
    public boolean take(final PlacementRequest request, final PlacedSegments target) {
        final boolean isTaken = isChosen && request.namesNothing() && expected.asksAs(request);
        isChosen = false;
        if (isTaken) {
            for (int segment = 0; segment < request.segments(); segment++) {
                target.set(segment, chosen.chunk(segment), chosen.position(segment));
            }
            cluster.undraw(drawnAfter);
        }
        return isTaken;
    }

    /** The state is another one. */
    public void forget() {
        isChosen = false;
        isTried = false;
    }
}
