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
 * Shares what should leave a chunk among the extent managers by what they hold there, without a table of all pairs: each one's rows are walked once a plan, some with each
 * heartbeat.
 *
 * <pre>
 *  share = floor(out x walked / holdings + offset) - given,   in whole segments
 * </pre>
 *
 * What rounding takes from one goes to the next, so the sum is right also where each of a thousand would get a tenth of a segment. The offset changes from plan to plan,
 * so that less than one segment is moved as often as it should be.
 */
public final class MoveShares {
    private static final int ROWS_PER_HEARTBEAT = 2_048;

    /** Half of the longest reply that the smallest term of a channel carries. */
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

    /** The plan that the moves of a reply belong to. */
    public long plan() {
        return steering.get(Field.PLAN);
    }

    /** Ends the reply to a heartbeat, from level 3 of the rules on. */
    public void answer(final int em, final boolean takesMoves, final EmHeartbeatReplyEncoder reply) {
        ems.mover(em, Mover.TAKES_MOVES, takesMoves ? 1 : 0);
        final EmHeartbeatReplyEncoder.MovesEncoder moves = reply.movesCount(MOVES_PER_HEARTBEAT);
        if (takesMoves && steering.is(Field.HAS_MOVES) && !steering.is(Field.CURSOR)) {
            walk(em, moves);
        }
        moves.resetCountToIndex();
    }

    private void walk(final int em, final EmHeartbeatReplyEncoder.MovesEncoder moves) {
        if (ems.mover(em, Mover.PLAN) == plan() && ems.mover(em, Mover.IS_WAITING) != 0) {
            // Most of a large plan cannot be moved within its period: telling it would be work for nothing.
            return;
        }
        ems.mover(em, Mover.IS_WAITING, 0);
        int row = (int) ems.mover(em, Mover.NEXT_ROW) - 1;
        // A walk that a plan has overtaken goes on, or its last rows would never have their turn.
        if (row == RowTable.NONE && ems.mover(em, Mover.PLAN) != plan()) {
            row = ems.firstSpaceRow(em);
        }
        ems.mover(em, Mover.PLAN, plan());
        for (int walked = 0, told = 0;
                row != RowTable.NONE && walked < ROWS_PER_HEARTBEAT && told < MOVES_PER_HEARTBEAT;
                walked++) {
            final int tier = SpaceClass.tier(rows.spaceClass(row));
            final long share = shareOf(row, rows.chunk(row), tier);
            if (share > 0) {
                moves.next()
                        .bytes(share)
                        .source(chunks.id(rows.chunk(row)))
                        .destination(0)
                        .tier(Tier.get((short) tier));
                told++;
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
        final long offset = Math.unsignedMultiplyHigh(ClusterTable.drawn(plan(), chunks.id(chunk)), segmentBytes);
        final long due = (long) (out * walked) + offset - plan.get(chunk, tier, OfTier.GIVEN);
        final long share = Math.clamp(due / segmentBytes, 0, rows.segments(row)) * segmentBytes;
        plan.add(chunk, tier, OfTier.GIVEN, share);
        return share;
    }
}
