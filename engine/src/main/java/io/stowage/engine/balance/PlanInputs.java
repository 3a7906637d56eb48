package io.stowage.engine.balance;

import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.Health;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.PlanTable.OfChunk;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import java.util.function.IntPredicate;

/**
 * Caches the planner's inputs for the chunks of a pool's tier, indexed by topology position. Sizes are in bytes.
 *
 * <p>Planning scans the chunks many times in topology order, which would cause cache misses in five tables per chunk.
 * The tables are therefore read once, in row order, into 64 bytes per chunk.
 */
final class PlanInputs {
    private static final int CAPACITY = 0;
    private static final int LOAD = 1;
    private static final int UNMEASURED = 2;
    private static final int REPORTED = 3;
    private static final int SPARSE_PPM = 4;
    private static final int UNDER_WAY = 5;
    private static final int LOCAL = 6;
    /** The role's ordinal, shifted left by one. The lowest bit is set if the chunk is eligible. */
    private static final int STATE = 7;

    private static final int FIELDS = 8;
    private static final BalanceRole[] ROLES = BalanceRole.values();

    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final ChunkSpaceTable space;
    private final DiskTable disks;
    private final PlanTable plan;
    private final ChunkLoads loads;
    private final SpaceRowTable spaceRows;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final long[] values;

    private int tier;
    private long thinUsed;
    private long thinNominal;
    private long thinSparsePpm;
    private long segments;
    private boolean hasCopies;
    private boolean hasUnconfirmedMoves;

    PlanInputs(final Tables tables, final CandidateIndex index) {
        chunks = tables.chunks;
        nodes = tables.nodes;
        space = tables.chunkSpace;
        disks = tables.disks;
        plan = tables.plan;
        loads = tables.loads;
        spaceRows = tables.spaceRows;
        this.index = index;
        order = index.order();
        values = new long[chunks.capacity() * FIELDS];
    }

    /**
     * Caches the capacity, load and state of one tier of the chunks in a range of topology positions. {@code leaves}
     * selects, by table row, the chunks to be drained.
     */
    void read(final int start, final int end, final int tierCode, final IntPredicate leaves) {
        tier = tierCode;
        thinUsed = thinNominal = segments = 0;
        hasCopies = hasUnconfirmedMoves = false;
        boolean needsThinWeight = false;
        for (int i = start; i < end; i++) {
            final int position = order.inRowOrder(i);
            read(position, leaves);
            needsThinWeight |= dependsOnThinWeight(position);
        }
        thinSparsePpm = ChunkLoads.sparsePpm(thinUsed, thinNominal);
        for (int i = start; needsThinWeight && i < end; i++) {
            final int position = order.inRowOrder(i);
            if (dependsOnThinWeight(position)) {
                values[position * FIELDS + LOAD] = weightedLoad(position);
            }
        }
    }

    private void read(final int position, final IntPredicate leaves) {
        final int chunk = order.chunk(position);
        final int at = position * FIELDS;
        final long sparsePpm = loads.sparsePpm(chunk, tier);
        final long leaving = plan.leaving(chunk, tier);
        final long local = spaceRows.localBytesOn(chunk, tier);
        values[at + CAPACITY] = space.capacity(chunk, tier);
        values[at + LOAD] = loads.of(chunk, tier, sparsePpm, 0);
        values[at + UNMEASURED] = loads.unmeasured(chunk, tier);
        values[at + REPORTED] = loads.reported(chunk, tier);
        values[at + SPARSE_PPM] = sparsePpm;
        values[at + UNDER_WAY] = leaving == 0 ? 0 : ChunkLoads.stored(leaving, sparsePpm);
        values[at + LOCAL] = local == 0 ? 0 : ChunkLoads.stored(local, sparsePpm);
        values[at + STATE] = (long) roleOf(chunk, leaves).ordinal() << 1 | (index.isEligible(chunk) ? 1 : 0);
        thinUsed += space.term(chunk, tier, Term.THIN_USED);
        thinNominal += space.term(chunk, tier, Term.THIN_NOMINAL);
        segments += chunks.segments(chunk, tier);
        hasCopies |= loads.arriving(chunk, tier) > 0;
        hasUnconfirmedMoves |= leaving != 0;
    }

