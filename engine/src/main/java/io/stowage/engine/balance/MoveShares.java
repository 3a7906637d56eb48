package io.stowage.engine.balance;

import io.stowage.codecs.EmHeartbeatReplyEncoder;
import io.stowage.codecs.Tier;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Mover;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.PlanTable.OfTier;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.SteeringTable.Field;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Divides the bytes to move off a chunk among the extent managers, in proportion to their data on it. To avoid a table
 * of all pairs, each extent manager's space rows are scanned once per plan, some on each heartbeat.
 *
 * <pre>
 *  share = bytes to move * fraction of the chunk's data scanned so far + random offset - bytes already assigned
 * </pre>
 *
 * The share is rounded down to whole segments. Remainders carry over to the next extent manager, so the total is right
 * even if each of a thousand is due a tenth of a segment. The offset varies between plans, so a fraction of a segment
 * is moved with the right probability.
 */
public final class MoveShares {
    private static final int ROWS_PER_HEARTBEAT = 2_048;

    /** Keeps a reply within half the maximum message length of the smallest Aeron term buffer. */
    private static final int MOVES_PER_HEARTBEAT = 256;

    private final SteeringTable steering;
    private final PlanTable plan;
    private final ExtentManagerTable ems;
    private final SpaceRowTable rows;
    private final ChunkTable chunks;

    public MoveShares(final Tables tables) {
        steering = tables.steering;
        plan = tables.plan;
        ems = tables.ems;
        rows = tables.spaceRows;
        chunks = tables.chunks;
    }

    /**
     * Returns the sequence number of the latest fully computed rebalancing plan, to which the moves in a heartbeat
     * reply belong.
     */
    public long plan() {
        return steering.get(Field.PLAN);
    }

    /**
     * Appends the next part of the extent manager's share of planned moves to its heartbeat reply, or an empty list if
     * none is due. Also stores {@code takesMoves}, whether it accepts moves at all. Used from feature level 3 on.
     */
    public void appendMoves(final int em, final boolean takesMoves, final EmHeartbeatReplyEncoder reply) {
        ems.mover(em, Mover.TAKES_MOVES, takesMoves ? 1 : 0);
        final EmHeartbeatReplyEncoder.MovesEncoder moves = reply.movesCount(MOVES_PER_HEARTBEAT);
        if (takesMoves && steering.is(Field.HAS_MOVES) && !steering.is(Field.CURSOR)) {
            walk(em, moves);
        }
        moves.resetCountToIndex();
    }

    private void walk(final int em, final EmHeartbeatReplyEncoder.MovesEncoder moves) {
        if (ems.mover(em, Mover.PLAN) == plan() && ems.mover(em, Mover.IS_WAITING) != 0) {
            // It is already waiting for slots. Most of a large plan cannot be moved within one period, so sending more
            // is wasted work.
            return;
        }
        ems.mover(em, Mover.IS_WAITING, 0);
        int row = (int) ems.mover(em, Mover.NEXT_ROW) - 1;
        // An unfinished scan continues into the new plan, or its last rows would never be reached.
        if (row == RowTable.NONE && ems.mover(em, Mover.PLAN) != plan()) {
            row = ems.firstSpaceRow(em);
        }
        ems.mover(em, Mover.PLAN, plan());
        for (int walked = 0, sent = 0;
                row != RowTable.NONE && walked < ROWS_PER_HEARTBEAT && sent < MOVES_PER_HEARTBEAT;
                walked++) {
            final int tier = SpaceClass.tier(rows.spaceClass(row));
            final long share = shareOf(row, rows.chunk(row), tier);
            if (share > 0) {
                moves.next()
                        .bytes(share)
                        .source(chunks.id(rows.chunk(row)))
                        .destination(0)
                        .tier(Tier.get((short) tier));
                sent++;
            }
            row = rows.next(row);
        }
        ems.mover(em, Mover.NEXT_ROW, row + 1L);
    }

    private long shareOf(final int row, final int chunk, final int tier) {
        final long out = plan.get(chunk, tier, OfTier.OUT);
        if (out == 0 || rows.segments(row) == 0) {
            return 0;
        }
        plan.add(chunk, tier, OfTier.WALKED, rows.bytes(row));
        final double walked =
                Math.min(1, (double) plan.get(chunk, tier, OfTier.WALKED) / plan.get(chunk, tier, OfTier.HOLDINGS));
        final long segmentBytes = Math.max(1, rows.bytes(row) / rows.segments(row));
        final long offset = Math.unsignedMultiplyHigh(ClusterTable.random(plan(), chunks.id(chunk)), segmentBytes);
        final long due = (long) (out * walked) + offset - plan.get(chunk, tier, OfTier.GIVEN);
        final long share = Math.clamp(due / segmentBytes, 0, rows.segments(row)) * segmentBytes;
        plan.add(chunk, tier, OfTier.GIVEN, share);
        return share;
    }
}
