package io.stowage.sim.safety;

import static io.stowage.sim.safety.ExtentRecord.SEGMENT_BYTES;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.UsableSizeRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Health;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.Tier;
import io.stowage.sim.safety.FleetOracle.ChunkFacts;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Checks S16: moves for failure-domain spread, for locality and for balance never undo each other, and eventually each
 * extent that can have a replica on its volume's node has one.
 */
final class MoveInvariant {
    private static final int LOCALITY_PERCENT = 70;
    private static final int KEPT_PERCENT = 75;
    private static final int HIGH_WATER_PERCENT = 90;
    private static final int FULL_PERCENT = 99;

    /**
     * How long a chunk still counts as blocking a drain after it last did. This exceeds the lifetime of a balance plan.
     */
    private static final long PLAN_NS = TimeUnit.SECONDS.toNanos(3);

    /**
     * How long a granted move is remembered. This exceeds the time for which the server expects the segment to leave
     * its source chunk.
     */
    private static final long LEAVING_NS = TimeUnit.SECONDS.toNanos(20);

    private record Move(
            long grantedAtNs,
            MoveGoal goal,
            boolean isForBalance,
            Tier tier,
            int node,
            int zone,
            int width,
            int tolerance,
            int source,
            int destination,
            List<Integer> siblings) {}

    private record ChunkTier(int chunk, Tier tier) {}

    private final World world;
    private final BlockingQueries server;
    private final PoolRules rules;
    private final RuleInvariant ruleInvariant;
    private final ArrayDeque<Move> recent = new ArrayDeque<>();

    /** When each tier of a chunk last lacked space for two segments while that tier of its pool had segments to drain. */
    private final Map<ChunkTier, Long> blockedDrainAtNs = new HashMap<>();

    private long restoredAtNs = -LEAVING_NS;

    MoveInvariant(
            final World world, final BlockingQueries server, final PoolRules rules, final RuleInvariant ruleInvariant) {
        this.world = world;
        this.server = server;
        this.rules = rules;
        this.ruleInvariant = ruleInvariant;
    }

    /**
     * Suspends the check of moves for a while, because a restored server still expects the moves that were running at
     * the time of its backup.
     */
    void onRestored() {
        restoredAtNs = world.nowNs();
    }

    /**
     * Records the current time for each nearly full chunk tier while a draining chunk of the same pool still has data
     * in that tier. For three seconds, balance moves off the full chunk are then exempt from the checks of spread and
     * locality. Called after each step.
     */
    void observe(final FleetOracle oracle) {
        if (oracle.chunks().stream().allMatch(chunk -> chunk.adminState() == AdminState.IN_USE)) {
            return;
        }
        final List<SpaceRow> space = server.space();
        for (final SpaceRow row : space) {
            if (100 * (row.allocated() + 2 * SEGMENT_BYTES) > FULL_PERCENT * row.capacity()
                    && space.stream().anyMatch(other -> drainsTo(other, row, oracle))) {
                blockedDrainAtNs.put(new ChunkTier(row.chunk(), row.tier()), world.nowNs());
            }
        }
    }

    private static boolean drainsTo(final SpaceRow from, final SpaceRow to, final FleetOracle oracle) {
        return from.tier() == to.tier()
                && from.allocated() > 0
                && oracle.chunk(from.chunk()).adminState() != AdminState.IN_USE
                && oracle.chunk(from.chunk()).pool() == oracle.chunk(to.chunk()).pool();
    }

    /**
     * Returns whether, at some time in the last three seconds, the move's source was nearly full while a chunk of its
     * pool was being drained in the same tier. If so, a balance move is exempt from the checks of failure-domain spread
     * and locality.
     */
    private boolean freesSpaceForDrain(final Move move) {
        return world.nowNs() - blockedDrainAtNs.getOrDefault(new ChunkTier(move.source, move.tier), -PLAN_NS) < PLAN_NS;
    }

    void onRepositions(final byte[] request, final byte[] reply, final FleetOracle oracle) {
        observe(oracle);
        final List<Move> moves = decode(request, reply);
        recent.removeIf(move -> world.nowNs() - move.grantedAtNs > LEAVING_NS);
        for (int i = 0; i < moves.size(); i++) {
            final Move move = moves.get(i);
            if (isMove(request)) {
                ruleInvariant.onMove(move.siblings, move.source, move.destination, move.tolerance);
            }
            final boolean isBound = (move.isForBalance ? !freesSpaceForDrain(move) : move.goal != MoveGoal.NONE)
                    && oracle.chunk(move.source).adminState() == AdminState.IN_USE;
            if (isBound && world.nowNs() - restoredAtNs >= LEAVING_NS) {
                check(move, moves.subList(i + 1, moves.size()), oracle);
            }
            recent.add(move);
        }
    }

