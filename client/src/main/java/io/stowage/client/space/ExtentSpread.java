package io.stowage.client.space;

import static io.stowage.client.space.FleetView.BRICK;
import static io.stowage.client.space.FleetView.CHUNK;
import static io.stowage.client.space.FleetView.LEVELS;
import static io.stowage.client.space.FleetView.NODE;
import static io.stowage.client.space.FleetView.POOL;
import static io.stowage.client.space.FleetView.RACK;
import static io.stowage.client.space.FleetView.ZONE;

import java.util.function.IntToDoubleFunction;
import org.agrona.collections.Hashing;

/**
 * Evaluates one extent at a time: how many failures it survives, and whether a move would improve its spread or
 * locality. In this class, a <em>copy</em> is a segment that is current and reachable.
 */
final class ExtentSpread {
    /** The cap on the number of survivable failures that is counted. */
    static final int MAX_LOSSES = 3;

    static final int NO_MOVE = -1;

    private static final int MAX_WIDTH = Long.SIZE;

    private final FleetView view;

    /** The chunk ordinal (dense index) of each current, reachable segment of the loaded extent. */
    private final int[] copies = new int[MAX_WIDTH];

    /**
     * For each failure domain level and readable segment, the index of the first segment in the same failure domain,
     * which represents that domain.
     */
    private final int[][] firsts = new int[LEVELS][MAX_WIDTH];

    /** For each level, the number of readable segments in a failure domain, indexed by the domain's first segment. */
    private final int[][] sizes = new int[LEVELS][MAX_WIDTH];

    /** Scratch space: the domain of each segment at the level of the survival rule. */
    private final int[] segmentDomains = new int[MAX_WIDTH];

    private RuleDomains ruleDomains = RuleDomains.NONE;
    private boolean meetsRule;
    private long id;
    private int count;
    private int width;
    private int needed;
    private int tier;
    private int pool;

    /**
     * A bit for each failure domain level (node, rack and so on) at which two of the extent's segments share a domain.
     */
    private int sharedLevels;

    /** The ids of the attached node and the preferred zone; 0 if there is none. */
    private int node;

    private int zone;
    private boolean isLocal;

    /** The stop checks whose nodes hold any of the extent's segments, also a stale or unreachable one. */
    private int stoppingAny;

    /** The number of readable segments in the preferred zone beyond its required share; negative if it has too few. */
    private int zoneSurplus;

    ExtentSpread(final FleetView view) {
        this.view = view;
        for (int level = CHUNK; level < LEVELS; level++) {
            separate(level, MAX_WIDTH);
        }
    }

    void load(final int[] records, final int offset) {
        id = ExtentIndex.id(records, offset);
        width = ExtentIndex.width(records, offset);
        needed = ExtentIndex.needed(records, offset);
        tier = ExtentIndex.tier(records, offset);
        node = needed == 1 ? ExtentIndex.node(records, offset) : 0;
        zone = ExtentIndex.zone(records, offset);
        zoneSurplus = 0;
        isLocal = false;
        for (int levels = sharedLevels; levels != 0; levels &= levels - 1) {
            separate(Integer.numberOfTrailingZeros(levels), count);
        }
        count = 0;
        pool = 0;
        stoppingAny = 0;
        for (int i = 0; i < width; i++) {
            final int segment = ExtentIndex.segment(records, offset, i);
            final int chunk = segment < 0 ? ~segment : segment;
            pool = pool != 0 ? pool : view.pool(chunk);
            stoppingAny |= view.stopping(chunk);
            if (segment >= 0 && view.isReachable(segment)) {
                copies[count++] = segment;
                isLocal |= isOnNode(count - 1);
                zoneSurplus += isInZone(count - 1) ? 1 : 0;
            }
        }
        ruleDomains = view.ruleDomains(pool);
        meetsRule = !ruleDomains.hasRule() || leftAfterWorstLoss(records, offset) >= needed;
        zoneSurplus -= zoneShare();
        sharedLevels = 0;
        for (int i = 1; i < count; i++) {
            for (int other = 0; other < i; other++) {
                sharedLevels |= view.sharedLevels(copies[i], copies[other]);
            }
        }
        for (int levels = sharedLevels; levels != 0; levels &= levels - 1) {
            group(Integer.numberOfTrailingZeros(levels));
        }
    }

