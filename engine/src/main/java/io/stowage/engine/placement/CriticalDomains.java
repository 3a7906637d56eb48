package io.stowage.engine.placement;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.DomainPacking;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;

/**
 * Guides a new extent under the survival rule, so that the free space of {@link DomainPacking#extents} can be filled.
 * It is what {@link CriticalNodes} is without the rule.
 *
 * <p>Let g be the smallest number of segments per domain with which an extent fits, and N the number of extents that fit
 * with it. Each domain adds a term to the inequality of {@link DomainPacking}. That term is smaller for N - 1 than for
 * N, and so many segments are <i>due</i> in the domain: they cost nothing there. A <i>large</i> host has space for N
 * segments. If the domain has no space to spare on its other hosts, the due segments must go to the large ones. An
 * extent that takes the due segments, or consists of due segments, leaves space for N - 1 more.
 *
 * <p>Due segments are enforced as late as possible, so that the usual preferences choose first. Where the
 * {@link SpreadGuard} could close their zone or rack by then, they come first instead.
 */
final class CriticalDomains {
    /** By concavity, fewer than twice the width are due. A domain has at most twice as many listed hosts as are due. */
    static final int MAX_DOMAINS = 2 * Limits.MAX_SEGMENTS_PER_EXTENT;

    static final int MAX_HOSTS = 2 * MAX_DOMAINS;

    private final ConfigTable config;
    private final ChunkTable chunks;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final DomainCounts placed;
    private final DomainPacking packing;
    private final int[] hostStarts;
    private final Due[] dues = new Due[MAX_DOMAINS];
    private final int[] largeHostStarts = new int[MAX_HOSTS];
    private final NothingDueCache cache;
    private PlacementRequest request = new PlacementRequest();
    private int level;
    private boolean areNodesApart;
    private int perDomain;
    private long fitting;
    private int dueDomains;
    private int largeHosts;
    private int segmentsLeft;

    /** The number of segments, counted from the last, that go where one is due as long as any is. */
    private int dueFirst;

    /** The segments that are due in one domain. */
    private static final class Due {
        private int start;
        private int firstLargeHost;
        private int endOfLargeHosts;
        private int onAnyHost;
        private int onLargeHosts;
        private int leftOnAnyHost;
        private int leftOnLargeHosts;
    }

    /** Creates the guide. The caller counts the extent's segments in {@code placed}. */
    CriticalDomains(final Tables tables, final CandidateIndex index, final DomainCounts placed) {
        config = tables.config;
        chunks = tables.chunks;
        limits = tables.limits;
        this.index = index;
        this.placed = placed;
        order = index.order();
        cache = new NothingDueCache(index.fill());
        packing = new DomainPacking(chunks.capacity());
        hostStarts = new int[chunks.capacity()];
        Arrays.setAll(dues, i -> new Due());
    }

    /** Finds the due segments of the next extent, which must fit with {@code tolerance} segments in a domain. */
    void find(final PlacementRequest newRequest, final int topologyLevel, final int tolerance) {
        request = newRequest;
        level = topologyLevel;
        areNodesApart = RebuildHeadroom.nodesApart(config);
        dueDomains = 0;
        largeHosts = 0;
        perDomain = cache.perDomain(newRequest, topologyLevel, areNodesApart);
        if (perDomain != NothingDueCache.UNKNOWN) {
            fitting = Long.MAX_VALUE;
            return;
        }
        measure();
        perDomain = 1;
        while ((fitting = packing.best(request.width(), perDomain)) == 0 && perDomain < tolerance) {
            perDomain++;
        }
        // The last extent strands nothing.
        for (int domain = 0; domain < packing.domains() && fitting > 1; domain++) {
            addDue(domain);
        }
        if (largeHosts == 0 && needsEveryDomain()) {
            // The limit for each domain enforces this by itself.
            dueDomains = 0;
        }
        // With more domains than g needs, a single freed segment could allow a smaller g.
        final boolean isLeast = (perDomain - 1) * packing.domains() < request.width();
        cache.remember(newRequest, perDomain, isLeast && dueDomains == 0 ? stableSegments() : 0);
    }

    private void measure() {
        final int tier = SpaceClass.tier(request.spaceClass());
        final int poolEnd = order.poolEnd(request.pool());
        packing.clear();
        for (int start = order.poolStart(request.pool()); start < poolEnd; start = endOfHost(start)) {
            long segments = 0;
            boolean isEligible = false;
            for (int position = start; position < endOfHost(start); position++) {
                final int chunk = order.chunk(position);
                if (index.isEligible(chunk) && chunks.offers(chunk, tier) && !request.isExcluded(chunk)) {
                    isEligible = true;
                    segments += Math.max(0, limits.freeBytes(chunk, request.limitedClass(), false))
                            / request.segmentBytes();
                }
            }
            if (isEligible) {
                hostStarts[packing.hosts()] = start;
                packing.addHost(segments);
            }
            if (endOfHost(start) == order.end(start, level)) {
                packing.endDomain();
            }
        }
    }

