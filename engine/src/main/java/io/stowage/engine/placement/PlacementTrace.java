package io.stowage.engine.placement;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;

/**
 * Receives the steps of each placement decision while a journal is replayed to explain it. Rows refer to the engine's
 * tables at the time of the call. A serving engine uses {@link #NONE}, which costs nothing.
 */
public interface PlacementTrace {
    /** A trace that ignores all calls. */
    PlacementTrace NONE = new PlacementTrace() {
        @Override
        public void onExtent(final PlacementRequest request) {}

        @Override
        public void onStep(final int scope, final int group, final int level, final long weight) {}

        @Override
        public void onCandidate(final int position, final double load) {}

        @Override
        public void onChosen(final int chunk, final boolean preferred) {}

        @Override
        public void onItem(final ResultCode result, final Reason reason, final long expected, final long found) {}
    };

    /** The whole pool. */
    int SCOPE_POOL = 0;

    /** The zone that the request prefers. */
    int SCOPE_PREFERRED_ZONE = 1;

    /** All zones except the preferred one, which already has its share. */
    int SCOPE_OTHER_ZONES = 2;

    /** All zones except the preferred one, because the preferred chunk is in one of them. */
    int SCOPE_PREFERRED_CHUNK = 3;

    /**
     * One critical node (or chunk, if nodes may be shared), which has so much of the free space that every further
     * extent needs it.
     */
    int SCOPE_CRITICAL = 4;

    /** The destination of a move: the emptiest chunk that preserves the spread, or the preferred one. */
    int SCOPE_MOVE = 5;

    /** Chunks with space for a whole extent below the high-water mark. */
    int GROUP_BELOW_HIGH_WATER = 0;

    /** Chunks with space for a whole extent. */
    int GROUP_AMPLE = 1;

    /** Chunks without space for a whole extent. */
    int GROUP_TIGHT = 2;

    /** Called before an extent is placed. */
    void onExtent(PlacementRequest request);

    /**
     * Called for each set of chunks searched for the next segment, from most to least preferred.
     *
     * @param scope a {@code SCOPE_} constant.
     * @param group a {@code GROUP_} constant.
     * @param level the highest {@link io.stowage.engine.candidate.TopologyOrder} level at which the segment would have
     *     a domain to itself; below NODE if it would share its node.
     * @param weight the candidates' total sampling weight, 1 if a chunk is chosen without a random draw, or 0 if there
     *     is none.
     */
    void onStep(int scope, int group, int level, long weight);

    /**
     * Called when a candidate is drawn.
     *
     * @param position the chunk's topology position.
     */
    void onCandidate(int position, double load);

    /**
     * Called when a segment has been placed, or cannot be. {@code preferred} is true if it went to the chunk that the
     * request preferred.
     *
     * @param chunk the chosen row, or {@link io.stowage.engine.table.RowTable#NONE} if no chunk is left.
     */
    void onChosen(int chunk, boolean preferred);

    /**
     * Called when a request item has been granted or refused. All calls since the previous item belong to it.
     * {@code expected} and {@code found} are the figures that explain a refusal.
     */
    void onItem(ResultCode result, Reason reason, long expected, long found);
}