    /** Returns the most segments that the survival rule allows in one domain. */
    private int ruleLimit() {
        return width - needed;
    }

    /**
     * Returns how many current segments remain without the domain that has most of them. Unreachable ones count, because
     * they return with their data.
     */
    private int leftAfterWorstLoss(final int[] records, final int offset) {
        int current = 0;
        int listed = 0;
        int most = 0;
        for (int i = 0; i < width; i++) {
            final int chunk = ExtentIndex.segment(records, offset, i);
            if (chunk < 0) {
                // It is stale.
                continue;
            }
            current++;
            if (view.pool(chunk) != 0) {
                final int domain = view.domain(chunk, ruleDomains.level());
                int inDomain = 1;
                for (int other = 0; other < listed; other++) {
                    inDomain += segmentDomains[other] == domain ? 1 : 0;
                }
                segmentDomains[listed++] = domain;
                most = Math.max(most, inDomain);
            }
        }
        return current - most;
    }

    /** Returns how many segments the preferred zone should hold: a majority, or one of two, if the rule allows that. */
    private int zoneShare() {
        if (zone == 0) {
            return 0;
        }
        final int majority = Math.min(width / 2 + 1, Math.max(1, width - 1));
        return ruleDomains.hasRule() ? Math.min(majority, ruleLimit() * ruleDomains.inZone(zone)) : majority;
    }

    /**
     * Resets the scratch arrays for one failure domain level to their default: each of the first {@code copyCount}
     * segments is alone in its domain. That is true at most levels of most extents, so only the other levels need
     * grouping.
     */
    private void separate(final int level, final int copyCount) {
        for (int i = 0; i < copyCount; i++) {
            firsts[level][i] = i;
            sizes[level][i] = 1;
        }
    }

    private void group(final int level) {
        for (int i = 0; i < count; i++) {
            final int domain = view.domain(copies[i], level);
            int first = 0;
            while (view.domain(copies[first], level) != domain) {
                first++;
            }
            firsts[level][i] = first;
            sizes[level][i] = 0;
            sizes[level][first]++;
        }
    }

    long id() {
        return id;
    }

    /**
     * Returns the pool id of the first of the extent's chunks that the server has listed, or 0 if it has listed none of
     * them.
     */
    int pool() {
        return pool;
    }

    int tier() {
        return tier;
    }

    boolean isAttached() {
        return node != 0;
    }

    /** Returns whether the extent has an up-to-date, reachable replica on the node that uses its volume. */
    boolean isLocal() {
        return isLocal;
    }

    private boolean isOnNode(final int copy) {
        return node != 0 && view.domain(copies[copy], NODE) == node;
    }

    private boolean isInZone(final int copy) {
        return zone != 0 && view.domain(copies[copy], ZONE) == zone;
    }

    /** Returns whether the current segments survive the loss that the pool's rule names; true without a rule. */
    boolean meetsRule() {
        return meetsRule;
    }

    /** Returns the value that marks this extent's record if its move to improve spread is refused or fails. */
    char refusalMark() {
        return meetsRule ? view.refusalMark() : view.refusalMark(ruleDomains);
    }

    boolean isReadable() {
        return count >= needed;
    }

    boolean isDegraded() {
        return count < width;
    }