    private static boolean isMove(final byte[] request) {
        return new ReserveForRepositionDecoder()
                        .wrapAndApplyHeader(new UnsafeBuffer(request), 0, new MessageHeaderDecoder())
                        .kind()
                == RepositionKind.MIGRATE;
    }

    /** Decodes a request to move or rebuild segments, with its reply, and returns the items that got a destination. */
    private List<Move> decode(final byte[] request, final byte[] reply) {
        final ReserveForRepositionReplyDecoder.ItemsDecoder answers = new ReserveForRepositionReplyDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(reply), 0, new MessageHeaderDecoder())
                .items();
        final List<Move> moves = new ArrayList<>();
        if (answers.count() == 0) {
            return moves;
        }
        for (final ReserveForRepositionDecoder.ItemsDecoder item : new ReserveForRepositionDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(request), 0, new MessageHeaderDecoder())
                .items()) {
            final Move move = new Move(
                    world.nowNs(),
                    item.goal(),
                    item.forBalance() == BooleanType.TRUE,
                    item.tier(),
                    (int) item.localNode(),
                    (int) item.preferZone(),
                    Math.max(item.replicas(), item.ecData() + item.ecParity()),
                    Math.max(item.replicas() - 1, item.ecParity()),
                    (int) item.replace(),
                    (int) answers.next().destination(),
                    new ArrayList<>());
            item.sources().forEach(each -> move.siblings.add((int) each.chunk()));
            item.exclude().forEach(_ -> {});
            answers.sbeSkip();
            if (move.destination != 0) {
                moves.add(move);
            }
        }
        return moves;
    }

    private void check(final Move move, final List<Move> later, final FleetOracle oracle) {
        if (move.goal == MoveGoal.SPREAD && servesRule(move, oracle)) {
            world.seen.add("move granted for the rule");
            return;
        }
        final int gain = oracle.gain(move.siblings, move.source, move.destination, move.zone, zoneShare(move, oracle));
        world.seen.add("move granted: " + (move.isForBalance ? "BALANCE" : move.goal));
        require(gain >= 0, move, "lowers the spread");
        final boolean hasOtherLocal =
                move.siblings.stream().anyMatch(sibling -> oracle.chunk(sibling).node() == move.node);
        if (move.goal == MoveGoal.SPREAD) {
            // The gain counts lost segments too, which protect nothing.
            require(gain > 0 || leavesFatalDomain(move, oracle), move, "does not improve the spread");
            require(
                    fillPercent(move.destination, move.tier, later, 0) <= HIGH_WATER_PERCENT
                            || leavesFatalDomain(move, oracle),
                    move,
                    "passes high water");
        } else if (move.goal == MoveGoal.LOCALITY) {
            require(
                    oracle.chunk(move.destination).node() == move.node && !hasOtherLocal,
                    move,
                    "gains no local replica");
            final int leaving = (int) recent.stream()
                    .filter(other -> other.source == move.destination && other.tier == move.tier)
                    .count();
            // The limit applies to stored bytes, and a thin segment may be unwritten until it has been measured.
            final SpaceRow row = space(move.destination, move.tier);
            final int unmeasured = (int)
                    ((row.thinPending() + row.thinRx() + row.thinNewFresh() + row.thinNewAging()) / SEGMENT_BYTES);
            require(
                    fillPercent(move.destination, move.tier, later, -leaving - unmeasured) <= LOCALITY_PERCENT,
                    move,
                    "overfills the node");
        } else if (oracle.chunk(move.source).node() == move.node
                && !hasOtherLocal
                && new FleetQueries(server).disks(true).stream().noneMatch(disk -> disk.chunk() == move.source)) {
            require(fillPercent(move.source, move.tier, later, -1) >= KEPT_PERCENT, move, "evicts a local replica");
        }
    }

    /** Returns whether a move brings its extent closer to the survival rule, which outranks spread and high water. */
    private boolean servesRule(final Move move, final FleetOracle oracle) {
        final int level = rules.level(oracle.chunk(move.source).pool());
        // Segments that are stale or lost protect nothing. They lower the tolerance, and count in no domain.
        final List<Integer> intact = move.siblings.stream()
                .filter(id -> oracle.chunk(id).health() != Health.LOST)
                .toList();
        final int missing = move.width - 1 - intact.size();
        final int left = oracle.siblingsInDomain(intact, move.source, level);
        return level != 0
                && left >= move.tolerance - missing
                && oracle.siblingsInDomain(intact, move.destination, level) < left;
    }

    /** Returns whether the extent would not survive the loss of a domain of the source, but that of the destination. */
    private static boolean leavesFatalDomain(final Move move, final FleetOracle oracle) {
        final List<Integer> intact = move.siblings.stream()
                .filter(id -> oracle.chunk(id).health() != Health.LOST)
                .toList();
        final int tolerance = move.tolerance - (move.width - 1 - intact.size());
        return IntStream.rangeClosed(FleetOracle.NODE, FleetOracle.ZONE).anyMatch(level -> {
            final int left = oracle.siblingsInDomain(intact, move.source, level);
            final int joined = oracle.siblingsInDomain(intact, move.destination, level);
            return left >= tolerance && joined < Math.min(left, move.tolerance);
        });
    }

    /** Returns the segments that the preferred zone should hold: a majority, or one of two, if the rule allows that. */
    private long zoneShare(final Move move, final FleetOracle oracle) {
        final int pool = oracle.chunk(move.source).pool();
        final int majority = move.width == 2 ? 1 : move.width / 2 + 1;
        final long domains = oracle.chunks().stream()
                .filter(chunk -> chunk.pool() == pool && chunk.zone() == move.zone)
                .map(chunk -> chunk.domains().get(rules.level(pool)))
                .distinct()
                .count();
        return rules.level(pool) == 0 ? majority : Math.min(majority, domains * Math.max(1, move.tolerance));
    }

    /**
     * Returns the percentage of a chunk's tier that would be allocated with {@code extraSegments} more segments, or
     * fewer if negative. Includes the reservation of the move being checked, but neither prefetched space nor the
     * reservations of the {@code later} moves of the same command.
     */
    private double fillPercent(final int chunk, final Tier tier, final List<Move> later, final int extraSegments) {
        final SpaceRow row = space(chunk, tier);
        final long arrived = later.stream()
                .filter(move -> move.destination == chunk && move.tier == tier)
                .count();
        return 100.0
                * (row.allocated() - row.prefetched() + (extraSegments - arrived) * SEGMENT_BYTES)
                / row.capacity();
    }

    private SpaceRow space(final int chunk, final Tier tier) {
        return server.space(chunk).stream()
                .filter(each -> each.tier() == tier)
                .findAny()
                .orElseThrow();
    }

    /**
     * Describes an extent that has no replica on the node where its volume is attached, although a move within the fill
     * and spread limits could put one there; null if there is none. Ignores extents that are pinned, have stale
     * segments or prefer a zone.
     */
    @Nullable
    String remoteExtent(final List<ExtentApplication> ems, final FleetOracle oracle) {
        final List<SpaceRow> space = server.space();
        final List<UsableSizeRow> sizes = new CapacityQueries(server).usableSizes();
        for (final ExtentApplication em : ems) {
            for (final ExtentRecord extent : em.table().values()) {
                final int node = em.attachedNode(extent);
                final List<SpaceRow> ofTier = space.stream()
                        .filter(row -> row.tier() == extent.kind().tier()
                                && oracle.chunk(row.chunk()).pool()
                                        == extent.kind().pool())
                        .toList();
                if (extent.stale() == 0
                        && em.policy(extent.id()).preferredZone() == 0
                        && Arrays.stream(extent.chunks())
                                .noneMatch(id -> oracle.chunk(id).node() == node)
                        && 100 * ofTier.stream().mapToLong(SpaceRow::allocated).sum()
                                < LOCALITY_PERCENT
                                        * usableBytes(
                                                sizes,
                                                extent.kind().pool(),
                                                extent.kind().tier())
                        && ofTier.stream().anyMatch(row -> couldTake(row, node, extent, oracle))) {
                    return "node " + node + " could take a replica of " + extent + " of extent manager " + em.id;
                }
            }
        }
        return null;
    }

    private static long usableBytes(final List<UsableSizeRow> sizes, final int pool, final Tier tier) {
        return sizes.stream()
                .filter(row -> row.pool() == pool)
                .mapToLong(row -> tier == Tier.CAPACITY ? row.capacityBytes() : row.performanceBytes())
                .sum();
    }

    private static boolean couldTake(
            final SpaceRow row, final int node, final ExtentRecord extent, final FleetOracle oracle) {
        final ChunkFacts chunk = oracle.chunk(row.chunk());
        // Pinned extents are skipped, because the prioritized share is not modelled here.
        return chunk.node() == node
                && !extent.isPinned()
                && 100 * (row.allocated() + SEGMENT_BYTES) <= LOCALITY_PERCENT * row.capacity()
                && IntStream.range(0, extent.kind().segments())
                        .anyMatch(i -> oracle.gain(extent.siblingsOf(i), extent.chunk(i), chunk.id()) >= 0);
    }

    private static void require(final boolean holds, final Move move, final String otherwise) {
        if (!holds) {
            throw new InvariantBroken("S16", "the granted " + move + " " + otherwise);
        }
    }
}
