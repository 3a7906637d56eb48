package io.stowage.engine.balance;

import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.Feasibility;
import io.stowage.codecs.Health;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Decides from byte totals whether a drain can complete. A <i>host</i> is a node, or a chunk if segments may share a
 * node; it holds at most one segment of an extent.
 *
 * <p>A segment is stuck only if its siblings occupy all r hosts with free space, for some r below the largest width.
 * The drain is therefore <b>feasible</b> if, for each r,
 *
 * <ul>
 *   <li>the free space outside the r emptiest hosts can take all data to be moved or rebuilt, or
 *   <li>the capacity outside the r largest hosts can hold what {@link WidthMix} requires there, so that
 *       {@link SpaceForDrains} can free the space.
 * </ul>
 *
 * It is also feasible if each node has space for its own drained segments plus all that can arrive from elsewhere. It
 * is <b>infeasible</b> if too few hosts remain, if they are too small even for the narrowest extents without any
 * rebuild, or if it needs space that rebuilds take first. Otherwise the result is unknown.
 *
 * <p>In a pool with a survival rule, the drain must also pass {@link SurvivalDrainBounds}.
 */
public final class DrainBounds {
    private final ChunkTable chunks;
    private final ConfigTable config;
    private final SpaceLimits limits;
    private final ChunkLoads loads;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final BalanceTargets targets;
    private final WidthMix mix;
    private final SurvivalDrainBounds survival;

    // Bytes, indexed by host.
    private final long[] staying;
    private final long[] leaving;
    private final long[] lost;
    private final long[] free;
    private final long[] sorted;

    /** Free bytes minus one segment per chunk, because a chunk's remainder may be too small for a segment. */
    private final long[] usable;

    /**
     * Load plus free bytes, minus two segments per chunk, because moves that free space go only to a chunk with more of
     * it.
     */
    private final long[] sizes;

    private int hosts;
    private int hostsLeft;
    private int eligibleChunks;
    private long totalBytes;
    private long leavingBytes;
    private long lostBytes;
    private long arrivingBytes;
    private long unresponsiveBytes;
    private long fullestBytes;
    private long missingBytes;
    private boolean isLimitedByRule;

    /** The bytes on the current host's draining chunks that are responsive, and so are moved rather than rebuilt. */
    private long movingOffHost;

    public DrainBounds(final Tables tables, final CandidateIndex index, final BalanceTargets targets) {
        chunks = tables.chunks;
        config = tables.config;
        limits = tables.limits;
        loads = tables.loads;
        this.index = index;
        order = index.order();
        this.targets = targets;
        staying = new long[chunks.capacity()];
        leaving = new long[chunks.capacity()];
        mix = new WidthMix(tables);
        survival = new SurvivalDrainBounds(tables, order, targets);
        lost = new long[chunks.capacity()];
        sorted = new long[chunks.capacity()];
        free = new long[chunks.capacity()];
        usable = new long[chunks.capacity()];
        sizes = new long[chunks.capacity()];
    }

    /**
     * Returns whether draining the chunk rows selected by {@code leaves} can complete. The targets must have been
     * computed for the same selection.
     */
    public Feasibility evaluate(final IntPredicate leaves, final long nowMs) {
        collect(leaves);
        mix.measure(targets, nowMs);
        final long maxBytesPerHost = Math.max(fullestBytes, Math.ceilDiv(totalBytes, mix.narrowest()));
        final boolean staysOnItsNodes = staysOnItsNodes(maxBytesPerHost);
        final Feasibility byHosts = evaluateHosts(maxBytesPerHost, staysOnItsNodes);
        final Feasibility byRule = staysOnItsNodes
                ? Feasibility.YES
                : survival.evaluate(totalBytes, leavingBytes + lostBytes + unresponsiveBytes, maxBytesPerHost, nowMs);
        isLimitedByRule = byRule != Feasibility.YES && isWorseByRule(byHosts);
        if (isLimitedByRule) {
            missingBytes = Math.max(survival.missingBytes(), byHosts == Feasibility.NO ? missingBytes : 0);
        }
        return byHosts == Feasibility.NO || byRule == Feasibility.YES ? byHosts : byRule;
    }