    /**
     * Returns how many failure domains of a level, such as nodes or racks, can fail at once in the worst case with the
     * extent still readable. The result is capped at {@link #MAX_LOSSES}, and is 0 for an extent that is already
     * unreadable.
     */
    int survives(final int level) {
        final int spare = count - needed;
        if ((sharedLevels & (1 << level)) == 0) {
            return Math.clamp(spare, 0, MAX_LOSSES);
        }
        int largest = 0;
        int second = 0;
        int third = 0;
        for (int i = 0; i < count; i++) {
            final int size = sizes[level][i];
            third = Math.max(third, Math.min(second, size));
            second = Math.max(second, Math.min(largest, size));
            largest = Math.max(largest, size);
        }
        if (spare < 0 || largest > spare) {
            return 0;
        }
        return largest + second > spare ? 1 : largest + second + third > spare ? 2 : MAX_LOSSES;
    }

    /**
     * Returns the bit mask of the stop checks (requests to take nodes down) whose nodes hold one of the extent's
     * current, reachable segments. For an unreadable extent, every segment counts, because its return may need any.
     */
    int stopping() {
        if (!isReadable()) {
            return stoppingAny;
        }
        int checks = 0;
        for (int i = 0; i < count; i++) {
            checks |= view.stopping(copies[i]);
        }
        return checks;
    }

    /**
     * Returns how many readable segments the extent would have beyond those needed if a set of nodes stopped; negative
     * if it would be unreadable. Segments on nodes in maintenance do not count either.
     *
     * @param check the bit index of the request to stop those nodes.
     * @param onlyVerified whether to count only disks that were checked against the extent table.
     */
    int spareAfterStop(final int check, final boolean onlyVerified) {
        int left = 0;
        for (int i = 0; i < count; i++) {
            final int chunk = copies[i];
            final boolean stays = (view.stopping(chunk) & (1 << check)) == 0 && !view.isInMaintenance(chunk);
            left += stays && (!onlyVerified || view.isVerified(chunk)) ? 1 : 0;
        }
        return left - needed;
    }

    /**
     * Returns the ordinal of the chunk whose segment should move to improve the extent's spread over failure domains.
     * Returns {@link #NO_MOVE} if no move helps, or the extent is degraded, being drained or in several pools.
     *
     * <p>A move towards the survival rule comes first, and then one into a preferred zone with too few segments. Of the
     * segments whose move helps, it picks the one that shares its domain with the most others, comparing from the zone
     * down, because that helps at the most levels. A replica on the node that uses the volume is chosen last.
     */
    int bestMove() {
        return move(0);
    }

    /**
     * Returns the ordinal of a chunk whose segment should leave the domain that exceeds the survival rule the most, or
     * {@link #NO_MOVE} if no open domain would then have fewer segments than that one has now.
     */
    private int ruleMove() {
        if (meetsRule || !isStable()) {
            return NO_MOVE;
        }
        final int level = ruleDomains.level();
        final int start = Math.floorMod(Hashing.hash(id), count);
        int best = start;
        for (int i = 1; i < count; i++) {
            final int copy = (start + i) % count;
            final int more = size(copy, level) - size(best, level);
            best = more > 0 || (more == 0 && goesFirst(copy, best)) ? copy : best;
        }
        int destinations = size(best, level) > 1 ? ruleDomains.open(tier) : 0;
        for (int i = 0; i < count; i++) {
            if (isFirst(i, level) && size(i, level) + 1 >= size(best, level) && openNodesInRuleDomain(i) > 0) {
                destinations--;
            }
        }
        return destinations > 0 ? copies[best] : NO_MOVE;
    }

    private int openNodesInRuleDomain(final int copy) {
        return ruleDomains.openNodes(tier, view.domain(copies[copy], ruleDomains.level()));
    }

    /** Returns the {@link #bestMove} apart from the survival rule. */
    private int bestSpreadMove() {
        if ((sharedLevels == 0 && zoneSurplus >= 0) || !isStable()) {
            return NO_MOVE;
        }
        int best = NO_MOVE;
        // Start at a different copy for each extent, so that ties spread the moves evenly over the chunks.
        final int start = Math.floorMod(Hashing.hash(id), count);
        if (lacksZoneShare()) {
            for (int i = 0; i < count; i++) {
                final int copy = (start + i) % count;
                best = !isInZone(copy) && (best == NO_MOVE || goesFirst(copy, best)) ? copy : best;
            }
            return copies[best];
        }
        for (int level = POOL; level >= NODE; level--) {
            for (int anchor = 0; anchor < count; anchor++) {
                if (isFirst(anchor, level) && hasEmptySubdomain(anchor, level)) {
                    best = mostCrowdedThatGains(anchor, level, start, best);
                }
            }
        }
        return best == NO_MOVE ? NO_MOVE : copies[best];
    }

