package io.stowage.engine.chunk;

import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.DiskTable.Field;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Tables;

/**
 * Stores the disk and link measurements from keepalives. Latency and temperature fluctuate, so they trigger an update
 * only after a large change and at most once per period. Most keepalives therefore need no log entry.
 */
final class DiskFacts {
    /**
     * The factor by which latency must change to be stored. It is well below the factor at which a disk recovers, so a
     * stale value cannot keep it degraded.
     */
    private static final double LATENCY_FACTOR = 1.5;

    private static final int KELVIN_STEP = 3;

    private final ClusterTable cluster;
    private final DiskTable disks;

    DiskFacts(final Tables tables) {
        cluster = tables.cluster;
        disks = tables.disks;
    }

    /** Returns whether {@link #take} would change anything. */
    boolean areNews(final KeepAliveDecoder told, final int chunk) {
        if (cluster.level() < RulesLevel.V0_3) {
            return false;
        }
        if (!tellsAny(told)) {
            return disks.get(chunk, Field.IS_TOLD) != 0;
        }
        return disks.get(chunk, Field.IS_TOLD) == 0 || hasMoved(told, chunk) || !isSteadyPartKnown(told, chunk);
    }

    void take(final KeepAliveDecoder told, final int chunk) {
        if (!areNews(told, chunk)) {
            return;
        }
        // If a daemon stops reporting measurements, for example after a downgrade, they are reset to zero.
        final boolean tells = tellsAny(told);
        final int errors = tells ? figure(told.diskMediaErrors()) : 0;
        // With no earlier temperature or error, SMART may only now have become readable, so its errors may be old.
        final boolean wasRead = disks.get(chunk, Field.KELVIN) != 0 || disks.get(chunk, Field.MEDIA_ERRORS) != 0;
        final boolean isComparable = tells && wasRead && isSameName(told, chunk);
        final int more = errors - disks.get(chunk, Field.MEDIA_ERRORS);
        if (cluster.level() >= RulesLevel.V0_4 && more != 0) {
            trackSingleError(chunk, isComparable && (errors != 0 || told.diskKelvin() != 0) ? more : 0);
        }
        if (isComparable && more > 0) {
            disks.set(chunk, Field.ERROR_PERIODS, DiskWatch.PERIODS_PER_DAY);
        }
        if (cluster.level() >= RulesLevel.V0_4 && tells && (told.diskWarnings() & DiskTable.IO_ERRORS) != 0) {
            // The I/O error counts even if a clean keepalive arrives before the period ends.
            disks.set(
                    chunk, Field.UNREFUTED_WARNINGS, disks.get(chunk, Field.UNREFUTED_WARNINGS) | DiskTable.IO_ERRORS);
        }
        disks.set(chunk, Field.IS_TOLD, tells ? 1 : 0);
        disks.set(chunk, Field.HAS_CHANGED, tells ? 1 : 0);
        disks.set(chunk, Field.MEDIA_ERRORS, errors);
        disks.set(chunk, Field.LATENCY_MICROS, tells ? figure(told.diskLatencyMicros()) : 0);
        disks.set(chunk, Field.MODEL, tells ? (int) told.diskModel() : 0);
        disks.set(chunk, Field.LINK_MEGABITS, tells ? figure(told.linkMegabits()) : 0);
        disks.set(chunk, Field.LINK_BEST_MEGABITS, tells ? figure(told.linkBestMegabits()) : 0);
        disks.set(chunk, Field.KELVIN, tells ? told.diskKelvin() : 0);
        disks.set(chunk, Field.WARNINGS, tells ? told.diskWarnings() : 0);
        disks.set(chunk, Field.SPARE_USED_PERCENT, tells ? told.diskSpareUsedPercent() : 0);
        disks.set(chunk, Field.WEAR_PERCENT, tells ? told.diskWearPercent() : 0);
        for (int i = 0; i < DiskTable.NAME_LENGTH; i++) {
            disks.name(chunk, i, tells ? told.diskName(i) : 0);
        }
    }

    /**
     * Undoes the penalty for a single media error if the count drops by one again, as when a pending sector proves
     * readable. Earlier errors still count.
     */
    private void trackSingleError(final int chunk, final int more) {
        final int periods = disks.get(chunk, Field.ERROR_PERIODS);
        final int before = disks.get(chunk, Field.PERIODS_BEFORE_ERROR) - 1;
        if (more == -1 && before >= 0) {
            disks.set(chunk, Field.ERROR_PERIODS, Math.max(0, before - (DiskWatch.PERIODS_PER_DAY - periods)));
        }
        disks.set(chunk, Field.PERIODS_BEFORE_ERROR, more == 1 ? periods + 1 : 0);
    }

    private static boolean tellsAny(final KeepAliveDecoder told) {
        return told.actingVersion() >= KeepAliveDecoder.diskNameSinceVersion()
                && (told.diskLatencyMicros()
                                | told.diskMediaErrors()
                                | told.linkMegabits()
                                | told.diskKelvin()
                                | told.diskWarnings()
                                | told.diskSpareUsedPercent()
                                | told.diskWearPercent()
                                | told.diskName(0))
                        != 0;
    }

    private boolean hasMoved(final KeepAliveDecoder told, final int chunk) {
        final long latency = LikeDisks.counted(figure(told.diskLatencyMicros()));
        final long known = LikeDisks.counted(disks.get(chunk, Field.LATENCY_MICROS));
        return disks.get(chunk, Field.HAS_CHANGED) == 0
                && (Math.max(latency, known) > LATENCY_FACTOR * Math.min(latency, known)
                        || Math.abs(told.diskKelvin() - disks.get(chunk, Field.KELVIN)) >= KELVIN_STEP);
    }

    private boolean isSteadyPartKnown(final KeepAliveDecoder told, final int chunk) {
        return (int) told.diskModel() == disks.get(chunk, Field.MODEL)
                && figure(told.diskMediaErrors()) == disks.get(chunk, Field.MEDIA_ERRORS)
                && figure(told.linkMegabits()) == disks.get(chunk, Field.LINK_MEGABITS)
                && figure(told.linkBestMegabits()) == disks.get(chunk, Field.LINK_BEST_MEGABITS)
                && told.diskWarnings() == disks.get(chunk, Field.WARNINGS)
                && told.diskSpareUsedPercent() == disks.get(chunk, Field.SPARE_USED_PERCENT)
                && told.diskWearPercent() == disks.get(chunk, Field.WEAR_PERCENT)
                && isSameName(told, chunk);
    }

    private boolean isSameName(final KeepAliveDecoder told, final int chunk) {
        for (int i = 0; i < DiskTable.NAME_LENGTH; i++) {
            if (told.diskName(i) != disks.name(chunk, i)) {
                return false;
            }
        }
        return true;
    }

    private static int figure(final long unsigned) {
        return (int) Math.min(unsigned, Integer.MAX_VALUE);
    }
}