    /** Returns whether the survival rule, which does not guarantee the drain, needs more than the hosts do. */
    private boolean isWorseByRule(final Feasibility byHosts) {
        if (survival.fitsBySums()) {
            return byHosts != Feasibility.NO && survival.missingBytes() > missingBytes;
        }
        return byHosts != Feasibility.NO || survival.unprotectedWidth() != 0 || survival.missingBytes() > missingBytes;
    }

    private Feasibility evaluateHosts(final long maxBytesPerHost, final boolean staysOnItsNodes) {
        final int widest = mix.widest();
        missingBytes = leavingBytes;
        for (int host = 0; host < hosts; host++) {
            missingBytes -= Math.min(free[host], maxBytesPerHost - staying[host]);
        }
        if (missingBytes > 0 || eligibleChunks == 0 || hostsLeft < widest) {
            missingBytes = Math.max(0, missingBytes);
            return Feasibility.NO;
        }
        missingBytes = staysOnItsNodes ? 0 : missingForGuarantee(widest);
        if (missingBytes == 0) {
            return Feasibility.YES;
        }
        final long lackingBytes = mix.isKnown() ? provenMissingBytes() : 0;
        missingBytes = lackingBytes > 0 ? lackingBytes : missingBytes;
        return lackingBytes > 0 ? Feasibility.NO : Feasibility.NOT_KNOWN;
    }

    /**
     * Returns a lower bound on the bytes of space that the drain lacks. This is the shortage if nothing is rebuilt or,
     * if there is none, the shortage that the drain adds when lost chunks are rebuilt too. Zero or less means that no
     * shortage is proven.
     */
    private long provenMissingBytes() {
        final long withoutRebuilds = unplacedBytes(true, false);
        if (withoutRebuilds > 0 || lostBytes == 0) {
            return withoutRebuilds;
        }
        return unplacedBytes(false, false) - unplacedBytes(false, true) - segmentBytes();
    }

    /**
     * Estimates the bytes of the pool's tier that would not fit even in the best arrangement. A segment being copied
     * counts once.
     *
     * @param withLost whether data may stay on lost chunks.
     * @param withLeaving if true, data may stay on draining chunks and the worst mix of extent widths is assumed,
     *     giving an upper bound. If false, it must leave them and the best mix is assumed, giving a lower bound.
     */
    private long unplacedBytes(final boolean withLost, final boolean withLeaving) {
        long outside = 0;
        for (int host = 0; host < hosts; host++) {
            sorted[host] = staying[host] + free[host] + (withLost ? lost[host] : 0) + (withLeaving ? leaving[host] : 0);
            outside += sorted[host];
        }
        Arrays.sort(sorted, 0, hosts);
        final long bytes = totalBytes - Math.min(arrivingBytes, lostBytes + leavingBytes);
        long unplaced = 0;
        for (int largest = 0; largest < mix.widest(); largest++) {
            final long needed = withLeaving ? mix.maxBytesOutside(largest, bytes) : mix.minBytesOutside(largest, bytes);
            unplaced = Math.max(unplaced, needed - outside);
            outside -= sorted[hosts - 1 - largest];
        }
        return unplaced;
    }

    /**
     * Returns the free space that the last evaluated drain lacks: 0 if it is feasible, a lower bound (possibly 0) if it
     * is infeasible, and enough to guarantee it if its feasibility is unknown.
     */
    public long missingBytes() {
        return missingBytes;
    }

    /** Returns whether the pool's survival rule is why the last evaluated drain is not known to be feasible. */
    public boolean isLimitedByRule() {
        return isLimitedByRule;
    }

    /** Returns false if the totals show that the drain cannot keep all data within the pool's survival rule. */
    public boolean fitsRuleBySums() {
        return survival.fitsBySums();
    }

    /** Returns the width of a layout for which too few hosts remain under the survival rule, or 0. */
    public int unprotectedWidth() {
        return survival.unprotectedWidth();
    }

    /** Returns the row of a chunk in the domain that most needs hosts or space. Requires {@link #isLimitedByRule}. */
    public int lackingChunk() {
        return targets.chunk(survival.lackingPosition());
    }

