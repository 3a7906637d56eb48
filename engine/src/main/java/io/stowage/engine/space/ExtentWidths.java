package io.stowage.engine.space;

import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LayoutTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.ReservationTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;

/**
 * Tracks the extent widths (segments per extent) in use in each pool and tier: from reservations until a report covers
 * them, and then from the reports. If an extent manager does not report widths, all widths ever granted to it count
 * until it has no data there.
 */
public final class ExtentWidths {
    /** The mask used for a report that does not list its extent widths (segments per extent). */
    static final long NOT_REPORTED = 0;

    /** The mask of all valid extent widths, with bit w set for extents of w segments. */
    static final long ALL = (2L << Limits.MAX_SEGMENTS_PER_EXTENT) - 2;

    private final ClusterTable cluster;
    private final ExtentManagerTable ems;
    private final PoolTable pools;
    private final ExtentWidthTable widths;
    private final LayoutTable layouts;
    private final boolean[] isHeld;

    public ExtentWidths(final Tables tables) {
        cluster = tables.cluster;
        ems = tables.ems;
        pools = tables.pools;
        widths = tables.extentWidths;
        layouts = tables.layouts;
        isHeld = new boolean[pools.capacity() * SpaceClass.TIERS];
    }

    /**
     * Records that an extent manager was granted extents of {@code width} segments in a pool's tier, which determines
     * the space kept for rebuilds. {@code slot} is the index of the grant's space version (report counter). Does
     * nothing if the width table has no row for it, which matters only when the pool is nearly full.
     */
    void granted(
            final int em, final int slot, final int pool, final int tier, final int width, final int dataSegments) {
        if (cluster.level() >= FeatureLevel.V0_8) {
            layouts.granted(pool, tier, width, dataSegments, (widths.inUse(pool, tier) & 1L << width) != 0);
        }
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

    /**
     * Makes a layout count as in use in a pool's tier for good, without a grant. No log entry does this, so it is only
     * for an engine that plans.
     */
    public void assume(final int pool, final int tier, final int width, final int dataSegments) {
        layouts.granted(pool, tier, width, dataSegments, false);
        if ((widths.inUse(pool, tier) & 1L << width) == 0) {
            final int found = widths.find(0, pool, tier);
            final int row = found == RowTable.NONE ? widths.create(0, pool, tier) : found;
            if (row != RowTable.NONE) {
                widths.granted(row, widths.newest(row) | 1L << width, widths.before(row), Long.MAX_VALUE);
            }
        }
    }

    /**
     * Flags a pool's tier as having segments in the report being applied, so that {@link #reported} keeps the extent
     * manager's widths (segments per extent) there.
     */
    void markHeld(final int pool, final int tier) {
        isHeld[pool * SpaceClass.TIERS + tier] = true;
    }

    /**
     * Updates an extent manager's widths (segments per extent) after its space report numbered {@code version} has been
     * applied. {@code reportedWidths} has bit w set for width w, or is {@link #NOT_REPORTED}. {@link #markHeld} must
     * have been called for each pool and tier where it has segments.
     */
    void reported(final int em, final long version, final long reportedWidths) {
        final long ungranted = cluster.level() >= FeatureLevel.V0_4 ? reportedWidths & ~knownAnywhere(em) : 0;
        for (int pool = 0; pool < pools.highWater() && cluster.level() >= FeatureLevel.V0_3; pool++) {
            for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
                final int at = pool * SpaceClass.TIERS + tier;
                settle(em, pool, tier, version, isHeld[at], reportedWidths, ungranted);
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
            final long reportedWidths,
            final long ungranted) {
        final int found = widths.find(em, pool, tier);
        final int row = found == RowTable.NONE && holds && reportedWidths != NOT_REPORTED
                ? widths.create(em, pool, tier)
                : found;
        if (row == RowTable.NONE) {
            return;
        }
        final long newest = widths.version(row) >= version ? widths.newest(row) : 0;
        final long before = widths.version(row) > version ? widths.before(row) : 0;
        final long known = known(row);
        // A report's widths cover all pools. Count only those known in this pool and tier, or all if none is.
        final long here = reportedWidths == NOT_REPORTED
                ? known
                : (known & reportedWidths) == 0 ? reportedWidths : known & reportedWidths;
        // A width that was never granted may belong to an extent here that has been narrowed.
        final long cutDown = ungranted & (Long.highestOneBit(known | 1) - 1);
        final long reported = holds ? here | cutDown : 0;
        if ((reported | newest | before) == 0) {
            widths.remove(row);
        } else {
            widths.reported(row, reported, newest, before);
        }
    }

    /** Deletes the recorded widths (segments per extent) of a removed extent manager. */
    void removeAll(final int em) {
        reported(em, Long.MAX_VALUE, NOT_REPORTED);
    }

    /**
     * Initializes the widths when the feature level rises to 3. Earlier levels stored only each pool's largest width,
     * so every extent manager with data there is assumed to have all widths up to that.
     */
    public void begin(final ChunkTable chunks, final SpaceRowTable rows, final ReservationTable reservations) {
        // Clear the flags left by reports at earlier feature levels.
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
