package io.stowage.engine.chunk;

import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.wire.Protocol;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.DiskTable.Field;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Tables;

/**
 * Stores the disk and link measurements and the boot ID from keepalives. Latency and temperature fluctuate, so they trigger an update
 * only after a large change and at most once per period. Most keepalives therefore need no log entry.
 */
final class DiskTelemetry {
    /**
     * The factor by which latency must change to be stored. It is well below the factor at which a disk recovers, so a
     * stale value cannot keep it degraded.
     */
    private static final double LATENCY_FACTOR = 1.5;

    private static final int KELVIN_STEP = 3;

    private final ClusterTable cluster;
    private final DiskTable disks;

    DiskTelemetry(final Tables tables) {
        cluster = tables.cluster;
        disks = tables.disks;
    }

    /**
     * Returns whether the keepalive's disk and link measurements differ enough from the stored ones for {@link #apply}
     * to store them. Always false below feature level 3.
     */
    boolean hasChanges(final KeepAliveDecoder keepAlive, final int chunk) {
        if (cluster.level() < FeatureLevel.V0_3) {
            return false;
        }
        if (!reportsAny(keepAlive)) {
            return disks.get(chunk, Field.IS_REPORTED) != 0;
        }
        return disks.get(chunk, Field.IS_REPORTED) == 0
                || hasDrifted(keepAlive, chunk)
                || !areStableFieldsUnchanged(keepAlive, chunk);
    }

    /** Returns whether the keepalive's boot ID differs from the stored one. Always false below feature level 9. */
    boolean hasNewBootId(final KeepAliveDecoder keepAlive, final int chunk) {
        return cluster.level() >= FeatureLevel.V0_9 && bootId(keepAlive) != disks.bootId(chunk);
    }

    private static long bootId(final KeepAliveDecoder keepAlive) {
        return keepAlive.actingVersion() < KeepAliveDecoder.bootIdSinceVersion() ? 0 : keepAlive.bootId();
    }

    void apply(final KeepAliveDecoder keepAlive, final int chunk) {
        if (hasNewBootId(keepAlive, chunk)) {
            disks.bootId(chunk, bootId(keepAlive));
        }
        if (!hasChanges(keepAlive, chunk)) {
            return;
        }
        // If a daemon stops reporting measurements, for example after a downgrade, they are reset to zero.
        final boolean isReported = reportsAny(keepAlive);
        final int errors = isReported ? clampToInt(keepAlive.diskMediaErrors()) : 0;
        // With no earlier temperature or error, SMART may only now have become readable, so its errors may be old.
        final boolean wasRead = disks.get(chunk, Field.KELVIN) != 0 || disks.get(chunk, Field.MEDIA_ERRORS) != 0;
        final boolean isComparable = isReported && wasRead && isSameName(keepAlive, chunk);
        final int errorDelta = errors - disks.get(chunk, Field.MEDIA_ERRORS);
        if (cluster.level() >= FeatureLevel.V0_4 && errorDelta != 0) {
            trackSingleError(chunk, isComparable && (errors != 0 || keepAlive.diskKelvin() != 0) ? errorDelta : 0);
        }
        if (isComparable && errorDelta > 0) {
            disks.set(chunk, Field.ERROR_PERIODS, DiskWatch.PERIODS_PER_DAY);
        }
        if (cluster.level() >= FeatureLevel.V0_4
                && isReported
                && (keepAlive.diskWarnings() & DiskTable.IO_ERRORS) != 0) {
            // The I/O error counts even if a clean keepalive arrives before the period ends.
            disks.set(
                    chunk, Field.UNREFUTED_WARNINGS, disks.get(chunk, Field.UNREFUTED_WARNINGS) | DiskTable.IO_ERRORS);
        }
        disks.set(chunk, Field.IS_REPORTED, isReported ? 1 : 0);
        disks.set(chunk, Field.HAS_CHANGED, isReported ? 1 : 0);
        disks.set(chunk, Field.MEDIA_ERRORS, errors);
        disks.set(chunk, Field.LATENCY_MICROS, isReported ? clampToInt(keepAlive.diskLatencyMicros()) : 0);
        disks.set(chunk, Field.MODEL, isReported ? (int) keepAlive.diskModel() : 0);
        disks.set(chunk, Field.LINK_MEGABITS, isReported ? clampToInt(keepAlive.linkMegabits()) : 0);
        disks.set(chunk, Field.LINK_BEST_MEGABITS, isReported ? clampToInt(keepAlive.linkBestMegabits()) : 0);
        disks.set(chunk, Field.KELVIN, isReported ? keepAlive.diskKelvin() : 0);
        disks.set(chunk, Field.WARNINGS, isReported ? warnings(keepAlive) : 0);
        disks.set(chunk, Field.SPARE_USED_PERCENT, isReported ? keepAlive.diskSpareUsedPercent() : 0);
        disks.set(chunk, Field.WEAR_PERCENT, isReported ? keepAlive.diskWearPercent() : 0);
        for (int i = 0; i < DiskTable.NAME_LENGTH; i++) {
            disks.name(chunk, i, isReported ? keepAlive.diskName(i) : 0);
        }
    }

