package io.stowage.engine.balance;

import io.stowage.codecs.BalanceRole;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.SurvivableSpace;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.placement.LocalChunks;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LayoutTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;
import java.util.function.IntPredicate;

/**
 * Computes the target load (stored bytes) of each chunk in one tier of a pool. It changes no table, so balance, its
 * preview and what-if queries get the same result. It does not allocate.
 *
 * <p>It uses water-filling: all remaining chunks should reach the same fill ratio. However, an extent of w segments
 * over d failure domains has between floor(w / d) and ceil(w / d) segments in each. That bounds each domain's share of
 * the data; the bounds are widened to include its current load. A domain that hits a bound gets its own fill ratio:
 *
 * <pre>
 *  example         racks of 10, 10, 10 and 30 TB store 36 TB in total, with 3 replicas
 *  without bounds  every rack is 60 % full, so the large rack holds 18 TB
 *  with bounds     the large rack holds one replica of each extent, 12 TB or 40 %; the others are 80 % full
 * </pre>
 *
 * Unresponsive and isolated chunks keep their targets because they are expected to return, so a flapping chunk does not
 * shift other targets. A chunk with a degraded disk keeps its load, or sheds what {@link FailingSources} allows. With
 * several extent widths in use the tightest bounds apply; below feature level 4, those of the widest extents. A chunk
 * keeps its local replicas, up to {@link LocalChunks#keptPpm}. {@link TargetCorrections} adjusts for constraints that
 * totals do not show.
 */
public final class BalanceTargets {
    /** Bisection steps used to find a fill ratio. They are accurate to one byte in a few GiB. */
    private static final int BISECTION_STEPS = 32;

    private static final int CHUNKS = TopologyOrder.NODE - 1;
    private static final int LEVELS = TopologyOrder.ZONE + 1;

    private final ClusterTable cluster;
    private final DiskTable disks;
    private final ConfigTable config;
    private final ExtentWidthTable widths;
    private final LayoutTable layouts;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final PlanInputs inputs;
    private final Level3FailingSources sources;
    private final TargetCorrections corrections;
    private final FailingSources failing;

    // Indexed by topology position.
    private final long[] targets;
    private final long[] floors;
    private final BalanceRole[] roles;

    // Prefix sums over the pool's positions.
    private final long[] sharingCapacity;
    private final long[] leftOutLoad;
    private final long[] stayingLoad;

    // Indexed by topology level: the minimum and maximum bytes of a domain, and whether these bounds can constrain any
    // domain.
    private final double[] minBytes = new double[LEVELS];
    private final double[] maxBytes = new double[LEVELS];
    private final boolean[] binds = new boolean[LEVELS];

    private int pool;
    private int tier;
    private long computedAtMs;

    /**
     * The highest fill ratio required by any chunk's minimum target ({@link #floor}). Above it, the minimums can be
     * ignored.
     */
    private double highestFloor;

    private boolean isAnyBoundBroken;
    private int start;
    private int end;
    private long total;
    private double highestLevel;
    private double limitLevel;

    /** Bytes by which a brick, rack or zone may exceed its upper bound. */
    private double overflow;

    /** The topology level of the pool's survival rule, and the most bytes that it allows in one such domain. */
    private int ruleLevel;

    private double ruleBytes;

    public BalanceTargets(final Tables tables, final CandidateIndex index) {
        cluster = tables.cluster;
        final ChunkTable chunks = tables.chunks;
        disks = tables.disks;
        config = tables.config;
        widths = tables.extentWidths;
        layouts = tables.layouts;
        this.index = index;
        order = index.order();
        inputs = new PlanInputs(tables, index);
        sources = new Level3FailingSources(tables, index);
        failing = new FailingSources(tables, index);
        corrections = new TargetCorrections(tables);
        targets = new long[chunks.capacity()];
        floors = new long[chunks.capacity()];
        roles = new BalanceRole[chunks.capacity()];
        sharingCapacity = new long[chunks.capacity() + 1];
        leftOutLoad = new long[chunks.capacity() + 1];
        stayingLoad = new long[chunks.capacity() + 1];
    }

