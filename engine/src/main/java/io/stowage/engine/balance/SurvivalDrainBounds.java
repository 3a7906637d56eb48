package io.stowage.engine.balance;

import io.stowage.codecs.Feasibility;
import io.stowage.codecs.SurvivalRule;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.spread.SpreadReports;
import io.stowage.engine.spread.SpreadSums;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpreadTable;
import io.stowage.engine.state.Tables;
import java.util.Arrays;

/**
 * Decides from byte totals whether a pool's survival rule lets a drain complete. {@link DrainBounds} supplies the
 * hosts. A segment may move within its domain, or to a domain with fewer siblings than the layout's tolerance.
 * Rebuilds are exempt, so only the segments on responsive chunks count as moving.
 *
 * <p>The drain is <b>feasible</b> if, for every layout in use,
 *
 * <ul>
 *   <li>the free space that a segment's siblings cannot block takes all data to be moved or rebuilt, or
 *   <li>the remaining hosts could hold all data in that layout under the rule, so that {@link SpaceForDrains} can free
 *       the space.
 * </ul>
 *
 * It is <b>infeasible</b> if too few hosts remain for a layout, or if the domains cannot take the moving data within
 * their shares. Data that does not meet the rule may exceed these shares, so this answer needs spread reports that show
 * none. Otherwise the result is unknown.
 */
final class SurvivalDrainBounds {
    private static final SpreadTable.Level[] LEVELS = SpreadTable.Level.values();

    private final Tables tables;
    private final TopologyOrder order;
    private final BalanceTargets targets;
    private final SpreadReports reports;
    private final SpreadSums reported;

    // Bytes, indexed by host.
    private final long[] staying;
    private final long[] free;
    private final long[] usable;
    private final long[] sizes;

    // Indexed by domain.
    private final int[] starts;
    private final int[] firstHosts;
    private final int[] hostsNow;
    private final int[] hostsLeft;
    private final long[] moving;

    /** By the number of siblings: the most free bytes that they can block. */
    private final long[] blocked = new long[Limits.MAX_SEGMENTS_PER_EXTENT];

    private int rule;
    private int hosts;
    private int domains;
    private long movingBytes;
    private long missingBytes;
    private boolean fitsBySums = true;
    private int unprotectedWidth;

    SurvivalDrainBounds(final Tables tables, final TopologyOrder order, final BalanceTargets targets) {
        this.tables = tables;
        this.order = order;
        this.targets = targets;
        reports = new SpreadReports(tables);
        reported = new SpreadSums(tables);
        final int chunks = tables.chunks.capacity();
        staying = new long[chunks];
        free = new long[chunks];
        usable = new long[chunks];
        sizes = new long[chunks];
        starts = new int[chunks];
        firstHosts = new int[chunks + 1];
        hostsNow = new int[chunks];
        hostsLeft = new int[chunks];
        moving = new long[chunks];
    }

    /** Starts on the pool and tier for which the targets were computed. */
    void clear() {
        rule = (int) tables.config.value(Setting.SURVIVE_LOSS_OF, targets.pool());
        if (rule == SurvivalRule.NODE.value() && RebuildHeadroom.nodesApart(tables.config)) {
            // No move can put two segments on a node anyway.
            rule = SurvivalRule.NONE.value();
        }
        hosts = domains = unprotectedWidth = 0;
        movingBytes = missingBytes = 0;
        fitsBySums = true;
    }

    /**
     * Adds the host that starts at a topology position. The byte counts are those of {@link DrainBounds}.
     *
     * @param isLeft whether the host holds data or accepts segments after the drain.
     */
    void addHost(
            final int position,
            final boolean isLeft,
            final long movingOff,
            final long stayingBytes,
            final long freeBytes,
            final long usableBytes,
            final long sizeBytes) {
        if (rule == SurvivalRule.NONE.value() || (!isLeft && movingOff == 0)) {
            return;
        }
        final int start = order.start(position, rule - 1);
        if (domains == 0 || starts[domains - 1] != start) {
            starts[domains] = start;
            firstHosts[domains] = hosts;
            hostsNow[domains] = hostsLeft[domains] = 0;
            moving[domains++] = 0;
        }
        staying[hosts] = stayingBytes;
        free[hosts] = freeBytes;
        usable[hosts] = usableBytes;
        sizes[hosts++] = sizeBytes;
        firstHosts[domains] = hosts;
        hostsNow[domains - 1]++;
        hostsLeft[domains - 1] += isLeft ? 1 : 0;
        moving[domains - 1] += movingOff;
        movingBytes += movingOff;
    }