    /**
     * Lets a disk retract one media error, as when a pending sector proves readable. A new error lowers its health
     * score for a day. If the error count rises by one and its next change is a drop of one, only the time left for
     * earlier errors remains.
     */
    private void trackSingleError(final int chunk, final int errorDelta) {
        final int periods = disks.get(chunk, Field.ERROR_PERIODS);
        final int before = disks.get(chunk, Field.PERIODS_BEFORE_ERROR) - 1;
        if (errorDelta == -1 && before >= 0) {
            disks.set(chunk, Field.ERROR_PERIODS, Math.max(0, before - (DiskWatch.PERIODS_PER_DAY - periods)));
        }
        disks.set(chunk, Field.PERIODS_BEFORE_ERROR, errorDelta == 1 ? periods + 1 : 0);
    }

    private int warnings(final KeepAliveDecoder keepAlive) {
        final boolean hasExtended = cluster.level() >= FeatureLevel.V0_5
                && keepAlive.actingVersion() >= KeepAliveDecoder.diskExtendedWarningsSinceVersion();
        final int extended = hasExtended ? keepAlive.diskExtendedWarnings() & Protocol.EXTENDED_DISK_WARNINGS : 0;
        return keepAlive.diskWarnings() | (extended << DiskTable.EXTENDED_WARNINGS_SHIFT);
    }

    private boolean reportsAny(final KeepAliveDecoder keepAlive) {
        return keepAlive.actingVersion() >= KeepAliveDecoder.diskNameSinceVersion()
                && (keepAlive.diskLatencyMicros()
                                | keepAlive.diskMediaErrors()
                                | keepAlive.linkMegabits()
                                | keepAlive.diskKelvin()
                                | warnings(keepAlive)
                                | keepAlive.diskSpareUsedPercent()
                                | keepAlive.diskWearPercent()
                                | keepAlive.diskName(0))
                        != 0;
    }

    private boolean hasDrifted(final KeepAliveDecoder keepAlive, final int chunk) {
        final long latency = PeerLatencyBaseline.withFloor(clampToInt(keepAlive.diskLatencyMicros()));
        final long known = PeerLatencyBaseline.withFloor(disks.get(chunk, Field.LATENCY_MICROS));
        return disks.get(chunk, Field.HAS_CHANGED) == 0
                && (Math.max(latency, known) > LATENCY_FACTOR * Math.min(latency, known)
                        || Math.abs(keepAlive.diskKelvin() - disks.get(chunk, Field.KELVIN)) >= KELVIN_STEP);
    }

    private boolean areStableFieldsUnchanged(final KeepAliveDecoder keepAlive, final int chunk) {
        return (int) keepAlive.diskModel() == disks.get(chunk, Field.MODEL)
                && clampToInt(keepAlive.diskMediaErrors()) == disks.get(chunk, Field.MEDIA_ERRORS)
                && clampToInt(keepAlive.linkMegabits()) == disks.get(chunk, Field.LINK_MEGABITS)
                && clampToInt(keepAlive.linkBestMegabits()) == disks.get(chunk, Field.LINK_BEST_MEGABITS)
                && warnings(keepAlive) == disks.get(chunk, Field.WARNINGS)
                && keepAlive.diskSpareUsedPercent() == disks.get(chunk, Field.SPARE_USED_PERCENT)
                && keepAlive.diskWearPercent() == disks.get(chunk, Field.WEAR_PERCENT)
                && isSameName(keepAlive, chunk);
    }

    private boolean isSameName(final KeepAliveDecoder keepAlive, final int chunk) {
        for (int i = 0; i < DiskTable.NAME_LENGTH; i++) {
            if (keepAlive.diskName(i) != disks.name(chunk, i)) {
                return false;
            }
        }
        return true;
    }

    private static int clampToInt(final long unsigned) {
        return (int) Math.min(unsigned, Integer.MAX_VALUE);
    }
}