    /**
     * Computes how many bytes each chunk of a pool's tier should hold. {@code leaves} selects, by table row, the chunks
     * to be drained.
     */
    public void compute(final int poolRow, final int tierCode, final IntPredicate leaves, final long nowMs) {
        index.prepare();
        pool = poolRow;
        tier = tierCode;
        computedAtMs = nowMs;
        start = order.poolStart(pool);
        end = order.poolEnd(pool);
        inputs.read(start, end, tier, leaves);
        recompute();
    }

    /** Computes the chunks' target loads from the cached inputs, applying the latest {@link TargetCorrections}. */
    void recompute() {
        overflow = 0;
        isAnyBoundBroken = false;
        ruleLevel = SurvivableSpace.NO_RULE;
        collect();
        final long capacity = sum(sharingCapacity, start, end);
        highestLevel = (double) config.value(Setting.HIGH_WATER_PPM, pool) / ChunkLoads.WHOLE_PPM;
        if (capacity > 0) {
            final double mean = (double) (total - sum(leftOutLoad, start, end)) / capacity;
            // Above the high-water mark placement gives up spread, and so must a drain.
            highestLevel = limitLevel = Math.max(mean, highestLevel);
            if (cluster.level() >= FeatureLevel.V0_4) {
                boundAndRaise(mean);
            } else {
                bound(1L << widths.widest(pool, tier), false);
            }
            assign(
                    TopologyOrder.ZONE,
                    start,
                    end,
                    levelFor(TopologyOrder.ZONE, start, end, (double) total, mean, highestLevel),
                    false);
        }
        if (cluster.level() >= FeatureLevel.V0_4) {
            corrections.apply(this, targets, roles);
        }
    }

    /**
     * Computes the minimum and maximum bytes per failure domain, and the highest allowed fill ratio. That ratio is
     * normally the greater of the high-water mark and {@code mean}, the pool's mean fill ratio. It is raised if the
     * nodes cannot hold all data at that ratio, or the domains cannot hold the data that stays.
     */
    private void boundAndRaise(final double mean) {
        final double usual = highestLevel;
        highestLevel = limitLevel =
                Math.max(usual, 1 - (double) config.value(Setting.HEADROOM_PROTECT_PPM) / ChunkLoads.WHOLE_PPM);
        bound(widths.inUse(pool, tier), RebuildHeadroom.nodesApart(config));
        final double forAll = levelFor(TopologyOrder.NODE, start, end, (double) total, mean, limitLevel);
        final double forStaying =
                levelFor(TopologyOrder.ZONE, start, end, (double) sum(stayingLoad, start, end), mean, limitLevel);
        highestLevel = Math.max(Math.max(usual, levelUnderRule(mean)), Math.max(forAll, forStaying));
        findOverflow();
    }

    /**
     * Limits the overflow of each domain of the pool's survival rule, which a drain may not break. Returns the fill
     * ratio at which all data then fits, or 0 without a rule. Rebuilds are exempt, so lost data may go anywhere.
     */
    private double levelUnderRule(final double mean) {
        ruleLevel = SurvivableSpace.level(config, pool);
        if (ruleLevel == SurvivableSpace.NO_RULE) {
            return 0;
        }
        ruleBytes = maxBytes[ruleLevel];
        for (long left = widths.inUse(pool, tier); left != 0; left &= left - 1) {
            final int width = Long.numberOfTrailingZeros(left);
            ruleBytes = Math.max(ruleBytes, (double) total / width * Math.max(1, layouts.tolerance(pool, tier, width)));
        }
        boolean drains = false;
        for (int position = start; position < end; position++) {
            ruleBytes += roles[position] == BalanceRole.LOST ? (double) load(position) : 0;
            drains |= roles[position] == BalanceRole.LEAVES;
        }
        if (!drains) {
            ruleLevel = SurvivableSpace.NO_RULE;
            return 0;
        }
        overflow = (double) total;
        final double level = levelFor(TopologyOrder.ZONE, start, end, (double) total, mean, limitLevel);
        overflow = 0;
        return level;
    }

