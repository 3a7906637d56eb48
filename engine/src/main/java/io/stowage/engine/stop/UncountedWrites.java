package io.stowage.engine.stop;

import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.LayoutTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;

/**
 * Judges whether a stop may block the writes of an extent manager that counts only unreadable extents and last copies.
 * It assumes the default write quorum: half of the replicas, rounded up.
 */
final class UncountedWrites {
    /** The widths of one and two segments, whose last copy is a quorum. */
    private static final long WRITABLE_ON_ONE = 0b110;

    /** With this many replicas or more, two copies are no quorum either, and no count shows those extents. */
    private static final int NEEDS_THREE = 5;

    private final ExtentWidthTable widths;
    private final LayoutTable layouts;

    UncountedWrites(final Tables tables) {
        widths = tables.extentWidths;
        layouts = tables.layouts;
    }

    /** Decides for an extent manager that would have {@code lastCopies} extents without redundancy. */
    boolean mayBeBlocked(final int em, final long lastCopies) {
        long inUse = 0;
        for (int row = 0; row < widths.highWater(); row++) {
            if (widths.isUsed(row) && widths.em(row) == em) {
                if (hasManyReplicas(row)) {
                    return true;
                }
                inUse |= widths.all(row);
            }
        }
        return lastCopies > 0 && (inUse == 0 || (inUse & ~WRITABLE_ON_ONE) != 0);
    }

    private boolean hasManyReplicas(final int row) {
        final int pool = widths.poolAndTier(row) / SpaceClass.TIERS;
        final int tier = widths.poolAndTier(row) % SpaceClass.TIERS;
        for (long left = widths.all(row) & (-1L << NEEDS_THREE); left != 0; left &= left - 1) {
            final int width = Long.numberOfTrailingZeros(left);
            if (layouts.tolerance(pool, tier, width) == width - 1) {
                return true;
            }
        }
        return false;
    }
}