    /** No move goes to an unlocated node, so a target could not be reached. A failing disk is still emptied. */
    private boolean awaitsLocation(final int chunk) {
        return nodes.isUnlocated(chunks.node(chunk)) && !disks.isDegraded(chunk);
    }

    private BalanceRole roleOf(final int chunk, final IntPredicate leaves) {
        if (chunks.health(chunk) == Health.LOST.value()) {
            return BalanceRole.LOST;
        }
        if (leaves.test(chunk)) {
            return BalanceRole.LEAVES;
        }
        if (plan.get(chunk, OfChunk.IS_LEFT_OUT) != 0 || space.capacity(chunk, tier) == 0 || awaitsLocation(chunk)) {
            return BalanceRole.LEFT_OUT;
        }
        return disks.isDegraded(chunk) ? BalanceRole.AILING : BalanceRole.SHARES;
    }

    /**
     * Returns whether the chunk's load estimate depends on the unwritten share of the pool's thin segments, which is
     * known only after all chunks are read.
     */
    private boolean dependsOnThinWeight(final int position) {
        return unmeasured(position) != 0 || role(position) == BalanceRole.LOST;
    }

    /**
     * Estimates the bytes that the chunk will store once running moves finish, assuming that unmeasured thin segments
     * are as full as the pool's average. For a lost chunk, it estimates the data last reported there, with all thin
     * segments at that average.
     */
    private long weightedLoad(final int position) {
        final int chunk = order.chunk(position);
        return role(position) == BalanceRole.LOST
                ? space.term(chunk, tier, Term.THICK)
                        + ChunkLoads.stored(space.term(chunk, tier, Term.THIN_NOMINAL), thinSparsePpm)
                : loads.of(chunk, tier, sparsePpm(position), thinSparsePpm);
    }

    long capacity(final int position) {
        return values[position * FIELDS + CAPACITY];
    }

    long load(final int position) {
        return values[position * FIELDS + LOAD];
    }

    /**
     * Returns the full size in bytes of the chunk's thin segments that are reserved, incoming, or too new to be
     * certainly included in its last usage measurement.
     */
    long unmeasured(final int position) {
        return values[position * FIELDS + UNMEASURED];
    }

    /**
     * Returns the size in bytes, as if fully written, of the segments that extent managers have reported on the chunk.
     * Excludes reservations and incoming copies.
     */
    long reported(final int position) {
        return values[position * FIELDS + REPORTED];
    }

    long sparsePpm(final int position) {
        return values[position * FIELDS + SPARSE_PPM];
    }

    /** Returns the estimated written bytes of moves off the chunk that are granted but not yet reported as finished. */
    long inFlightBytes(final int position) {
        return values[position * FIELDS + UNDER_WAY];
    }

    /** Returns the estimated written bytes of the chunk's replicas whose volumes are attached to its node. */
    long local(final int position) {
        return values[position * FIELDS + LOCAL];
    }

    /**
     * Returns how the chunk takes part in rebalancing. It is never {@link BalanceRole#BOUND}, which is assigned when
     * the targets are computed.
     */
    BalanceRole role(final int position) {
        return ROLES[(int) (values[position * FIELDS + STATE] >> 1)];
    }

    boolean isEligible(final int position) {
        return (values[position * FIELDS + STATE] & 1) != 0;
    }

    long thinSparsePpm() {
        return thinSparsePpm;
    }

    boolean hasThinData() {
        return thinUsed > 0;
    }

    /** Returns the number of segments reported in the pool's tier, including incoming copies. */
    long segments() {
        return segments;
    }

    /** Returns whether any chunk of the pool's tier has space reserved for an incoming rebuild or move. */
    boolean hasCopies() {
        return hasCopies;
    }

    boolean hasUnconfirmedMoves() {
        return hasUnconfirmedMoves;
    }
}
