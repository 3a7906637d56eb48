package io.stowage.engine.balance;

import io.stowage.codecs.BalanceRole;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.spread.SpreadReports;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.PlanTable.OfChunk;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import java.util.Arrays;

/**
 * Computes how much data moves off failing chunks (health score 0), from feature level 4 on: as much as the other
 * chunks can take below the high-water mark without reducing the spread over failure domains. The engine knows only
 * totals, so this is an upper bound, based on an extent of w segments having between floor(w / d) and ceil(w / d) in
 * each of d domains. Moves within a node are always allowed.
 *
 * <p>A budget limits how many chunks are emptied at once, most urgent first. A chunk that is empty, or whose segments
 * have no destination, does not use the budget. This class does not allocate.
 */
final class FailingSources {
    private static final int LEVELS = TopologyOrder.ZONE + 1;

    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final ConfigTable config;
    private final DiskTable disks;
    private final PlanTable plan;
    private final ChunkLoads loads;
    private final SpaceLimits limits;
    private final SpreadReports reports;
    private final CandidateIndex index;
    private final TopologyOrder order;

    /** Free bytes below the high-water mark, indexed by topology position. */
    private final long[] free;

    // Nominal bytes, indexed by topology level: each domain's total (stored at its first position), and the minimum and
    // maximum for any domain.
    private final long[][] held = new long[LEVELS][];
    private final double[] minBytes = new double[LEVELS];
    private final double[] maxBytes = new double[LEVELS];

    /** Free bytes that no rebuild or drain needs. */
    private long spare;