    /**
     * Returns whether the rule lets the drain complete. Call it once, after all hosts are added.
     *
     * @param totalBytes all data of the pool's tier.
     * @param competingBytes the data that is to be moved or rebuilt, or may have to be.
     * @param maxBytesPerHost one segment of every extent.
     */
    Feasibility evaluate(
            final long totalBytes, final long competingBytes, final long maxBytesPerHost, final long nowMs) {
        if (movingBytes == 0 || domains == 1 || targets.widths() == 0) {
            return Feasibility.YES;
        }
        sortUsable(competingBytes, maxBytesPerHost);
        long withoutMoreMoves = 0;
        long withMoreMoves = 0;
        double largestShare = 0;
        boolean areKnown = true;
        for (long left = targets.widths(); left != 0; left &= left - 1) {
            final int width = Long.numberOfTrailingZeros(left);
            // A single replica may move to any domain.
            final int tolerance = Math.max(1, tables.layouts.tolerance(targets.pool(), targets.tier(), width));
            final boolean isKnown = width <= 2 || tables.layouts.isKnown(targets.pool(), targets.tier(), width);
            final int least = isKnown ? tolerance : 1;
            withoutMoreMoves = Math.max(withoutMoreMoves, competingBytes - unblockedBytes(width, least));
            withMoreMoves = Math.max(withMoreMoves, totalBytes - heldAtMost(width, least, totalBytes));
            largestShare = Math.max(largestShare, (double) tolerance / width);
            areKnown &= isKnown;
            if (places(hostsNow, tolerance) >= width && places(hostsLeft, tolerance) < width) {
                unprotectedWidth = width;
            }
        }
        missingBytes = Math.min(withoutMoreMoves, withMoreMoves);
        if (missingBytes == 0) {
            unprotectedWidth = 0;
            return Feasibility.YES;
        }
        final long lackingBytes =
                movingBytes - takenAtMost((long) Math.ceil(largestShare * totalBytes), maxBytesPerHost);
        fitsBySums = lackingBytes <= 0 && unprotectedWidth == 0;
        missingBytes = fitsBySums ? missingBytes : Math.max(0, lackingBytes);
        return !fitsBySums && areKnown && isMetByAllData(nowMs) ? Feasibility.NO : Feasibility.NOT_KNOWN;
    }

    /** Sorts the usable bytes of each domain's hosts. One that can hold a segment of every extent never gets full. */
    private void sortUsable(final long competingBytes, final long maxBytesPerHost) {
        for (int host = 0; host < hosts; host++) {
            if (usable[host] > 0 && staying[host] + usable[host] >= maxBytesPerHost + competingBytes - movingBytes) {
                usable[host] = Math.max(usable[host], competingBytes);
            }
        }
        for (int domain = 0; domain < domains; domain++) {
            Arrays.sort(usable, firstHosts[domain], firstHosts[domain + 1]);
        }
    }

    /**
     * Returns the usable bytes that are open to a moving segment wherever its siblings are. Each sibling blocks its
     * host, and as many as the tolerance block their whole domain, unless the segment is there too.
     */
    private long unblockedBytes(final int width, final int tolerance) {
        Arrays.fill(blocked, 0);
        long all = 0;
        for (int domain = 0; domain < domains; domain++) {
            final int end = firstHosts[domain + 1];
            long whole = 0;
            for (int host = firstHosts[domain]; host < end; host++) {
                whole += usable[host];
            }
            all += whole;
            final int blockingAll = moving[domain] == movingBytes ? width : tolerance;
            for (int siblings = width - 1; siblings > 0; siblings--) {
                long onHosts = 0;
                for (int here = 1; here <= Math.min(siblings, Math.min(blockingAll, hostsNow[domain])); here++) {
                    onHosts += usable[end - here];
                    blocked[siblings] = Math.max(
                            blocked[siblings], blocked[siblings - here] + (here == blockingAll ? whole : onHosts));
                }
            }
        }
        return all - blocked[width - 1];
    }

