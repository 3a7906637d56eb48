package io.stowage.engine.balance;

import io.stowage.engine.spread.SpreadReports;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.Tables;

/**
 * Bounds the amount of data that must lie outside any r hosts. A host holds at most one segment of an extent, so this
 * is w - r segments of each extent of width w.
 *
 * <p>Reports list the widths in use, but not their shares. If all segments are thick and equal in size, the extent
 * count in the spread reports gives the mean width. The result is then exact for two widths, and bounded for more.
 */
final class WidthMix {
    private final ChunkTable chunks;
    private final ChunkLoads loads;
    private final SpreadReports reports;
    private long widths;

    /** The number of extents times the segment size, or 0 if unknown. */
    private long layerBytes;

    WidthMix(final Tables tables) {
        chunks = tables.chunks;
        loads = tables.loads;
        reports = new SpreadReports(tables);
    }

    void measure(final BalanceTargets targets, final long nowMs) {
        widths = targets.widths() == 0 ? 2 : targets.widths();
        layerBytes = targets.hasThinData() || targets.widths() == 0
                ? 0
                : reports.extents(targets.pool(), targets.tier(), nowMs) * commonSegmentBytes(targets);
    }

    /**
     * Returns the size that all segments of the pool's tier appear to have, judging by each chunk's byte and segment
     * totals, or 0 if sizes differ or there are no segments. A chunk's segment count may include incoming copies.
     */
    private long commonSegmentBytes(final BalanceTargets targets) {
        final int tier = targets.tier();
        long bytes = 0;
        for (int position = targets.start(); position < targets.end(); position++) {
            final int chunk = targets.chunk(position);
            bytes = Math.max(bytes, loads.reported(chunk, tier) / Math.max(1, chunks.segments(chunk, tier)));
        }
        for (int position = targets.start(); bytes > 0 && position < targets.end(); position++) {
            final int chunk = targets.chunk(position);
            final long reported = loads.reported(chunk, tier);
            if (reported % bytes != 0
                    || chunks.segments(chunk, tier) > (reported + loads.arriving(chunk, tier)) / bytes) {
                return 0;
            }
        }
        return bytes;
    }

    boolean isKnown() {
        return layerBytes > 0;
    }

    int narrowest() {
        return Math.max(1, Long.numberOfTrailingZeros(widths));
    }

    int widest() {
        return Long.SIZE - 1 - Long.numberOfLeadingZeros(widths);
    }

    /**
     * Returns an upper bound on how many of {@code totalBytes} cannot be stored on a group of {@code hosts} hosts,
     * because a host holds at most one segment of an extent. It assumes the worst mix: only the narrowest and widest
     * extents in use, or only the widest if the mean segment count is unknown.
     */
    long maxBytesOutside(final int hosts, final long totalBytes) {
        return isKnown() && totalBytes < layerBytes * widest()
                ? (long) Math.ceil(outside(hosts, totalBytes, narrowest(), widest()))
                : Math.ceilDiv(totalBytes, widest()) * (widest() - hosts);
    }

    /**
     * Returns a lower bound on how many of {@code totalBytes} cannot be stored on a group of {@code hosts} hosts,
     * because a host holds at most one segment of an extent. It assumes that every extent has one of the two segment
     * counts nearest the mean. Requires {@link #isKnown}.
     */
    long minBytesOutside(final int hosts, final long totalBytes) {
        final long upToMean = widths & ((2L << Math.min(widest(), totalBytes / layerBytes)) - 1);
        final long beyond = widths & ~upToMean;
        if (upToMean == 0 || beyond == 0) {
            return Math.max(0, Math.min(totalBytes, layerBytes * widest()) - hosts * layerBytes);
        }
        final int below = Long.SIZE - 1 - Long.numberOfLeadingZeros(upToMean);
        return (long) outside(hosts, totalBytes, below, Long.numberOfTrailingZeros(beyond));
    }

    private double outside(final int hosts, final long totalBytes, final int narrow, final int wide) {
        final double wideBytes = (double) Math.max(0, totalBytes - layerBytes * narrow) / Math.max(1, wide - narrow);
        return wideBytes * Math.max(0, wide - hosts) + (layerBytes - wideBytes) * Math.max(0, narrow - hosts);
    }
}
