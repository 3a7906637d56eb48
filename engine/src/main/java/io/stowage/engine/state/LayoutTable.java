package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores the <i>tolerance</i> of each extent width in use: how many of its segments such an extent can lose. Reports
 * give only widths, so this is recorded at grants. Rows match those of the pool table, and are created on first write.
 * A row has one byte for each tier and width, with the number of data segments, or 0 if it is not known.
 */
public final class LayoutTable extends RowTable {
    private static final int STRIDE = SpaceClass.TIERS * Limits.MAX_SEGMENTS_PER_EXTENT;

    /** Row length by feature level. The table was added at level 8. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, 0, 0, 0, 0, STRIDE};

    /** That of three replicas, and of the most common erasure codes. */
    private static final int ASSUMED_TOLERANCE = 2;

    /** Allocates the table for up to {@code capacity} pools. */
    public LayoutTable(final TableMemory memory, final int capacity) {
        super(memory, "layouts", ROW_LENGTHS, capacity);
    }

    /** Returns whether an extent of this width was granted in the pool's tier since feature level 8. */
    public boolean isKnown(final int pool, final int tier, final int width) {
        return dataSegments(pool, tier, width) != 0;
    }

    /** Returns the smallest tolerance among the extents of a width. Unless that {@link #isKnown}, it is an assumption. */
    public int tolerance(final int pool, final int tier, final int width) {
        return isKnown(pool, tier, width)
                ? width - dataSegments(pool, tier, width)
                : Math.min(ASSUMED_TOLERANCE, width - 1);
    }

    /**
     * Records a granted layout.
     *
     * @param data k of an erasure code, or 1 for replicas.
     * @param isWidthInUse whether earlier extents of this width may still exist. If not, their layout is forgotten.
     */
    public void granted(final int pool, final int tier, final int width, final int data, final boolean isWidthInUse) {
        final int known = dataSegments(pool, tier, width);
        if (data > known || (data < known && !isWidthInUse)) {
            while (pool >= highWater()) {
                allocateRow();
            }
            buffer.putByte(at(pool, tier, width), (byte) data);
        }
    }

    /** Clears the row of a removed pool. */
    public void clearRow(final int pool) {
        if (pool < highWater()) {
            buffer.setMemory(offset(pool), STRIDE, (byte) 0);
        }
    }

    /** Drops trailing rows of removed pools, so that at most {@code pools} remain. */
    public void trimTo(final int pools) {
        while (highWater() > pools) {
            dropLast();
        }
    }

    private int dataSegments(final int pool, final int tier, final int width) {
        return buffer.getByte(at(pool, tier, width));
    }

    private int at(final int pool, final int tier, final int width) {
        return offset(pool) + tier * Limits.MAX_SEGMENTS_PER_EXTENT + width - 1;
    }
}