    /**
     * Returns whether all of the extent's segments are current and reachable, in one pool, and on chunks that are not
     * being drained. Spread and locality moves wait until then.
     */
    boolean isStable() {
        for (int i = 0; i < count; i++) {
            if (view.isLeaving(copies[i]) || view.pool(copies[i]) != pool) {
                return false;
            }
        }
        return !isDegraded();
    }

    /**
     * Returns whether the extent's preferred zone has too few of its readable segments, and also has a node that
     * accepts segments and holds none of them. That node must be in a domain where the survival rule allows another.
     */
    private boolean lacksZoneShare() {
        if (zoneSurplus >= 0) {
            return false;
        }
        int empty = view.openNodes(pool, tier, zone);
        for (int i = 0; i < count; i++) {
            if (!isInZone(i)) {
                continue;
            }
            if (ruleDomains.hasRule() && size(i, ruleDomains.level()) >= ruleLimit()) {
                empty -= isFirst(i, ruleDomains.level()) ? openNodesInRuleDomain(i) : 0;
            } else {
                empty -= isFirst(i, NODE) && view.openSubdomains(copies[i], tier, NODE) > 0 ? 1 : 0;
            }
        }
        return empty > 0;
    }

    /**
     * Returns the ordinal of the fullest chunk whose replica could move to the attached node without reducing the
     * spread or the preferred zone's share, or {@link #NO_MOVE}. There is also no move if the extent already has a
     * replica there, is degraded or being drained, or the node accepts no segments.
     *
     * @param fill returns a chunk's usage, by ordinal.
     */
    int localityMove(final IntToDoubleFunction fill) {
        final int destination = view.openChunk(pool, tier, node);
        if (node == 0 || isLocal || destination == FleetView.NO_CHUNK || !isStable()) {
            return NO_MOVE;
        }
        int best = NO_MOVE;
        for (int copy = 0; copy < count; copy++) {
            if (keepsSpread(copy, destination)
                    && (best == NO_MOVE || fill.applyAsDouble(copies[copy]) > fill.applyAsDouble(best))) {
                best = copies[copy];
            }
        }
        return best;
    }

    private boolean keepsSpread(final int copy, final int destination) {
        for (int level = NODE; level <= ZONE; level++) {
            int siblings = 0;
            for (int other = 0; other < count; other++) {
                siblings +=
                        other != copy && view.domain(copies[other], level) == view.domain(destination, level) ? 1 : 0;
            }
            if (siblings > size(copy, level) - 1) {
                return false;
            }
        }
        return view.domain(destination, ZONE) == zone || mayLeaveZone(copy);
    }

    private boolean mayLeaveZone(final int copy) {
        return zoneSurplus > 0 || !isInZone(copy);
    }

    /**
     * Returns the ordinal of a chunk whose segment could move to improve spread, or {@link #NO_MOVE}. Segments have
     * different possible destinations, so one may find space where another does not.
     *
     * @param attempt 0 for the {@link #bestMove}; 1 and above for the alternatives in turn.
     */
    int move(final int attempt) {
        final int forRule = ruleMove();
        if (forRule == NO_MOVE) {
            return spreadMove(attempt);
        }
        return attempt == 0 ? forRule : spreadMove(attempt - 1);
    }

