package io.stowage.engine.query;

import io.stowage.codecs.HeadroomReplyEncoder;
import io.stowage.codecs.SurvivalRule;
import io.stowage.engine.candidate.DomainPacking;
import io.stowage.engine.candidate.HeadroomMeasure;
import io.stowage.engine.candidate.Presence;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.SurvivableSpace;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/** Writes what a pool's survival rule means for its free space. */
final class SurvivalTotals {
    private final Tables tables;
    private final ChunkTable chunks;
    private final TopologyOrder order;

    /** The hosts of each domain, without their free space. */
    private final DomainPacking hosts;

    SurvivalTotals(final Tables tables, final TopologyOrder order) {
        this.tables = tables;
        chunks = tables.chunks;
        this.order = order;
        hosts = new DomainPacking(chunks.capacity());
    }

    /** Writes the rule's fields for the pool tier that {@code headroom} has just measured. */
    void encode(
            final HeadroomReplyEncoder.RowsEncoder row,
            final int pool,
            final int tier,
            final HeadroomMeasure headroom) {
        row.survivalRule(SurvivalRule.get((short) tables.config.value(Setting.SURVIVE_LOSS_OF, pool)))
                .survivalDomains(0)
                .unprotectedWidths(0)
                .survivalStrandedBytes(0)
                .fullDomainNode(0)
                .rebuildAllowanceBytes(0);
        final int level = SurvivableSpace.level(tables.config, pool);
        if (level == SurvivableSpace.NO_RULE) {
            return;
        }
        final int fullest = collect(pool, tier, level);
        row.survivalDomains(hosts.domains())
                .unprotectedWidths(unprotectedWidths(pool, tier))
                .rebuildAllowanceBytes(headroom.rebuildAllowanceBytes(pool, tier));
        if (headroom.survivalStrandedBytes() > 0 && fullest != RowTable.NONE) {
            row.survivalStrandedBytes(headroom.survivalStrandedBytes())
                    .fullDomainNode(tables.nodes.id(chunks.node(order.chunk(fullest))));
        }
    }

    /** Collects the hosts of each domain, and returns the first position of the domain with the least free space. */
    private int collect(final int pool, final int tier, final int level) {
        hosts.clear();
        int fullest = RowTable.NONE;
        long leastBytes = Long.MAX_VALUE;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = order.end(start, level)) {
            final int before = hosts.hosts();
            final long freeBytes = addHosts(start, order.end(start, level), tier);
            if (hosts.hosts() > before && freeBytes < leastBytes) {
                fullest = start;
                leastBytes = freeBytes;
            }
            hosts.endDomain();
        }
        return fullest;
    }

    /** Adds a domain's hosts, and returns its free bytes. Those of failed chunks count only if it has no others. */
    private long addHosts(final int from, final int to, final int tier) {
        final boolean areNodesApart = RebuildHeadroom.nodesApart(tables.config);
        long livingBytes = 0;
        long failedBytes = 0;
        boolean hasLiving = false;
        for (int start = from, end; start < to; start = end) {
            end = areNodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            boolean isHost = false;
            for (int position = start; position < end; position++) {
                final int chunk = order.chunk(position);
                final Presence presence = Presence.of(chunks, chunk);
                if (presence != Presence.LEAVING && chunks.offers(chunk, tier)) {
                    final long bytes = Math.max(
                            0, tables.limits.limit(chunk, tier, false) - tables.chunkSpace.allocated(chunk, tier));
                    livingBytes += presence.isLiving() ? bytes : 0;
                    failedBytes += presence.isLiving() ? 0 : bytes;
                    hasLiving |= presence.isLiving();
                    isHost = true;
                }
            }
            if (isHost) {
                hosts.addHost(0);
            }
        }
        return hasLiving ? livingBytes : failedBytes;
    }

    private long unprotectedWidths(final int pool, final int tier) {
        long unprotected = 0;
        for (long left = tables.extentWidths.inUse(pool, tier); left != 0; left &= left - 1) {
            final int width = Long.numberOfTrailingZeros(left);
            unprotected |= hosts.canProtect(width, tables.layouts.tolerance(pool, tier, width)) ? 0 : 1L << width;
        }
        return unprotected;
    }
}
