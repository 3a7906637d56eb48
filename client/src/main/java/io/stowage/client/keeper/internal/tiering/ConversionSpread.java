package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.space.ChunkListing;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.collections.Hashing;
import org.agrona.collections.IntHashSet;

/**
 * Checks whether a move to the other tier would needlessly reduce an extent's spread over failure domains. The server
 * cannot check this, because it does not know the old layout.
 *
 * <p>The new kind or the other tier's topology may allow less spread than the extent has, which the policy accepts. A
 * new layout is therefore rejected only if it is worse than the old one at some level, and a chunk of the new tier
 * could improve it at that level.
 */
@SuppressWarnings("doclint:missing")
public final class ConversionSpread implements ChunkListing.Listener {
    /** The index of the highest failure domain level. The levels are node, brick, rack and zone. */
    private static final int ZONE = 3;

    private record Position(int chunk, int pool, List<Long> domains, boolean hasCapacity, boolean hasPerformance) {
        long domain(final int level) {
            return domains.get(level);
        }

        boolean offers(final Tier tier) {
            return tier == Tier.CAPACITY ? hasCapacity : hasPerformance;
        }
    }

    private final ChunkMap chunks;
    private final Map<Integer, Position> positions = new HashMap<>();

    public ConversionSpread(final ChunkMap chunks) {
        this.chunks = chunks;
    }

    @Override
    public void onChunk(final ChunksReplyDecoder.RowsDecoder row) {
        final List<Long> domains =
                List.of(row.node(), row.brick() == 0 ? -row.node() : row.brick(), row.rack(), row.zone());
        final int id = (int) row.chunk();
        positions.put(
                id, new Position(id, (int) row.pool(), domains, row.capacityBytes() > 0, row.performanceBytes() > 0));
    }

    @Override
    public void onListed(final IntHashSet ids) {
        // Every listed chunk has a position, so equal sizes mean that none was removed.
        if (positions.size() != ids.size()) {
            positions.keySet().retainAll(ids);
        }
    }

    @Override
    public void onStateChanged(final ChunkStateChangedDecoder event) {}

    boolean isLowered(final ConversionPlan plan, final List<Integer> destinations, final int preferredZone) {
        final int share = zoneShare(plan, preferredZone);
        final List<Position> before = lookUp(plan.chunks());
        final List<Position> after = lookUp(destinations);
        return IntStream.rangeClosed(0, ZONE)
                .filter(level -> isWorse(plan, segmentsPerDomain(before, level), segmentsPerDomain(after, level)))
                .anyMatch(level -> positions.values().stream()
                        .anyMatch(other ->
                                isWorthWaitingFor(other, plan) && improves(other, after, level, preferredZone, share)));
    }

    /** Returns how many segments the preferred zone should hold: a majority, or one of two, if the survival rule allows that. */
    private int zoneShare(final ConversionPlan plan, final int zone) {
        final ExtentKind kind = plan.target();
        final int majority = Math.min(kind.segments() / 2 + 1, Math.max(1, kind.segments() - 1));
        final SurvivalRule rule = chunks.survivalRule(plan.pool());
        if (zone == 0 || rule == SurvivalRule.NONE) {
            return majority;
        }
        final long domains = positions.values().stream()
                .filter(each -> each.pool == plan.pool() && each.domain(ZONE) == zone)
                .map(each -> each.domain(levelOf(rule)))
                .distinct()
                .count();
        return (int) Math.min(majority, domains * (kind.segments() - kind.needed()));
    }

    private static int levelOf(final SurvivalRule rule) {
        return rule.value() - SurvivalRule.NODE.value();
    }

    /**
     * Returns the chunk whose replica an extent can best spare. That is not one that the survival rule needs. Of the
     * others it is a failing one, or else the one that adds least to the spread and locality.
     */
    int surplus(final Extent extent, final ExtentPolicy policy) {
        final List<Position> layout = lookUp(extent.currentChunks());
        final SurvivalRule rule = chunks.survivalRule(chunks.poolOf(extent));
        Comparator<Position> order = Comparator.<Position, Boolean>comparing(each -> meetsWithout(rule, layout, each))
                .thenComparing(each -> !chunks.mayOwnLeases(each.chunk));
        for (final int level : IntStream.rangeClosed(0, ZONE).toArray()) {
            order = order.thenComparingInt(each -> count(layout, level, each.domain(level)));
        }
        return Collections.max(
                        layout,
                        order.thenComparing(each -> !chunks.isOn(each.chunk, policy.attachedNode()))
                                .thenComparing(each -> each.domain(ZONE) != policy.preferredZone())
                                .thenComparingInt(each -> Hashing.hash(31 * extent.id() + each.chunk)))
                .chunk;
    }

