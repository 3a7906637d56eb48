package io.stowage.engine.stop;

import io.stowage.codecs.Health;
import io.stowage.codecs.StopBasis;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Mover;
import io.stowage.engine.state.ExtentManagerTable.Safety;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.ReservationTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;

/**
 * Infers from an extent manager's per-chunk space totals alone whether a set of nodes can be stopped safely. Its data
 * is safe if each extent has at most one segment in the set, has redundancy, and is not degraded.
 */
final class StopInference {
    private final Tables tables;
    private final ExtentManagerTable ems;
    private final ChunkTable chunks;

    // Both arrays are indexed by pool row and tier.
    /** One chunk on the nodes to be stopped on which the extent manager has data, or {@code NONE}. */
    private final int[] stoppingChunk;

    private final boolean[] hasUnavailable;

    private boolean holdsAny;
    private boolean mayHaveSeveral;

    StopInference(final Tables tables) {
        this.tables = tables;
        ems = tables.ems;
        chunks = tables.chunks;
        stoppingChunk = new int[tables.pools.capacity() * SpaceClass.TIERS];
        hasUnavailable = new boolean[stoppingChunk.length];
    }

    /**
     * Returns whether the extent manager has segments or reservations on the nodes that {@code check} would stop,
     * ignoring LOST chunks. Also gathers the facts for {@link #conclude}.
     */
    boolean scan(final int em, final int check) {
        Arrays.fill(stoppingChunk, RowTable.NONE);
        Arrays.fill(hasUnavailable, false);
        holdsAny = false;
        mayHaveSeveral = false;
        // If it sends spread reports, its own answer decides, so one match is enough.
        final boolean endsAtFirst = ems.is(em, Safety.REPORTS_SPREAD);
        final SpaceRowTable rows = tables.spaceRows;
        for (int row = ems.firstSpaceRow(em);
                row != RowTable.NONE && !(endsAtFirst && holdsAny);
                row = rows.next(row)) {
            visit(em, check, rows.chunk(row), rows.spaceClass(row));
        }
        final ReservationTable reserved = tables.reservations;
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            for (int row = ems.firstReservation(em, slot);
                    row != RowTable.NONE && !(endsAtFirst && holdsAny);
                    row = reserved.next(row)) {
                visit(em, check, reserved.chunk(row), reserved.spaceClass(row));
            }
        }
        return holdsAny;
    }

    private void visit(final int em, final int check, final int chunk, final int spaceClass) {
        final int poolTier = chunks.pool(chunk) * SpaceClass.TIERS + SpaceClass.tier(spaceClass);
        final int health = chunks.health(chunk);
        if (!tables.stopNodes.isIn(chunks.node(chunk), check) || health == Health.LOST.value()) {
            hasUnavailable[poolTier] |= health != Health.HEALTHY.value() || chunks.isolation(chunk) != 0;
            return;
        }
        final int other = stoppingChunk[poolTier];
        final boolean mayShareNode = tables.config.value(Setting.MIN_SPREAD) == 0 || ems.is(em, Safety.MAY_SHARE_NODES);
        mayHaveSeveral |=
                other != RowTable.NONE && other != chunk && (mayShareNode || chunks.node(other) != chunks.node(chunk));
        stoppingChunk[poolTier] = chunk;
        holdsAny = true;
    }

    /**
     * Returns whether the data of the extent manager last passed to {@link #scan} can be inferred to survive the stop
     * ({@code INFERRED}), or else why not.
     */
    StopBasis conclude(final int em) {
        if (mayHaveSeveral) {
            return StopBasis.SEVERAL_SEGMENTS;
        }
        for (int poolTier = 0; poolTier < stoppingChunk.length; poolTier++) {
            if (stoppingChunk[poolTier] != RowTable.NONE && hasUnavailable[poolTier]) {
                return StopBasis.OTHERS_UNAVAILABLE;
            } else if (stoppingChunk[poolTier] != RowTable.NONE && mayHaveSingleSegments(em, poolTier)) {
                return StopBasis.SINGLE_SEGMENTS;
            }
        }
        if (ems.is(em, Safety.IS_DEGRADED)) {
            return StopBasis.DEGRADED;
        } else if (ems.mover(em, Mover.TAKES_MOVES) == 0) {
            // Accepting moves is the only sign of an SDK whose heartbeats report stale segments.
            return StopBasis.TOO_OLD;
        }
        return ems.is(em, Safety.HAS_HEARTBEAT) ? StopBasis.INFERRED : StopBasis.AWAITED;
    }

    private boolean mayHaveSingleSegments(final int em, final int poolTier) {
        final ExtentWidthTable widths = tables.extentWidths;
        final int row = widths.find(em, poolTier / SpaceClass.TIERS, poolTier % SpaceClass.TIERS);
        return row == RowTable.NONE || widths.narrowest(row) < 2;
    }
}