    /**
     * Sets {@code overflow} to the fewest bytes by which each brick, rack and zone must be allowed to exceed its
     * maximum share, so that all drained and rebuilt data fits. Leaves it at 0 if the data fits anyway, or cannot fit
     * on the nodes at all.
     */
    private void findOverflow() {
        double amount = (double) sum(stayingLoad, start, end);
        for (int position = start; position < end; position++) {
            amount += roles[position] == BalanceRole.LEAVES || roles[position] == BalanceRole.LOST
                    ? (double) load(position)
                    : 0;
        }
        amount -= (double) config.value(Setting.EXTENT_BYTES);
        if (heldAt(TopologyOrder.ZONE, start, end, highestLevel) >= amount
                || heldAt(TopologyOrder.NODE, start, end, highestLevel) < amount) {
            return;
        }
        double low = 0;
        double high = (double) total;
        for (int i = 0; i < BISECTION_STEPS; i++) {
            overflow = (low + high) / 2;
            if (heldAt(TopologyOrder.ZONE, start, end, highestLevel) < amount) {
                low = overflow;
            } else {
                high = overflow;
            }
        }
        overflow = high;
    }

    private void collect() {
        total = 0;
        highestFloor = 0;
        for (int position = start; position < end; position++) {
            final BalanceRole role = inputs.role(position);
            final long load = load(position);
            roles[position] = role;
            targets[position] = role == BalanceRole.LOST || role == BalanceRole.LEAVES ? 0 : load;
            total += load;
            floors[position] = role == BalanceRole.SHARES ? floorOf(position) : 0;
            if (floors[position] > 0) {
                highestFloor = Math.max(highestFloor, (double) floors[position] / capacity(position));
            }
        }
        if (disks.isAnyDegraded() && cluster.level() >= FeatureLevel.V0_4) {
            failing.lower(this, targets, widths.inUse(pool, tier), computedAtMs);
        } else if (disks.isAnyDegraded()) {
            sources.lower(this, targets, widths.widest(pool, tier));
        }
        sharingCapacity[start] = leftOutLoad[start] = stayingLoad[start] = 0;
        for (int position = start; position < end; position++) {
            final boolean isSharing = roles[position] == BalanceRole.SHARES;
            sharingCapacity[position + 1] = sharingCapacity[position] + (isSharing ? capacity(position) : 0);
            leftOutLoad[position + 1] = leftOutLoad[position] + (isSharing ? 0 : targets[position]);
            stayingLoad[position + 1] = stayingLoad[position] + targets[position];
        }
    }

    private long floorOf(final int position) {
        final long local = inputs.local(position);
        if (local == 0) {
            return 0;
        }
        return Math.min(
                Math.min(local, load(position)), ConfigTable.share(capacity(position), LocalChunks.keptPpm(config)));
    }

    /**
     * Computes the minimum and maximum bytes per failure domain at each topology level.
     *
     * @param widthSet has bit w set if extents of w segments exist.
     * @param isOnePerNode whether a node may hold only one segment of an extent.
     */
    private void bound(final long widthSet, final boolean isOnePerNode) {
        for (int at = TopologyOrder.NODE; at < LEVELS; at++) {
            int domains = 0;
            double largest = 0;
            for (int from = start, to; from < end; from = to) {
                to = order.end(from, at);
                final double full = heldWithoutBounds(from, to, highestLevel);
                domains += full > 0 && mayHoldSegments(from, to) ? 1 : 0;
                if (full > largest) {
                    largest = full;
                }
            }
            binds[at] = widthSet >>> 2 != 0 && domains > 1;
            if (binds[at]) {
                minBytes[at] = 0;
                maxBytes[at] = Double.MAX_VALUE;
                for (long left = widthSet & ~1L; left != 0; left &= left - 1) {
                    final int width = Long.numberOfTrailingZeros(left);
                    final int segments = isOnePerNode && at == TopologyOrder.NODE ? 1 : Math.ceilDiv(width, domains);
                    minBytes[at] = Math.max(minBytes[at], (double) total / width * Math.floorDiv(width, domains));
                    maxBytes[at] = Math.min(maxBytes[at], (double) total / width * segments);
                }
                minBytes[at] = Math.min(minBytes[at], maxBytes[at]);
                binds[at] = minBytes[at] > 0 || largest > maxBytes[at];
            }
        }
    }

