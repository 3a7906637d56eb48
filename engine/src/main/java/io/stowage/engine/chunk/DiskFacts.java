package io.stowage.engine.chunk;

import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.DiskTable.Field;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Tables;

/**
 * Takes over what a keepalive says of its disk and link. Latency and temperature flicker: they are taken only when they have moved far, and once a period, so that
 * the keepalive can stay out of the log.
 */
final class DiskFacts {
    /** Well below the factor at which a disk counts as good again: a stale figure must not keep it ailing. */
    private static final double LATENCY_FACTOR = 1.5;

    private static final int KELVIN_STEP = 3;

    private final ClusterTable cluster;
    private final DiskTable disks;

    DiskFacts(final Tables tables) {
        cluster = tables.cluster;
        disks = tables.disks;
    }

    /** Whether {@link #take} would change anything. */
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
        // A daemon that tells nothing any more, as after a downgrade, has all its facts zero.
        final boolean tells = tellsAny(told);
        final int errors = tells ? figure(told.diskMediaErrors()) : 0;
        // Without a temperature or an error before, SMART may just have become readable: old errors are no news.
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
            // It counts even if the next keepalive is clean before the period ends.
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

    /** One error that the disk takes back was a pending sector that could be read after all: only the errors before it count on. */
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