    FailingSources(final Tables tables, final CandidateIndex index) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        config = tables.config;
        disks = tables.disks;
        plan = tables.plan;
        loads = tables.loads;
        limits = tables.limits;
        reports = new SpreadReports(tables);
        this.index = index;
        order = index.order();
        free = new long[chunks.capacity()];
        Arrays.setAll(held, level -> new long[chunks.capacity()]);
    }

    /**
     * Lowers the targets of failing chunks, and raises those of degraded chunks that must take what healthy ones
     * cannot.
     *
     * @param targets indexed by position; on entry, those of degraded and failing chunks equal their loads.
     * @param widths the extent widths in use, with bit w set for width w.
     */
    void lower(final BalanceTargets pool, final long[] targets, final long widths, final long nowMs) {
        measure(pool, widths, nowMs);
        long budgetLeft = DiskTable.budget(config, pool.end() - pool.start());
        for (int urgency = DiskTable.MAX_URGENCY; urgency >= 0; urgency--) {
            for (int position = pool.start(); position < pool.end() && budgetLeft > 0 && spare > 0; position++) {
                final int chunk = pool.chunk(position);
                final boolean isCandidate = pool.role(position) == BalanceRole.AILING
                        && disks.score(chunk) == 0
                        && disks.urgency(chunk) == urgency
                        && index.isEligible(chunk);
                if (isCandidate && evacuate(pool, targets, position) && !isStuck(chunk, pool.tier())) {
                    budgetLeft--;
                }
            }
        }
    }

    /**
     * Returns whether the chunk has had at least as many refused moves as it has segments in the tier, which suggests
     * that none of them has a valid destination.
     */
    private boolean isStuck(final int chunk, final int tier) {
        return plan.get(chunk, OfChunk.REFUSALS) >= chunks.segments(chunk, tier);
    }

    private void measure(final BalanceTargets pool, final long widths, final long nowMs) {
        // With several widths, the totals cannot show that the remaining nodes have a sibling of every lost segment.
        // The extent managers' reports do: their rebuilds are all refused.
        final boolean keepsSpaceForRebuilds =
                cluster.level() < FeatureLevel.V0_7 || !reports.areRebuildsIdle(pool.pool(), nowMs);
        long total = 0;
        long urgent = 0;
        for (int position = pool.start(); position < pool.end(); position++) {
            total += nominal(pool, position);
            final BalanceRole role = pool.role(position);
            if (role == BalanceRole.LEAVES || (role == BalanceRole.LOST && keepsSpaceForRebuilds)) {
                urgent += pool.load(position);
            }
            free[position] = freeAt(pool, position);
        }
        for (int level = TopologyOrder.NODE; level < LEVELS; level++) {
            bound(level, sumDomains(pool, level), widths, total);
        }
        // Rebuilds and drains come first, but only with the space that they can use.
        long usable = 0;
        spare = 0;
        for (int from = pool.start(); from < pool.end(); from = order.end(from, TopologyOrder.NODE)) {
            long ofNode = 0;
            for (int position = from; position < order.end(from, TopologyOrder.NODE); position++) {
                ofNode += free[position];
            }
            spare += ofNode;
            usable += Math.clamp((long) maxBytes[TopologyOrder.NODE] - held[TopologyOrder.NODE][from], 0, ofNode);
        }
        spare -= Math.min(urgent, usable);
    }

    /**
     * Stores the reported bytes of each failure domain of a topology level in {@code held}, and returns the number of
     * domains with capacity, at least 1. Both ignore lost and draining chunks.
     */
    private int sumDomains(final BalanceTargets pool, final int level) {
        int domains = 0;
        for (int from = pool.start(); from < pool.end(); from = order.end(from, level)) {
            boolean hasCapacity = false;
            held[level][from] = 0;
            for (int position = from; position < order.end(from, level); position++) {
                if (stays(pool, position)) {
                    hasCapacity |= pool.capacity(position) > 0;
                    held[level][from] += nominal(pool, position);
                }
            }
            domains += hasCapacity ? 1 : 0;
        }
        return Math.max(1, domains);
    }

    /**
     * Sets the minimum and maximum bytes per failure domain of a level, using the loosest bounds of any extent width in
     * use. With no known width, there is no effective bound.
     */
    private void bound(final int level, final int domains, final long widths, final long total) {
        final boolean isApart = level == TopologyOrder.NODE && RebuildHeadroom.nodesApart(config);
        minBytes[level] = total;
        maxBytes[level] = 0;
        for (long left = widths == 0 ? 1L << 1 : widths; left != 0; left &= left - 1) {
            final int width = Math.max(1, Long.numberOfTrailingZeros(left));
            final double share = (double) total / width;
            minBytes[level] = Math.min(minBytes[level], isApart ? 0 : share * Math.floorDiv(width, domains));
            maxBytes[level] = Math.max(maxBytes[level], isApart ? share : share * Math.ceilDiv(width, domains));
        }
    }

    /**
     * Lowers the target load of the failing chunk at position {@code source} by what healthy chunks, and then degraded
     * ones, can take from it. Returns whether the target is now below its load. It only plans, and moves no data.
     */
    private boolean evacuate(final BalanceTargets pool, final long[] targets, final int source) {
        final long segments = chunks.segments(pool.chunk(source), pool.tier());
        if (segments == 0) {
            return false;
        }
        final long left = assign(pool, targets, source, assign(pool, targets, source, segments, false), true);
        targets[source] = (long) ((double) pool.load(source) * left / segments);
        return targets[source] < pool.load(source);
    }

    /**
     * Plans destinations for up to {@code segments} segments of the chunk at position {@code source}, and returns how
     * many found none. Uses only degraded chunks if {@code toDegraded}, otherwise only healthy ones. The topologically
     * nearest come first, because such moves affect the fewest failure domains.
     */
    private long assign(
            final BalanceTargets pool,
            final long[] targets,
            final int source,
            final long segments,
            final boolean toDegraded) {
        final long all = chunks.segments(pool.chunk(source), pool.tier());
        final long nominalBytes = Math.max(1, nominal(pool, source) / all);
        final long storedBytes = Math.max(1, pool.load(source) / all);
        long left = segments;
        for (int level = TopologyOrder.NODE; level <= LEVELS; level++) {
            final int from = level == LEVELS ? pool.start() : order.start(source, level);
            final int to = level == LEVELS ? pool.end() : order.end(source, level);
            for (int position = from; position < to && left > 0; position++) {
                // A thin segment needs its nominal size to be granted, but then occupies only its stored size.
                if (free[position] >= nominalBytes && (pool.role(position) == BalanceRole.AILING) == toDegraded) {
                    final long fit = Math.min(1 + (free[position] - nominalBytes) / storedBytes, spare / storedBytes);
                    final long count = Math.min(Math.min(left, fit), movableSegments(source, position, nominalBytes));
                    move(source, position, count * nominalBytes, count * storedBytes);
                    targets[position] += toDegraded ? count * storedBytes : 0;
                    left -= count;
                }
            }
        }
        return left;
    }

    /**
     * Returns how many segments can move between the chunks at two topology positions before a failure domain falls
     * below its minimum or exceeds its maximum bytes. There is no limit within a node.
     */
    private long movableSegments(final int source, final int destination, final long segmentBytes) {
        double bytes = Double.MAX_VALUE;
        for (int level = TopologyOrder.NODE; level < LEVELS; level++) {
            final int from = order.start(source, level);
            final int to = order.start(destination, level);
            if (from != to) {
                bytes = Math.min(
                        bytes, Math.min(mayLeave(level, from, segmentBytes), maxBytes[level] - held[level][to]));
            }
        }
        return Math.max(0, Math.round(bytes / segmentBytes));
    }

    /**
     * Returns how many bytes may leave the failure domain that starts at position {@code from}. A domain that is already
     * below its minimum shows that the extents are not spread evenly. The totals then give no bound, and from feature
     * level 7 on each segment is tried.
     */
    private double mayLeave(final int level, final int from, final long segmentBytes) {
        final double aboveMinimum = held[level][from] - minBytes[level];
        final boolean isUneven = aboveMinimum < -Imbalance.TOLERANCE_EXTENTS * segmentBytes;
        return isUneven && cluster.level() >= FeatureLevel.V0_7 ? held[level][from] : aboveMinimum;
    }

    private void move(final int source, final int destination, final long nominalBytes, final long storedBytes) {
        free[destination] -= storedBytes;
        spare -= storedBytes;
        for (int level = TopologyOrder.NODE; level < LEVELS; level++) {
            held[level][order.start(source, level)] -= nominalBytes;
            held[level][order.start(destination, level)] += nominalBytes;
        }
    }

    private long freeAt(final BalanceTargets pool, final int position) {
        final int chunk = pool.chunk(position);
        final boolean takes = (pool.role(position) == BalanceRole.SHARES || pool.role(position) == BalanceRole.AILING)
                && disks.score(chunk) > 0
                && index.isEligible(chunk)
                && chunks.offers(chunk, pool.tier());
        return takes ? Math.max(0, limits.highWater(chunk, pool.tier()) - pool.load(position)) : 0;
    }

    private long nominal(final BalanceTargets pool, final int position) {
        return loads.reported(pool.chunk(position), pool.tier());
    }

    private static boolean stays(final BalanceTargets pool, final int position) {
        return pool.role(position) != BalanceRole.LOST && pool.role(position) != BalanceRole.LEAVES;
    }
}