    /** Returns how much of the data the remaining hosts could hold under the rule, if all of it had one layout. */
    private long heldAtMost(final int width, final int tolerance, final long totalBytes) {
        final long oneOfEachBytes = Math.ceilDiv(totalBytes, width);
        long held = 0;
        for (int domain = 0; domain < domains; domain++) {
            long onHosts = 0;
            for (int host = firstHosts[domain]; host < firstHosts[domain + 1]; host++) {
                onHosts += Math.min(sizes[host], oneOfEachBytes);
            }
            held += Math.min(onHosts, tolerance * oneOfEachBytes);
        }
        return held;
    }

    /** Returns the bytes that the domains could take, if none ends above both its share and what it holds now. */
    private long takenAtMost(final long shareBytes, final long maxBytesPerHost) {
        long taken = 0;
        for (int domain = 0; domain < domains; domain++) {
            long stayingBytes = 0;
            long onHosts = 0;
            for (int host = firstHosts[domain]; host < firstHosts[domain + 1]; host++) {
                stayingBytes += staying[host];
                onHosts += Math.min(free[host], maxBytesPerHost - staying[host]);
            }
            taken += Math.min(onHosts, Math.max(shareBytes - stayingBytes, moving[domain]));
        }
        return taken;
    }

    /** Returns how many segments of one extent the domains may hold, with the given number of hosts in each. */
    private int places(final int[] hostsByDomain, final int tolerance) {
        int places = 0;
        for (int domain = 0; domain < domains; domain++) {
            places += Math.min(hostsByDomain[domain], tolerance);
        }
        return places;
    }

    private boolean isMetByAllData(final long nowMs) {
        reported.sum(targets.pool(), targets.tier(), nowMs);
        long surviving = 0;
        for (int losses = 1; losses < SpreadTable.LOSSES; losses++) {
            surviving += reported.survival(LEVELS[rule], losses);
        }
        return surviving > 0 && surviving == reports.extents(targets.pool(), targets.tier(), nowMs);
    }

    /**
     * Returns the free space that the drain lacks: a lower bound (possibly 0) unless it {@link #fitsBySums}, and
     * otherwise enough to guarantee it.
     */
    long missingBytes() {
        return missingBytes;
    }

    /** Returns false if the totals rule the drain out, assuming that all data meets the rule. */
    boolean fitsBySums() {
        return fitsBySums;
    }

    /** Returns the width of a layout for which too few hosts remain, or 0. */
    int unprotectedWidth() {
        return unprotectedWidth;
    }

    /**
     * Returns a topology position in the domain that most needs hosts or space. Space helps most where the data leaves,
     * because it may always stay in its domain. If all such domains are emptied, it helps in the fullest other one.
     */
    int lackingPosition() {
        int lacking = 0;
        long lackingRank = Long.MAX_VALUE;
        boolean isSource = false;
        for (int domain = 0; domain < domains; domain++) {
            long rank = unprotectedWidth != 0 ? hostsLeft[domain] : -moving[domain];
            for (int host = firstHosts[domain]; unprotectedWidth == 0 && host < firstHosts[domain + 1]; host++) {
                rank += free[host];
            }
            final boolean loses = unprotectedWidth != 0 ? hostsLeft[domain] < hostsNow[domain] : moving[domain] > 0;
            if ((unprotectedWidth != 0 || hostsLeft[domain] > 0) && (loses == isSource ? rank < lackingRank : loses)) {
                lacking = domain;
                lackingRank = rank;
                isSource = loses;
            }
        }
        return starts[lacking];
    }
}
