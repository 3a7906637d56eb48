package io.stowage.planner;

import io.stowage.client.blocking.internal.Survival;
import io.stowage.planner.inventory.PoolRedundancy;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.server.health.DomainLevel;
import io.stowage.server.health.PoolSafety;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The extents that a risk estimate assumes in one tier of a pool. In a mixed pool, all count as having the weakest
 * stated redundancy, or else the greatest width and the lowest tolerance. That overestimates the risk.
 *
 * @param width the segments of an extent.
 * @param tolerated how many of them may be lost.
 * @param netBytes the user data of all extents.
 */
record StoredExtents(long count, int width, int tolerated, long netBytes, Source source) {
    /** Where the number of tolerated failures comes from. */
    enum Source {
        /** The inventory, its default, or {@code --redundancy}. */
        REDUNDANCY,
        /** The extent managers' spread reports. */
        REPORTS,
        /** Nothing is known, so the lowest tolerance of any redundancy of that width applies. */
        MINIMUM
    }

    /** Returns null if the pool has no data, or its width is unknown. */
    static @Nullable StoredExtents of(final PoolFigures pool, final @Nullable PoolRedundancy schemes) {
        final Redundancy declared = schemes == null ? null : schemes.planned();
        final DataLayout layout = pool.layout();
        final long widths = layout.widths() == 0 && declared != null ? 1L << declared.segments() : layout.widths();
        if (widths == 0 || layout.bytes() == 0) {
            return null;
        }
        final int width = Long.SIZE - 1 - Long.numberOfLeadingZeros(widths);
        if (schemes != null && widths == 1L << schemes.planned().segments()) {
            return of(layout, schemes.weakest().segments(), schemes.weakest().tolerated(), Source.REDUNDANCY);
        }
        final PoolSafety safety = pool.reported();
        // In a pool of mixed widths, the reports do not show which kind of extent is degraded.
        final OptionalInt reported = safety == null
                ? OptionalInt.empty()
                : Long.bitCount(widths) == 1 ? toleratedOnceRepaired(safety) : safety.survives(DomainLevel.CHUNK);
        final int most = Long.numberOfTrailingZeros(widths) - 1;
        return of(
                layout,
                width,
                Math.min(most, reported.orElse(1)),
                reported.isPresent() ? Source.REPORTS : Source.MINIMUM);
    }

    /**
     * Returns how many lost segments every extent tolerates once it is repaired; empty without reports. The reports count
     * what extents survive today. The weakest are taken to be the degraded ones, which a repair improves by at least one.
     */
    private static OptionalInt toleratedOnceRepaired(final PoolSafety safety) {
        if (safety.survives(DomainLevel.CHUNK).isEmpty()) {
            return OptionalInt.empty();
        }
        final Survival today = safety.row().chunks();
        final long[] extentsByTolerance = {today.none(), today.one(), today.two(), today.more()};
        long weakest = 0;
        int tolerated = 0;
        while (weakest < today.extents()) {
            weakest += extentsByTolerance[tolerated];
            if (weakest > safety.row().degraded()) {
                break;
            }
            tolerated++;
        }
        return OptionalInt.of(tolerated);
    }

    private static StoredExtents of(
            final DataLayout layout, final int width, final int tolerated, final Source source) {
        final long netBytes = layout.bytes() / width * (width - tolerated);
        // Thin extents are more than their bytes suggest, and reserved ones have no reported segments yet.
        final long count =
                Math.max(Math.ceilDiv(layout.segments(), width), Math.ceilDiv(netBytes, layout.extentBytes()));
        return new StoredExtents(count, width, tolerated, netBytes, source);
    }

    /** Returns the fewest simultaneous failures that can lose data. */
    int failures() {
        return tolerated + 1;
    }
}
