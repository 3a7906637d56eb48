package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;

/**
 * Estimates how many extents of one layout placement will grant. That can be fewer than the best packing fits, because
 * placement prefers safety to space. The estimate follows its phases: the spread guard and a survival rule both keep
 * as few segments in a domain as they can, until the small domains are full.
 */
final class LayoutSpace {
    /** An uncertain estimate is lowered by at most one part in this many. */
    private static final int MARGIN = 6;

    private final ConfigTable config;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final SpaceLimits limits;
    private final TopologyOrder order;
    private final UsableFreeSpace.FreeBytesAt freeBytesAt;
    private final NestedPacking packing;

    /** By host, whether it is living or failed, and whether it accepts no segment although it has the space. */
    private final boolean[] isLiving;

    private final boolean[] isAbsent;
    private boolean isAnyAbsent;
    private int rule;
    private int width;
    private int tolerance;

    LayoutSpace(final Tables tables, final TopologyOrder order, final UsableFreeSpace.FreeBytesAt freeBytesAt) {
        config = tables.config;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        limits = tables.limits;
        this.order = order;
        this.freeBytesAt = freeBytesAt;
        packing = new NestedPacking(order, chunks.capacity());
        isLiving = new boolean[chunks.capacity()];
        isAbsent = new boolean[chunks.capacity()];
    }

    /** Counts the segments that fit on each host, for one call of {@link #extents}. */
    void measure(final int pool, final int tier, final int newWidth, final int newTolerance) {
        rule = SurvivableSpace.level(config, pool);
        width = newWidth;
        tolerance = newTolerance;
        final long bytes = SurvivableSpace.segmentBytes(config, width - tolerance);
        final boolean areNodesApart = RebuildHeadroom.nodesApart(config);
        packing.clear();
        isAnyAbsent = false;
        for (int start = order.poolStart(pool), end; start < order.poolEnd(pool); start = end) {
            end = areNodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            addHost(start, end, tier, bytes);
        }
        packing.endHosts();
    }

    private void addHost(final int start, final int end, final int tier, final long bytes) {
        final int host = packing.hosts();
        long segments = 0;
        isLiving[host] = false;
        isAbsent[host] = false;
        for (int position = start; position < end; position++) {
            final int chunk = order.chunk(position);
            segments += freeBytesAt.at(position, tier) / bytes;
            if (rule != SurvivableSpace.NO_RULE && chunks.offers(chunk, tier)) {
                final Presence presence = Presence.of(chunks, chunk);
                isLiving[host] |= presence.isLiving();
                isAbsent[host] |= presence != Presence.LEAVING
                        && freeBytesAt.at(position, tier) == 0
                        && limits.limit(chunk, tier, false) - space.allocated(chunk, tier) >= bytes;
            }
        }
        isAnyAbsent |= isAbsent[host];
        packing.addHost(start, segments);
    }

    /** Returns how many extents the best packing fits, whatever their safety. */
    long bestExtents() {
        return packing.best(width);
    }

    /** Returns the estimate, and uses up the measurement. */
    long extents(final int pool) {
        final long best = bestExtents();
        if (rule == SurvivableSpace.NO_RULE && !mayGuardStrand()) {
            return best;
        }
        final long even = evenExtents(pool, best);
        final long extents = followPlacement(pool, best);
        // Placement is random, and an unlucky order strands more of an erasure code's space where domains are uneven.
        // The survival rule alone packs closely.
        final boolean isCertain =
                tolerance == width - 1 || (rule != SurvivableSpace.NO_RULE && !isGuarded(pool, TopologyOrder.ZONE));
        final long unevenness = best - even;
        return isCertain ? extents : Math.clamp(even - unevenness, extents - extents / MARGIN, extents);
    }

    /** The guard strands no space for replicas, because it lets all but one of them go to the largest hosts. */
    private boolean mayGuardStrand() {
        return tolerance > 0 && (tolerance < width - 1 || order.unlocatedRanges() > 0);
    }

    /** Returns how many extents fit at the best spread. */
    private long evenExtents(final int pool, final long best) {
        packing.removeLimits();
        packing.skipUnlocated();
        for (int level = TopologyOrder.NODE; level <= TopologyOrder.ZONE; level++) {
            packing.limit(level, Math.ceilDiv(width, Math.max(1, order.domains(pool, level))));
        }
        return packing.fitting(width, best);
    }

    private long followPlacement(final int pool, final long best) {
        long extents = 0;
        final int lastCap = rule == SurvivableSpace.NO_RULE ? width - 1 : tolerance;
        for (int cap = tolerance; mayGuardStrand() && cap <= lastCap; cap++) {
            for (int zoneCap = isGuarded(pool, TopologyOrder.ZONE) ? cap : width; zoneCap <= width; zoneCap++) {
                guard(pool, zoneCap, cap);
                extents += fill(best - extents);
            }
        }
        packing.removeLimits();
        extents += fill(best - extents);
        for (int perDomain = tolerance + 1; isAnyAbsent && perDomain <= width; perDomain++) {
            extents += fillInOutage(perDomain, best - extents);
        }
        return extents;
    }

    private boolean isGuarded(final int pool, final int level) {
        return level > rule && order.domains(pool, level) * tolerance >= width;
    }

    private void guard(final int pool, final int zoneCap, final int smallerCap) {
        packing.removeLimits();
        packing.skipUnlocated();
        for (int level = TopologyOrder.NODE; level <= TopologyOrder.ZONE; level++) {
            if (isGuarded(pool, level)) {
                packing.limit(level, level == TopologyOrder.ZONE ? zoneCap : smallerCap);
            }
        }
    }

    /** Takes as many extents as fit within the current limits and the rule. */
    private long fill(final long most) {
        if (rule == SurvivableSpace.NO_RULE) {
            return take(most);
        }
        long extents = 0;
        for (int perDomain = 1; perDomain <= tolerance; perDomain++) {
            packing.limit(rule, perDomain);
            extents += take(most - extents);
        }
        return extents;
    }

    private long take(final long most) {
        final long extents = packing.fitting(width, most);
        // Nothing follows if all fit, which is usual in a large pool.
        packing.take(width, extents == most ? 0 : extents);
        return extents;
    }

    /** Takes extents that break the rule, for as long as they could meet it with the absent hosts. */
    private long fillInOutage(final int perDomain, final long most) {
        packing.removeLimits();
        packing.limit(rule, perDomain);
        packing.save();
        long low = 0;
        for (long high = packing.fitting(width, most); low < high; ) {
            final long tried = (low + high + 1) / 2;
            packing.take(width, tried - 1);
            if (couldMeetRule()) {
                low = tried;
            } else {
                high = tried - 1;
            }
            packing.restore();
        }
        packing.take(width, low);
        return low;
    }

    /** A failed host counts only while its domain has too few living ones. */
    private boolean couldMeetRule() {
        int places = 0;
        for (int first = 0; first < packing.hosts(); first = packing.end(rule, first)) {
            int living = 0;
            int open = 0;
            int failed = 0;
            for (int host = first; host < packing.end(rule, first); host++) {
                living += isLiving[host] ? 1 : 0;
                open += isLiving[host] && (isAbsent[host] || packing.freeSegments(host) > 0) ? 1 : 0;
                failed += !isLiving[host] && isAbsent[host] ? 1 : 0;
            }
            places += Math.min(tolerance, open + Math.clamp(tolerance - living, 0, failed));
        }
        return places >= width;
    }
}