    private void collect(final IntPredicate leaves) {
        survival.clear();
        hosts = hostsLeft = eligibleChunks = 0;
        totalBytes = leavingBytes = lostBytes = arrivingBytes = unresponsiveBytes = fullestBytes = 0;
        final long segmentBytes = segmentBytes();
        int end;
        for (int start = targets.start(); start < targets.end(); start = end) {
            end = RebuildHeadroom.nodesApart(config) ? order.end(start, TopologyOrder.NODE) : start + 1;
            staying[hosts] = leaving[hosts] = lost[hosts] = free[hosts] = usable[hosts] = sizes[hosts] = 0;
            final long totalBefore = totalBytes;
            boolean isLeft = false;
            movingOffHost = 0;
            for (int position = start; position < end; position++) {
                isLeft |= add(position, leaves, segmentBytes);
            }
            fullestBytes = Math.max(fullestBytes, totalBytes - totalBefore);
            leavingBytes += leaving[hosts];
            hostsLeft += isLeft ? 1 : 0;
            survival.addHost(start, isLeft, movingOffHost, staying[hosts], free[hosts], usable[hosts], sizes[hosts]);
            hosts++;
        }
    }

    /**
     * Adds a chunk's bytes to the totals of the pool and the current host. Returns true if {@code leaves} does not
     * select the chunk for draining, and it holds data or accepts new segments.
     */
    private boolean add(final int position, final IntPredicate leaves, final long segmentBytes) {
        final int chunk = targets.chunk(position);
        // A thin segment that stores nothing needs a destination too.
        final long load = Math.max(targets.load(position), Long.signum(loads.reported(chunk, targets.tier())));
        totalBytes += load;
        arrivingBytes += loads.arriving(chunk, targets.tier());
        if (leaves.test(chunk)) {
            leaving[hosts] += load;
            movingOffHost += chunks.health(chunk) < Health.DISCONNECTED.value() ? load : 0;
            return false;
        }
        if (targets.role(position) == BalanceRole.LOST) {
            lostBytes += load;
            lost[hosts] += load;
            return load > 0;
        }
        final boolean isUnresponsive = chunks.health(chunk) == Health.DISCONNECTED.value();
        final boolean takes = index.isEligible(chunk) && chunks.offers(chunk, targets.tier());
        final long freeBytes = takes ? Math.max(0, limits.limit(chunk, targets.tier(), true) - load) : 0;
        unresponsiveBytes += isUnresponsive ? load : 0;
        staying[hosts] += load;
        free[hosts] += freeBytes;
        usable[hosts] += Math.max(0, freeBytes - segmentBytes);
        sizes[hosts] += isUnresponsive ? 0 : load + Math.max(0, freeBytes - 2 * segmentBytes);
        eligibleChunks += takes ? 1 : 0;
        return takes || load > 0;
    }

    /**
     * Estimates the segment size, since only totals are reported: the extent size, or the largest mean segment size of
     * any chunk if that is greater.
     */
    private long segmentBytes() {
        long bytes = config.value(Setting.EXTENT_BYTES);
        for (int position = targets.start(); position < targets.end(); position++) {
            final int chunk = targets.chunk(position);
            bytes = Math.max(
                    bytes, loads.reported(chunk, targets.tier()) / Math.max(1, chunks.segments(chunk, targets.tier())));
        }
        return bytes;
    }

    private boolean staysOnItsNodes(final long maxBytesPerHost) {
        final long movingBytes = leavingBytes + lostBytes + unresponsiveBytes;
        for (int host = 0; host < hosts; host++) {
            if (leaving[host] > 0
                    && usable[host] < Math.min(movingBytes, maxBytesPerHost - staying[host] + unresponsiveBytes)) {
                return false;
            }
        }
        return true;
    }

    private long missingForGuarantee(final int widest) {
        Arrays.sort(usable, 0, hosts);
        Arrays.sort(sizes, 0, hosts);
        long usableOutside = 0;
        long sizeOutside = 0;
        for (int host = 0; host < hosts; host++) {
            usableOutside += usable[host];
            sizeOutside += sizes[host];
        }
        long missing = 0;
        for (int blocked = 0; blocked < widest; blocked++) {
            final long withoutMoreMoves = leavingBytes + lostBytes + unresponsiveBytes - usableOutside;
            final long withMoreMoves = mix.maxBytesOutside(blocked, totalBytes) - sizeOutside;
            missing = Math.max(missing, Math.min(withoutMoreMoves, withMoreMoves));
            usableOutside -= usable[hosts - 1 - blocked];
            sizeOutside -= sizes[hosts - 1 - blocked];
        }
        return missing;
    }
}