    private int spreadMove(final int attempt) {
        final int best = bestSpreadMove();
        if (attempt == 0 || best == NO_MOVE) {
            return best;
        }
        if (lacksZoneShare()) {
            // Every segment outside the zone has the same destinations.
            return NO_MOVE;
        }
        int tried = 0;
        while (copies[tried] != best) {
            tried++;
        }
        int left = attempt;
        for (int copy = 0; copy < count; copy++) {
            if (firstEquivalent(copy) == copy && copy != firstEquivalent(tried) && gainsAnywhere(copy) && --left == 0) {
                return copies[copy];
            }
        }
        return NO_MOVE;
    }

    /**
     * Returns the index of the first segment that has the same possible destinations as the segment with index
     * {@code copy}, which may be that segment itself. Two segments do if they are on the same node, or in the same rack
     * and each alone in its brick (chassis).
     */
    private int firstEquivalent(final int copy) {
        for (int other = 0; other < copy && size(copy, BRICK) == 1; other++) {
            if (size(other, BRICK) == 1 && firsts[RACK][other] == firsts[RACK][copy]) {
                return other;
            }
        }
        return firsts[NODE][copy];
    }

    private boolean gainsAnywhere(final int copy) {
        for (int level = POOL; level >= NODE; level--) {
            for (int anchor = 0; anchor < count; anchor++) {
                if (isFirst(anchor, level) && gains(copy, anchor, level) && hasEmptySubdomain(anchor, level)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isFirst(final int copy, final int level) {
        return copy == (level == POOL ? 0 : firsts[level][copy]);
    }

    /**
     * Returns whether the failure domain at {@code level} that holds the segment with index {@code anchor} has a direct
     * subdomain (a rack of a zone, for example) that accepts new segments and holds no readable segment of this extent.
     */
    private boolean hasEmptySubdomain(final int anchor, final int level) {
        int empty = view.openSubdomains(copies[anchor], tier, level);
        for (int i = anchor; i < count; i++) {
            final boolean isInside = level == POOL || firsts[level][i] == anchor;
            empty -= isInside && isFirst(i, level - 1) && view.openSubdomains(copies[i], tier, level - 1) > 0 ? 1 : 0;
        }
        return empty > 0;
    }

    private int mostCrowdedThatGains(final int anchor, final int level, final int start, final int known) {
        int best = known;
        for (int i = 0; i < count; i++) {
            final int copy = start + i < count ? start + i : start + i - count;
            if ((best == NO_MOVE || goesFirst(copy, best)) && gains(copy, anchor, level)) {
                best = copy;
            }
        }
        return best;
    }

    /**
     * Returns whether the spread improves if the segment with index {@code copy} moves to an unused part of the failure
     * domain at {@code level} that holds segment {@code anchor}. It must then share a domain with fewer of the extent's
     * segments at some level and with more at none, and must not leave a preferred zone that needs it.
     */
    private boolean gains(final int copy, final int anchor, final int level) {
        if (!mayLeaveZone(copy) && (level == POOL || !isInZone(anchor))) {
            return false;
        }
        boolean isBetter = false;
        for (int at = ZONE; at >= NODE; at--) {
            final int now = size(copy, at) - 1;
            final int then = at < level ? 0 : size(anchor, at) - (firsts[at][anchor] == firsts[at][copy] ? 1 : 0);
            if (then > now) {
                return false;
            }
            isBetter |= then < now;
        }
        return isBetter;
    }

    /**
     * Returns whether the segment with index {@code copy} should move in preference to segment {@code other}. A replica
     * on the node that uses the volume goes last. Otherwise the one whose failure domain holds more of the extent's
     * segments goes first, comparing from zone down to node; false for a tie.
     */
    private boolean goesFirst(final int copy, final int other) {
        if (isOnNode(copy) != isOnNode(other)) {
            return isOnNode(other);
        }
        for (int at = ZONE; at >= NODE; at--) {
            if (size(copy, at) != size(other, at)) {
                return size(copy, at) > size(other, at);
            }
        }
        return false;
    }

    private int size(final int copy, final int level) {
        return sizes[level][firsts[level][copy]];
    }
}
