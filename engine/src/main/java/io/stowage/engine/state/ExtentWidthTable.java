package io.stowage.engine.state;

import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import java.util.Arrays;

/**
 * Stores the widths of each extent manager's extents, per pool and tier. Widths are bit masks, with bit w set for
 * extents of w segments. Row layout, by byte offset:
 *
 * <pre>
 *   0  extent manager row
 *   4  pool row * number of tiers + tier
 *   8  widths in the last space report
 *  16  widths granted since, under the newest space version (the extent manager's report counter)
 *  24  widths granted since, under older versions
 *  32  that newest space version
 * </pre>
 */
public final class ExtentWidthTable extends RowTable {
    private static final int EM = 0;
    private static final int POOL_AND_TIER = EM + Integer.BYTES;
    private static final int REPORTED = POOL_AND_TIER + Integer.BYTES;
    private static final int NEWEST = REPORTED + Long.BYTES;
    private static final int BEFORE = NEWEST + Long.BYTES;
    private static final int VERSION = BEFORE + Long.BYTES;
    private static final int STRIDE = VERSION + Long.BYTES;

    /** Row length by feature level. The table was added at level 3. */
    private static final int[] ROW_LENGTHS = {0, 0, STRIDE};

    private final LongIndex byKey;
    private final long[] inUse;

    /** Allocates the table for up to {@code capacity} rows and {@code pools} pools. */
    public ExtentWidthTable(final TableMemory memory, final int capacity, final int pools) {
        super(memory, "extentWidths", ROW_LENGTHS, capacity);
        byKey = new LongIndex(memory, capacity);
        inUse = new long[pools * SpaceClass.TIERS];
    }

    /** Returns the most segments that any extent in a pool's tier has, or 0 if unknown. */
    public int widest(final int pool, final int tier) {
        return Long.SIZE - 1 - Long.numberOfLeadingZeros(inUse(pool, tier) | 1L);
    }

    /** Returns the largest width (segments per extent) in use that is at most {@code nodes}, or 0 if there is none. */
    public int widestWithin(final int pool, final int tier, final int nodes) {
        final long fitting = inUse(pool, tier) & (-1L >>> Math.max(0, Long.SIZE - 1 - nodes));
        return Long.SIZE - 1 - Long.numberOfLeadingZeros(fitting | 1L);
    }

    /**
     * Returns a mask with bit w set if extents of w segments are currently reported or newly granted in the pool's
     * tier, for any extent manager.
     */
    public long inUse(final int pool, final int tier) {
        return inUse[pool * SpaceClass.TIERS + tier];
    }

    public int find(final int em, final int pool, final int tier) {
        return byKey.find(key(em, pool * SpaceClass.TIERS + tier));
    }

    /** {@return a new empty row for an extent manager, pool and tier, or {@link #NONE} if the table is full} */
    public int create(final int em, final int pool, final int tier) {
        final int row = allocateRow();
        if (row != NONE) {
            buffer.putInt(offset(row) + EM, em);
            buffer.putInt(offset(row) + POOL_AND_TIER, pool * SpaceClass.TIERS + tier);
            byKey.add(key(em, poolAndTier(row)), row);
        }
        return row;
    }

    public void remove(final int row) {
        final int poolAndTier = poolAndTier(row);
        byKey.remove(key(em(row), poolAndTier), row);
        freeRow(row);
        sum(poolAndTier);
    }

    /** Returns whether the row is in use: it records at least one extent width (number of segments). */
    public boolean isUsed(final int row) {
        return all(row) != 0;
    }

    public int em(final int row) {
        return buffer.getInt(offset(row) + EM);
    }

    /** Returns the pool's row times {@link SpaceClass#TIERS}, plus the tier. */
    public int poolAndTier(final int row) {
        return buffer.getInt(offset(row) + POOL_AND_TIER);
    }

    /** Returns a mask with bit w set if extents of w segments existed at the last space report. */
    public long reported(final int row) {
        return buffer.getLong(offset(row) + REPORTED);
    }

    /**
     * Returns a mask with bit w set for granted extents of w segments that no space report covers yet. Includes only
     * grants under {@link #version}, the highest report counter among the row's grants.
     */
    public long newest(final int row) {
        return buffer.getLong(offset(row) + NEWEST);
    }

    /**
     * Returns a mask with bit w set for granted extents of w segments that no space report covers yet. Includes only
     * grants under a report counter lower than {@link #version}, the highest among the row's grants.
     */
    public long before(final int row) {
        return buffer.getLong(offset(row) + BEFORE);
    }

    /**
     * Returns the highest space version (report counter) under which the row's extent manager was granted an extent in
     * the row's pool and tier, or 0 if none is recorded.
     */
    public long version(final int row) {
        return buffer.getLong(offset(row) + VERSION);
    }

    /** Returns the fewest segments per extent recorded in the row, whether reported or granted. */
    public int narrowest(final int row) {
        return Long.numberOfTrailingZeros(all(row));
    }

    /** Returns a mask with bit w set if the row has extents of w segments, whether reported or granted. */
    public long all(final int row) {
        return reported(row) | newest(row) | before(row);
    }

    public void reported(final int row, final long widths, final long newest, final long before) {
        buffer.putLong(offset(row) + REPORTED, widths);
        granted(row, newest, before, version(row));
        sum(poolAndTier(row));
    }

    public void granted(final int row, final long newest, final long before, final long version) {
        buffer.putLong(offset(row) + NEWEST, newest);
        buffer.putLong(offset(row) + BEFORE, before);
        buffer.putLong(offset(row) + VERSION, version);
        inUse[poolAndTier(row)] |= newest | before;
    }

    private void sum(final int poolAndTier) {
        inUse[poolAndTier] = 0;
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row) && poolAndTier(row) == poolAndTier) {
                inUse[poolAndTier] |= all(row);
            }
        }
    }

    /**
     * Rebuilds the lookup index and, for each pool and tier, the mask of extent widths (segments per extent) in use.
     */
    public void rebuildIndex() {
        byKey.clear();
        Arrays.fill(inUse, 0);
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row)) {
                byKey.add(key(em(row), poolAndTier(row)), row);
                inUse[poolAndTier(row)] |= all(row);
            }
        }
    }

    private static long key(final int em, final int poolAndTier) {
        return (long) em << Integer.SIZE | poolAndTier;
    }
}
