package io.stowage.engine.query;

import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.DrainReplyEncoder;
import io.stowage.codecs.Health;
import io.stowage.engine.balance.BalanceTargets;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;

/**
 * Computes an upper bound on the fill that the fullest chunk will have after a drain, without knowing which chunks
 * share extents. It takes the lower of two bounds:
 *
 * <ul>
 *   <li>A chunk holds at most one segment of each extent.
 *   <li>Balance never raises the highest fill. A segment from a draining, lost, unresponsive or degraded chunk raises
 *       it by at most its size divided by the smallest remaining chunk's capacity.
 * </ul>
 *
 * Thin segments that move count at their nominal size. New data, spread repair and locality moves are not covered.
 */
final class DrainFillBound {
    private static final long NOT_KNOWN = DrainReplyEncoder.RowsEncoder.fullestAtMostPpmNullValue();

    private final ChunkTable chunks;
    private final ChunkLoads loads;
    private final DiskTable disks;
    private final ConfigTable config;
    private final ExtentWidthTable widths;

    DrainFillBound(final Tables tables) {
        chunks = tables.chunks;
        loads = tables.loads;
        disks = tables.disks;
        config = tables.config;
        widths = tables.extentWidths;
    }

    /**
     * Returns an upper bound, in parts per million, on the fill of the pool's fullest chunk after the drain that
     * {@code targets} was computed for. Returns {@code NOT_KNOWN} if data must move and either no chunk remains or one
     * may become full, because segments can then go anywhere.
     */
    long ppm(final int pool, final BalanceTargets targets) {
        long totalBytes = 0;
        long movingBytes = 0;
        long smallestBytes = Long.MAX_VALUE;
        long fullestPpm = 0;
        for (int position = targets.start(); position < targets.end(); position++) {
            final int chunk = targets.chunk(position);
            final long bytes = Math.max(targets.load(position), loads.reported(chunk, targets.tier()));
            final boolean stays =
                    targets.role(position) != BalanceRole.LEAVES && targets.role(position) != BalanceRole.LOST;
            totalBytes += bytes;
            movingBytes +=
                    !stays || disks.isDegraded(chunk) || chunks.health(chunk) != Health.HEALTHY.value() ? bytes : 0;
            if (stays && targets.capacity(position) > 0) {
                smallestBytes = Math.min(smallestBytes, targets.capacity(position));
                fullestPpm = Math.max(fullestPpm, ppmRoundedUp(targets.load(position), targets.capacity(position)));
            }
        }
        final long inUse = widths.inUse(pool, targets.tier());
        final long oneOfEachBytes = Math.ceilDiv(totalBytes, inUse == 0 ? 1 : Long.numberOfTrailingZeros(inUse));
        final long boundPpm = Math.clamp(
                ppmRoundedUp(oneOfEachBytes, smallestBytes),
                fullestPpm,
                fullestPpm + ppmRoundedUp(movingBytes, smallestBytes));
        final long fullPpm = ChunkLoads.WHOLE_PPM
                - config.value(Setting.HEADROOM_PROTECT_PPM)
                - ppmRoundedUp(config.value(Setting.EXTENT_BYTES), smallestBytes);
        return movingBytes > 0 && (smallestBytes == Long.MAX_VALUE || boundPpm > fullPpm) ? NOT_KNOWN : boundPpm;
    }

    private static long ppmRoundedUp(final long part, final long whole) {
        return (long) Math.min(Integer.MAX_VALUE, Math.ceil((double) part * ChunkLoads.WHOLE_PPM / whole));
    }
}
