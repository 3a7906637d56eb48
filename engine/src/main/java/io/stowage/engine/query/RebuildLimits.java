package io.stowage.engine.query;

import static io.stowage.engine.state.RebuildObservations.NEVER;

import io.stowage.codecs.EmsReplyEncoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.RebuildLimit;
import io.stowage.engine.slots.ExtentManagerLiveness;
import io.stowage.engine.slots.RebuildWatch;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Missing;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.RebuildObservations;
import io.stowage.engine.state.RebuildObservations.Observed;
import io.stowage.engine.state.RepositionTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;

/**
 * Writes what limits each extent manager's rebuild into the list of extent managers. It adds to the observations what
 * would cost too much at each heartbeat: how busy the pool's slots and the nodes' links are.
 */
final class RebuildLimits {
    /** The shortest time from which a rate of grants is computed. */
    private static final long MIN_RATE_WINDOW_MS = 5_000;

    private static final long HOUR_MS = 3_600_000;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final ExtentManagerTable ems;
    private final RepositionTable running;
    private final RebuildObservations observations;
    private final ExtentManagerLiveness liveness;
    private final BusyLinks links;
    private final NodeTable nodes;

    /** By pool row, the free slots minus the held ones. Valid if {@link #areSlotsCounted}. */
    private final long[] spareSlots;

    private long allSpareSlots;
    private boolean areSlotsCounted;

    RebuildLimits(final Tables tables) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        ems = tables.ems;
        running = tables.repositions;
        observations = tables.rebuilds;
        liveness = new ExtentManagerLiveness(tables);
        links = new BusyLinks(tables);
        nodes = tables.nodes;
        spareSlots = new long[tables.pools.capacity()];
    }

    /** Must be called before the rows of each reply. */
    void begin() {
        areSlotsCounted = false;
        links.begin();
    }

    void encode(final EmsReplyEncoder.RowsEncoder row, final int em, final long timestampMs) {
        final Observed seen = observations.of(em);
        final long nowMs = timestampMs - cluster.pausedMs();
        row.copyLimit(seen.copyLimit).limitingNode(0).idleSlotsMs(0).rebuildsPerHour(0);
        if (!isAnyMissing(em)) {
            row.rebuildLimit(RebuildLimit.NONE);
        } else if (liveness.unresponsiveMs(em, timestampMs) > 0) {
            row.rebuildLimit(RebuildLimit.UNDETERMINED);
        } else {
            final int busyNode = isOwn(seen.limit) ? links.limitingNode(em) : RowTable.NONE;
            if (busyNode == RowTable.NONE) {
                encodeObserved(row, em, seen, nowMs);
            } else {
                row.rebuildLimit(links.isCapTighter(busyNode) ? RebuildLimit.RATE_CAP : RebuildLimit.NODE_LINK)
                        .limitingNode(Integer.toUnsignedLong(nodes.id(busyNode)))
                        .rebuildsPerHour(perHour(running.countOf(em), cluster.repositionMs()));
            }
        }
    }

    private void encodeObserved(
            final EmsReplyEncoder.RowsEncoder row, final int em, final Observed seen, final long nowMs) {
        row.rebuildLimit(seen.limit).limitingNode(Integer.toUnsignedLong(seen.refusingNodes[seen.limit.ordinal()]));
        if (seen.grantsSinceMs != NEVER && nowMs - seen.grantsSinceMs >= MIN_RATE_WINDOW_MS) {
            row.rebuildsPerHour(perHour(seen.grants, nowMs - seen.grantsSinceMs));
        }
        if (seen.heldBackSinceMs != NEVER && areMostSlotsFree(em)) {
            row.idleSlotsMs(Math.max(1, nowMs - seen.heldBackSinceMs));
        }
    }

    private static boolean isOwn(final RebuildLimit limit) {
        return limit == RebuildLimit.COPY_PACE || RebuildWatch.isHeldBack(limit);
    }

    private boolean isAnyMissing(final int em) {
        return ems.missing(em, Missing.AT_RISK) > 0
                || ems.missing(em, Missing.ONE_LEFT) > 0
                || ems.missing(em, Missing.MORE_LEFT) > 0;
    }

    private static long perHour(final long count, final long periodMs) {
        return Math.min(Integer.MAX_VALUE, count * HOUR_MS / periodMs);
    }

    /** Looks at the pool of the extent manager's newest copy, or at the whole cluster if it runs none. */
    private boolean areMostSlotsFree(final int em) {
        if (!areSlotsCounted) {
            countSlots();
        }
        final int newest = ems.firstReposition(em);
        return (newest == RowTable.NONE ? allSpareSlots : spareSlots[chunks.pool(running.destination(newest))]) > 0;
    }

    private void countSlots() {
        Arrays.fill(spareSlots, 0);
        allSpareSlots = 0;
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (chunks.isUsed(chunk) && chunks.health(chunk) == Health.HEALTHY.value()) {
                final int pool = chunks.pool(chunk);
                final long spare = config.value(Setting.REPOSITION_LIMIT_PER_CHUNK, pool) - 2L * chunks.slots(chunk);
                spareSlots[pool] += spare;
                allSpareSlots += spare;
            }
        }
        areSlotsCounted = true;
    }
}
