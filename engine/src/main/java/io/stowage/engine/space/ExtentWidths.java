package io.stowage.engine.space;

import io.stowage.engine.Limits;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.ReservationTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;

/**
 * Knows how many segments the extents of each pool have: by what was granted, until a report covers it, and then by what extent managers say in their reports. One that does
 * not say it has what it was ever granted there, until it holds nothing there any more.
 */
public final class ExtentWidths {
    /** What a report has that does not tell widths. */
    static final long NOT_TOLD = 0;

    /** Every width that an extent can have. */
    static final long ALL = (2L << Limits.MAX_SEGMENTS_PER_EXTENT) - 2;

    private final ClusterTable cluster;
    private final ExtentManagerTable ems;
    private final PoolTable pools;
    private final ExtentWidthTable widths;
    private final boolean[] isHeld;

    public ExtentWidths(final Tables tables) {
        cluster = tables.cluster;
        ems = tables.ems;
        pools = tables.pools;
        widths = tables.extentWidths;
        isHeld = new boolean[pools.capacity() * SpaceClass.TIERS];
    }

    /** Extents were granted. Without a row left for them they do not count, which refuses nothing that would be granted else but for the last space. */
    void granted(final int em, final int slot, final int pool, final int tier, final int width) {
        final int found = widths.find(em, pool, tier);
        final int row = found == RowTable.NONE ? widths.create(em, pool, tier) : found;
        if (row == RowTable.NONE) {
            return;
        }
        final long bit = 1L << width;
        final long version = ems.version(em, slot);
        final long newestVersion = widths.version(row);
        final long newest = widths.newest(row);
        final long before = widths.before(row);
        if (version > newestVersion) {
            widths.granted(row, bit, before | newest, version);
        } else if (version == newestVersion && (newest & bit) == 0) {
            widths.granted(row, newest | bit, before, version);
        } else if (version < newestVersion && (before & bit) == 0) {
            widths.granted(row, newest, before | bit, newestVersion);
        }
    }

    /** A report that takes effect has segments in a tier of a pool. */
    void held(final int pool, final int tier) {
        isHeld[pool * SpaceClass.TIERS + tier] = true;
    }

    /** A report took effect; all that it {@link #held} was told. */
    void reported(final int em, final long version, final long told) {
        final long ungranted = cluster.level() >= RulesLevel.V0_4 ? told & ~knownAnywhere(em) : 0;
        for (int pool = 0; pool < pools.highWater() && cluster.level() >= RulesLevel.V0_3; pool++) {
            for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
                final int at = pool * SpaceClass.TIERS + tier;
                settle(em, pool, tier, version, isHeld[at], told, ungranted);
                isHeld[at] = false;
            }
        }
    }

    private long knownAnywhere(final int em) {
        long known = 0;
        for (int at = 0; at < pools.highWater() * SpaceClass.TIERS; at++) {
            final int row = widths.find(em, at / SpaceClass.TIERS, at % SpaceClass.TIERS);
            known |= row == RowTable.NONE ? 0 : known(row);
        }
        return known;
    }

    private long known(final int row) {
        return widths.reported(row) | widths.newest(row) | widths.before(row);
    }

    private void settle(
            final int em,
            final int pool,
            final int tier,
            final long version,
            final boolean holds,
            final long told,
            final long ungranted) {
        final int found = widths.find(em, pool, tier);
        final int row = found == RowTable.NONE && holds && told != NOT_TOLD ? widths.create(em, pool, tier) : found;
        if (row == RowTable.NONE) {
            return;
        }
        final long newest = widths.version(row) >= version ? widths.newest(row) : 0;
        final long before = widths.version(row) > version ? widths.before(row) : 0;
        final long known = known(row);
        // What it has elsewhere it need not have here: of what it tells, only that counts which it was granted here, if
        // we know of any.
        final long here = told == NOT_TOLD ? known : (known & told) == 0 ? told : known & told;
        // A width that was granted nowhere may be that of an extent which was cut down here.
        final long cutDown = ungranted & (Long.highestOneBit(known | 1) - 1);
        final long reported = holds ? here | cutDown : 0;
        if ((reported | newest | before) == 0) {
            widths.remove(row);
        } else {
            widths.reported(row, reported, newest, before);
        }
    }

    /** An extent manager is removed, with all that it has. */
    void forget(final int em) {
        reported(em, Long.MAX_VALUE, NOT_TOLD);
    }

    /**
     * The rules of level 3 begin. Those before knew the widest extent of a pool, and not whose it was: whoever has anything there may have any narrower one too, down to a single segment.
     */
    public void begin(final ChunkTable chunks, final SpaceRowTable rows, final ReservationTable reservations) {
        // Reports that the rules of before put in force have left their marks.
        Arrays.fill(isHeld, false);
        for (int em = 0; em < ems.highWater(); em++) {
            for (int row = ems.isUsed(em) ? ems.firstSpaceRow(em) : RowTable.NONE;
                    row != RowTable.NONE;
                    row = rows.next(row)) {
                begin(em, chunks.pool(rows.chunk(row)), SpaceClass.tier(rows.spaceClass(row)));
            }
            for (int slot = 0; ems.isUsed(em) && slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
                for (int row = ems.firstReservation(em, slot); row != RowTable.NONE; row = reservations.next(row)) {
                    begin(em, chunks.pool(reservations.chunk(row)), SpaceClass.tier(reservations.spaceClass(row)));
                }
            }
        }
    }

    private void begin(final int em, final int pool, final int tier) {
        final int widest = pools.width(pool, tier);
        if (widest > 0 && widths.find(em, pool, tier) == RowTable.NONE) {
            final int row = widths.create(em, pool, tier);
            if (row != RowTable.NONE) {
                widths.reported(row, (2L << widest) - 2, 0, 0);
            }
        }
    }
}