    /**
     * Returns whether any chunk in the position range is to be filled evenly with the others, or is to keep some of its
     * reported segments. An emptied disk may still measure a few thin bytes, which must not count. Always true below
     * feature level 4.
     */
    private boolean mayHoldSegments(final int from, final int to) {
        boolean may = cluster.level() < FeatureLevel.V0_4 || sum(sharingCapacity, from, to) > 0;
        for (int position = from; !may && position < to; position++) {
            may = targets[position] > 0 && inputs.reported(position) > 0;
        }
        return may;
    }

    /**
     * Returns the bytes that the chunks in a position range would hold at the fill ratio {@code level}, with each
     * failure domain of topology level {@code at} and below kept between its minimum and maximum bytes.
     */
    private double heldAt(final int at, final int from, final int to, final double level) {
        if (at == CHUNKS) {
            return heldWithoutBounds(from, to, level);
        }
        if (!binds[at]) {
            return heldAt(at - 1, from, to, level);
        }
        double held = 0;
        for (int first = from; first < to; first = order.end(first, at)) {
            final int last = order.end(first, at);
            held += bounded(at, first, last, heldAt(at - 1, first, last, level));
        }
        return held;
    }

    private double heldWithoutBounds(final int from, final int to, final double level) {
        double held = level * sum(sharingCapacity, from, to) + sum(leftOutLoad, from, to);
        for (int position = from; level < highestFloor && position < to; position++) {
            held += Math.max(0, floors[position] - level * sum(sharingCapacity, position, position + 1));
        }
        return held;
    }

    private double bounded(final int at, final int from, final int to, final double amount) {
        final double now = (double) sum(stayingLoad, from, to);
        final double most = Math.max(maxBytes[at], now) + (at == TopologyOrder.NODE ? 0 : overflow);
        return Math.clamp(
                amount, Math.min(minBytes[at], now), at == ruleLevel ? Math.min(most, Math.max(ruleBytes, now)) : most);
    }