    private void addDue(final int domain) {
        final int endOfHosts = packing.firstHost(domain + 1);
        long placesAfterwards = 0;
        int large = 0;
        for (int host = packing.firstHost(domain); host < endOfHosts; host++) {
            placesAfterwards += Math.min(packing.freeSegments(host), fitting - 1);
            large += packing.freeSegments(host) >= fitting ? 1 : 0;
        }
        final long term = Math.min(perDomain * fitting, placesAfterwards + large);
        final long termAfterwards = Math.min(perDomain * (fitting - 1), placesAfterwards);
        if (term == termAfterwards) {
            return;
        }
        final Due due = dues[dueDomains++];
        due.start = order.start(hostStarts[packing.firstHost(domain)], level);
        due.onAnyHost = (int) Math.min(term - termAfterwards, placesAfterwards - termAfterwards);
        due.onLargeHosts = (int) (term - termAfterwards) - due.onAnyHost;
        due.firstLargeHost = largeHosts;
        for (int host = packing.firstHost(domain); host < endOfHosts && due.onLargeHosts > 0; host++) {
            if (packing.freeSegments(host) >= fitting) {
                largeHostStarts[largeHosts++] = hostStarts[host];
            }
        }
        due.endOfLargeHosts = largeHosts;
    }

    private boolean needsEveryDomain() {
        return perDomain * packing.domains() == request.width();
    }

    /** Starts the extent's segments, with all that are due still to be placed. */
    void startAgain() {
        segmentsLeft = request.segments();
        dueFirst = 0;
        for (int i = 0; i < dueDomains; i++) {
            dues[i].leftOnAnyHost = dues[i].onAnyHost;
            dues[i].leftOnLargeHosts = dues[i].onLargeHosts;
        }
    }

    /** Places the due segments before all others, except one for a preferred chunk. */
    void placeDueFirst() {
        dueFirst = request.segments() - (request.preferred() == RowTable.NONE ? 0 : 1);
    }

    void onPlaced(final int position) {
        segmentsLeft--;
        for (int i = 0; i < dueDomains; i++) {
            final Due due = dues[i];
            if (due.start != order.start(position, level)) {
                continue;
            }
            if (due.leftOnLargeHosts > 0 && isOnLargeHost(due, position)) {
                due.leftOnLargeHosts--;
            } else if (due.leftOnAnyHost > 0) {
                due.leftOnAnyHost--;
            }
        }
    }

    private boolean isOnLargeHost(final Due due, final int position) {
        for (int host = due.firstLargeHost; host < due.endOfLargeHosts; host++) {
            if (position >= largeHostStarts[host] && position < endOfHost(largeHostStarts[host])) {
                return true;
            }
        }
        return false;
    }

    /** Removes from a region where the next segment would exceed g, or take the place of one that is due. */
    void restrict(final Region region) {
        placed.excludeFull(region, perDomain);
        int allDue = 0;
        for (int i = 0; i < dueDomains; i++) {
            allDue += dues[i].leftOnAnyHost + dues[i].leftOnLargeHosts;
        }
        final boolean allowsOnlyDue = allDue >= segmentsLeft || (allDue > 0 && segmentsLeft <= dueFirst);
        int gap = order.poolStart(request.pool());
        for (int i = 0; i < dueDomains; i++) {
            final Due due = dues[i];
            if (due.leftOnAnyHost + due.leftOnLargeHosts == 0) {
                continue;
            }
            if (due.leftOnAnyHost == 0 && (allowsOnlyDue || placed.at(due.start) + due.leftOnLargeHosts >= perDomain)) {
                excludeSmallHosts(region, due);
            }
            if (allowsOnlyDue) {
                region.exclude(gap, due.start);
                gap = order.end(due.start, level);
            }
        }
        if (allowsOnlyDue) {
            region.exclude(gap, order.poolEnd(request.pool()));
        }
    }

    private void excludeSmallHosts(final Region region, final Due due) {
        int gap = due.start;
        for (int host = due.firstLargeHost; host < due.endOfLargeHosts; host++) {
            region.exclude(gap, largeHostStarts[host]);
            gap = endOfHost(largeHostStarts[host]);
        }
        region.exclude(gap, order.end(due.start, level));
    }

    /** Returns g, the most segments that the extent may have in a domain. */
    int perDomain() {
        return perDomain;
    }

    /** Returns N, or {@link Long#MAX_VALUE} if it was not computed because no host can be large. */
    long fitting() {
        return fitting;
    }

    /** Makes the next {@link #find} scan the pool, so that {@link #fitting} is exact. */
    void forget() {
        cache.clear();
    }

    private int endOfHost(final int start) {
        return areNodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
    }

    /**
     * Returns how many segments can be added or removed before one could be due. Each changes N, and the free space of
     * one host and domain, by at most one.
     */
    private long stableSegments() {
        long stable = fitting - 2;
        for (int domain = 0; domain < packing.domains(); domain++) {
            long free = 0;
            for (int host = packing.firstHost(domain); host < packing.firstHost(domain + 1); host++) {
                free += packing.freeSegments(host);
                stable = Math.min(stable, (fitting - 1 - packing.freeSegments(host)) / 2);
            }
            if (!needsEveryDomain()) {
                stable = Math.min(stable, (perDomain * (fitting - 1) - free) / (perDomain + 1));
            }
        }
        return Math.max(0, stable);
    }
}