    /** Returns whether the other replicas meet the rule, which they do unless they are all in one domain. */
    private static boolean meetsWithout(
            final SurvivalRule rule, final List<Position> replicas, final Position dropped) {
        return rule == SurvivalRule.NONE
                || replicas.stream()
                                .filter(each -> !each.equals(dropped))
                                .map(each -> each.domain(levelOf(rule)))
                                .distinct()
                                .count()
                        > 1;
    }

    private List<Position> lookUp(final List<Integer> ids) {
        return ids.stream().map(positions::get).filter(Objects::nonNull).toList();
    }

    /** Returns the number of segments in each failure domain of a level, in descending order. */
    private static List<Long> segmentsPerDomain(final List<Position> layout, final int level) {
        return layout.stream()
                .collect(Collectors.groupingBy(each -> each.domain(level), Collectors.counting()))
                .values()
                .stream()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /**
     * Returns whether the new layout uses fewer failure domains or survives fewer domain losses than the old one. A
     * layout with each segment in its own domain never counts as worse. {@code before} and {@code after} list the
     * number of segments in each domain, in descending order.
     */
    private static boolean isWorse(final ConversionPlan plan, final List<Long> before, final List<Long> after) {
        return after.size() < plan.target().segments()
                && (after.size() < before.size()
                        || survivedLosses(after, plan.target()) < survivedLosses(before, plan.from()));
    }

    private static int survivedLosses(final List<Long> sizes, final ExtentKind kind) {
        int losses = 0;
        for (long spare = (long) kind.segments() - kind.needed();
                losses < sizes.size() && sizes.get(losses) <= spare;
                losses++) {
            spare -= sizes.get(losses);
        }
        return losses;
    }

    /**
     * Returns whether a move between tiers should wait for the chunk at {@code position} rather than accept a worse
     * spread. The chunk must be in use, be in the plan's pool and offer the target tier. For a drain or rebuild it must
     * also be only temporarily unavailable: unresponsive or in maintenance, but not lost.
     */
    private boolean isWorthWaitingFor(final Position position, final ConversionPlan plan) {
        final Chunk chunk = chunks.get(position.chunk);
        if (chunk == null
                || chunk.adminState() != AdminState.IN_USE
                || position.pool != plan.pool()
                || !position.offers(plan.target().tier())) {
            return false;
        }
        return !plan.isRepair()
                || (!chunk.isLost() && (!chunk.isAlive() || chunk.isolation() == Isolation.MAINTENANCE));
    }

    /**
     * Returns whether some segment of {@code layout} could move to the unused chunk {@code other} so that it shares its
     * failure domain with fewer segments at {@code level}, and with more at no level. A segment may leave the preferred
     * zone, {@code zone}, only if that keeps {@code share} segments there.
     */
    private static boolean improves(
            final Position other, final List<Position> layout, final int level, final int zone, final int share) {
        for (final Position moved : layout) {
            if (siblingDelta(layout, moved, other, level) < 0
                    && !layout.contains(other)
                    && IntStream.rangeClosed(0, ZONE).allMatch(each -> siblingDelta(layout, moved, other, each) <= 0)
                    && (moved.domain(ZONE) != zone
                            || other.domain(ZONE) == zone
                            || count(layout, ZONE, zone) > share)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns how many more segments of {@code layout} would share a segment's failure domain at {@code level} if it
     * moved from chunk {@code from} to chunk {@code to}. Negative means better spread; 0 within the same domain.
     */
    private static int siblingDelta(
            final List<Position> layout, final Position from, final Position to, final int level) {
        return from.domain(level) == to.domain(level)
                ? 0
                : count(layout, level, to.domain(level)) - count(layout, level, from.domain(level)) + 1;
    }

    private static int count(final List<Position> layout, final int level, final long domain) {
        int count = 0;
        for (final Position each : layout) {
            count += each.domain(level) == domain ? 1 : 0;
        }
        return count;
    }
}