    /**
     * Returns the fill ratio at which the chunks in a position range would hold {@code amount} bytes, within the limits
     * of failure domains up to topology level {@code at}. Tries {@code guess} first, then bisects between 0 and
     * {@code highest}.
     */
    private double levelFor(
            final int at, final int from, final int to, final double amount, final double guess, final double highest) {
        if (Math.abs(heldAt(at, from, to, guess) - amount) <= amount / (1L << BISECTION_STEPS)) {
            return guess;
        }
        double low = 0;
        double high = highest;
        for (int i = 0; i < BISECTION_STEPS; i++) {
            final double middle = (low + high) / 2;
            if (heldAt(at, from, to, middle) < amount) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return high;
    }

    private void assign(final int at, final int from, final int to, final double level, final boolean isBound) {
        if (at == CHUNKS) {
            for (int position = from; position < to; position++) {
                if (roles[position] == BalanceRole.SHARES) {
                    targets[position] = Math.max(floors[position], Math.round(level * capacity(position)));
                    roles[position] = isBound ? BalanceRole.BOUND : BalanceRole.SHARES;
                }
            }
        } else if (!binds[at]) {
            assign(at - 1, from, to, level, isBound);
        } else {
            for (int first = from; first < to; first = order.end(first, at)) {
                assignDomain(at, first, order.end(first, at), level, isBound);
            }
        }
    }

    private void assignDomain(final int at, final int from, final int to, final double level, final boolean isBound) {
        final double free = heldAt(at - 1, from, to, level);
        final double amount = bounded(at, from, to, free);
        final double now = (double) sum(stayingLoad, from, to);
        isAnyBoundBroken |=
                Math.abs(now - Math.clamp(now, minBytes[at], maxBytes[at])) > config.value(Setting.EXTENT_BYTES);
        // A domain that cannot shed its data stays above the high-water mark.
        final double own = levelFor(at - 1, from, to, amount, level, limitLevel);
        assign(at - 1, from, to, own, isBound || Math.abs(amount - free) > config.value(Setting.EXTENT_BYTES));
    }

    private static long sum(final long[] before, final int from, final int to) {
        return before[to] - before[from];
    }

    /** Returns the pool's index in the pool table. */
    int pool() {
        return pool;
    }

    /** Returns the extent widths (segments per extent) in use, with bit w set for width w. */
    long widths() {
        return widths.inUse(pool, tier);
    }

    /**
     * Returns whether the pool's tier holds written thin-provisioned data, whose space usage changes without any move
     * or allocation.
     */
    boolean hasThinData() {
        return inputs.hasThinData();
    }

    /**
     * Returns whether any failure domain holds more or less data, by over one extent, than it could if every extent
     * were spread evenly over the domains. Data to be evacuated or rebuilt is excluded. If so, the computed limits of
     * the other domains may be too tight.
     */
    boolean isAnyBoundBroken() {
        return isAnyBoundBroken;
    }

    PlanInputs inputs() {
        return inputs;
    }

    TargetCorrections corrections() {
        return corrections;
    }

    /**
     * Returns whether rebalancing aims to make the chunk as full as the others, as far as spreading extents over
     * failure domains allows.
     */
    boolean isLevelled(final int position) {
        return roles[position] == BalanceRole.SHARES || roles[position] == BalanceRole.BOUND;
    }

    /** Returns the index of the pool's first chunk in topology order. */
    public int start() {
        return start;
    }

    /** Returns the index after the pool's last chunk in topology order. */
    public int end() {
        return end;
    }

    public int tier() {
        return tier;
    }

    /** Returns the row of the chunk at a topology position. */
    public int chunk(final int position) {
        return order.chunk(position);
    }

    public long capacity(final int position) {
        return inputs.capacity(position);
    }

    /**
     * Returns the estimated bytes that the chunk will store once all running moves finish, excluding the unwritten
     * parts of thin segments; see {@link ChunkLoads}.
     */
    public long load(final int position) {
        return inputs.load(position);
    }

    /**
     * Returns the bytes below which rebalancing does not empty the chunk: its replicas of volumes attached to its node,
     * up to a configured share of its capacity.
     */
    long floor(final int position) {
        return floors[position];
    }

    public long target(final int position) {
        return targets[position];
    }

    /**
     * Returns the bytes that the chunk would hold at the highest fill ratio to which moves may fill chunks: the
     * high-water mark, or more if the pool's data does not fit below it.
     */
    public long highestLoad(final int position) {
        return Math.round(highestLevel * capacity(position));
    }

    public BalanceRole role(final int position) {
        return roles[position];
    }

    /**
     * Returns whether the chunk takes part in rebalancing, even if it is temporarily unavailable. Lost, draining and
     * excluded chunks do not; one with a degraded disk does only if its target differs from its load.
     */
    public boolean takesPart(final int position) {
        return roles[position] == BalanceRole.SHARES
                || roles[position] == BalanceRole.BOUND
                || (roles[position] == BalanceRole.AILING && targets[position] != load(position));
    }

    /** Returns whether data should move off the chunk because its disk is failing. */
    boolean isFailingSource(final int position) {
        return roles[position] == BalanceRole.AILING && targets[position] < load(position);
    }

    /**
     * Returns whether data should move off the chunk because its disk is failing, even if that fills other chunks
     * beyond their target loads. Always false below feature level 4.
     */
    boolean mayExceedTargets(final int position) {
        return cluster.level() >= FeatureLevel.V0_4 && isFailingSource(position);
    }

    /** Returns the unwritten share of the thin segments in the pool's tier, in parts per million of their full size. */
    long thinSparsePpm() {
        return inputs.thinSparsePpm();
    }
}
