package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.CopyDirection;
import io.stowage.engine.state.CopyLimit;
import io.stowage.engine.state.NodeCopyLimits;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.Invariant;

/**
 * Indexes each chunk's free slots (how many more segment copies it may run at once) in topology order. When nearly all
 * slots are taken, random draws miss, and placement looks up the chunk with the most free slots instead. Ineligible
 * chunks have 0 in the index, as have those whose node is at a limit on incoming copies.
 */
public final class FreeSlots {
    private static final int PLANE = 0;

    private final ChunkTable chunks;
    private final ConfigTable config;
    private final NodeCopyLimits nodeLimits;
    private final ChunkEligibility eligibility;
    private final MaxTree free;

    FreeSlots(final Tables tables, final ChunkEligibility eligibility) {
        chunks = tables.chunks;
        config = tables.config;
        nodeLimits = tables.copyLimits;
        this.eligibility = eligibility;
        free = new MaxTree(tables.memory, 1, chunks.capacity());
    }

    /**
     * Returns how many more segment copies the chunk may run at once, whether or not it is eligible. Never negative.
     */
    public int of(final int chunk) {
        return Math.max(
                0, (int) config.value(Setting.REPOSITION_LIMIT_PER_CHUNK, chunks.pool(chunk)) - chunks.slots(chunk));
    }

    /**
     * Returns how many more moves the chunk may run at once. Rebuilds also count against the move limit, so moves avoid
     * chunks that are busy rebuilding.
     */
    public int forMoves(final int chunk) {
        return Math.max(0, moveLimit(config, chunks.pool(chunk)) - chunks.slots(chunk));
    }

    /** Returns whether the chunk has a slot for another incoming move, and its node is at no limit. */
    boolean takesMove(final int chunk) {
        return forMoves(chunk) > 0 && isNodeOpen(chunk);
    }

    /** Returns whether the limits of the chunk's node admit an incoming copy of this urgency. */
    public boolean nodeAdmits(final int chunk, final int urgency) {
        return nodeLimits.refusing(chunks.node(chunk), CopyDirection.IN, urgency) == CopyLimit.NONE;
    }

    private boolean isNodeOpen(final int chunk) {
        return nodeLimits.reached(chunks.node(chunk), CopyDirection.IN) == CopyLimit.NONE;
    }

    /** Returns the maximum number of concurrent segment moves on one chunk of a pool. */
    public static int moveLimit(final ConfigTable config, final int pool) {
        return (int) Math.min(
                config.value(Setting.MOVE_SLOTS_PER_CHUNK, pool),
                config.value(Setting.REPOSITION_LIMIT_PER_CHUNK, pool));
    }

    /**
     * {@return how many more concurrent copies each chunk may run, by topology position; 0 for chunks that may not
     * receive segments}
     */
    public MaxTree tree() {
        return free;
    }

    void collect(final int chunk, final int position) {
        free.collect(PLANE, position, indexedSlots(chunk));
    }

    void finishBuild(final int positions) {
        free.buildMaxima(PLANE, positions);
    }

    void update(final int chunk, final int position) {
        free.set(PLANE, position, indexedSlots(chunk));
    }

    private int indexedSlots(final int chunk) {
        return eligibility.isEligible(chunk) && isNodeOpen(chunk) ? of(chunk) : 0;
    }

    void verify(final TopologyOrder order) {
        for (int position = 0; position < order.count(); position++) {
            final int chunk = order.chunk(position);
            Invariant.checkEquals(indexedSlots(chunk), free.value(PLANE, position), "free slots of a chunk", chunk);
        }
    }
}
