package io.stowage.sim.safety;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.Segment;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.Tier;
import io.stowage.codecs.TroubleKind;
import io.stowage.sim.safety.ExtentApplication.Change;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.World;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Checks S24: a conversion (an extent's change of tier or layout) that is not urgent never reduces the spread over
 * failure domains, and yields to repair. Also checks the part of S17 that requires extents to follow their policies.
 */
final class ConversionInvariant {
    /** The time that a keeper gets to learn of a change and act on it. */
    private static final long NOTICE_NS = TimeUnit.SECONDS.toNanos(2);

    private static final int STEPS_TO_CANCEL = 10;

    private final World world;
    private final SafetyFleet fleet;
    private final List<ExtentApplication> ems;
    private final ReportDeadline deadline;
    private final TierInvariant tiers;
    private final Set<Conversion> started = new HashSet<>();

    /** For each conversion, the number of steps for which the keeper has known that one of its chunks is lost. */
    private final Map<Conversion, Integer> overdue = new HashMap<>();

    ConversionInvariant(
            final World world,
            final SafetyFleet fleet,
            final List<ExtentApplication> ems,
            final ReportDeadline deadline,
            final TierInvariant tiers) {
        this.world = world;
        this.fleet = fleet;
        this.ems = ems;
        this.deadline = deadline;
        this.tiers = tiers;
    }

    /**
     * Checks that running changes of an extent's tier or layout keep its spread over failure domains unless urgent, and
     * are cancelled when one of their chunks is lost (S24). Also checks that completed tier changes follow the extent's
     * policy (S17). Called after each step.
     */
    void check() {
        for (final ExtentApplication em : ems) {
            for (final Conversion conversion : em.calls().conversions.values()) {
                if (started.add(conversion) && deadline.isInformed(em) && fleet.isUnchangedFor(NOTICE_NS)) {
                    checkSpread(em, conversion, fleet.oracle());
                }
                checkCancelled(em, conversion);
            }
            em.changes.forEach(change -> checkPolicy(em, change));
        }
    }

    private void checkSpread(final ExtentApplication em, final Conversion conversion, final FleetOracle oracle) {
        final ExtentRecord before = ExtentRecord.of(conversion.extent(), null, oracle, 0);
        final ExtentKind target = conversion.target();
        final boolean isUrgent = before.stale() != 0
                || Arrays.stream(before.chunks())
                        .mapToObj(oracle::chunk)
                        .anyMatch(chunk -> !chunk.isReachable() || chunk.isLeaving())
                || (target.tier() == Tier.CAPACITY && tiers.wasFastSince(target.pool(), world.nowNs() - 2 * NOTICE_NS));
        if (isUrgent
                || conversion.isInPlace()
                || em.policy(before.id()).preferredZone() != 0
                || em.volumes.changedAtNs(before.id()) == world.nowNs()) {
            return;
        }
        world.seen.add("spread of a conversion checked");
        final List<Segment> segments = conversion.destinations().stream()
                .map(chunk -> new Segment(chunk.id(), false))
                .toList();
        final ExtentRecord after = ExtentRecord.of(new Extent(before.id(), target, 0, segments), null, oracle, 0);
        // A lower spread is no violation if the kind or tier that the policy demands allows no better one.
        for (final SpaceRow row : FreeChunks.rows(target, fleet.queries.space(), oracle)) {
            for (int level = FleetOracle.NODE; level < FleetOracle.LEVELS.size(); level++) {
                if (oracle.survives(after, level) < oracle.survives(before, level)
                        && !oracle.chunk(row.chunk()).isLeaving()
                        && oracle.chunk(row.chunk()).health() != Health.LOST
                        && oracle.addsDomain(after, row.chunk(), level)) {
                    throw new InvariantBroken(
                            "S24",
                            "extent manager " + em.id + " converts " + before + " to " + after
                                    + ", which survives the loss of fewer " + FleetOracle.LEVELS.get(level)
                                    + ", instead of waiting for " + oracle.chunk(row.chunk()));
                }
            }
        }
    }

    private void checkCancelled(final ExtentApplication em, final Conversion conversion) {
        if (!hasLost(em, neededSources(conversion)) && !hasLost(em, conversion.destinations())) {
            return;
        }
        world.seen.add("chunk of a conversion lost");
        if (!conversion.isCancelled()
                && deadline.isInformed(em)
                && !em.calls().hasFailedSince(world.nowNs() - NOTICE_NS)
                && overdue.merge(conversion, 1, Integer::sum) > STEPS_TO_CANCEL) {
            throw new InvariantBroken(
                    "S24",
                    "extent manager " + em.id + " has lost a chunk, but does not cancel the conversion of "
                            + conversion.extent() + " to " + conversion.destinations());
        }
    }

    /** A conversion that may serve as a rebuild or drain goes on after the loss of a source that it does not read. */
    private static List<Chunk> neededSources(final Conversion conversion) {
        final List<Chunk> sources = conversion.sources();
        final ExtentKind kind = conversion.extent().kind();
        final boolean mayRepair = sources.size() < kind.segments()
                || sources.stream().anyMatch(source -> source.adminState() != AdminState.IN_USE);
        return mayRepair ? sources.stream().limit(kind.needed()).toList() : sources;
    }

    private static boolean hasLost(final ExtentApplication em, final List<Chunk> atStart) {
        for (final Chunk then : atStart) {
            final Chunk now = em.keeper.chunk(then.id());
            if (now != null && now.isLost() && !then.isLost()) {
                return true;
            }
        }
        return false;
    }

    private void checkPolicy(final ExtentApplication em, final Change change) {
        final ExtentRecord after = change.after();
        if (change.before().kind().tier() != after.kind().tier()
                && em.volumes.changedAtNs(after.id()) < world.nowNs()
                && kindInItsTier(em, after) == null) {
            throw new InvariantBroken("S17", "the policy does not allow " + change);
        }
    }

    private static @Nullable ExtentKind kindInItsTier(final ExtentApplication em, final ExtentRecord extent) {
        final ExtentPolicy policy = em.policy(extent.id());
        return extent.kind().tier() == Tier.CAPACITY ? policy.capacity() : policy.performance();
    }

    /**
     * Returns whether the extent manager reports that it cannot apply a policy to some extent, not necessarily one with
     * this {@code policy}. If {@code policy} pins to the performance tier, only refused pins count; otherwise only the
     * health finding {@code POLICY_NOT_APPLIED}. That can occur even with free space, if the only permitted layout
     * would span fewer failure domains.
     */
    private boolean reportsObstacle(final ExtentApplication em, final ExtentPolicy policy) {
        return policy.isPinned()
                ? em.keeper.policyStatus().refusedPins() > 0
                : new ClusterQueries(fleet.queries)
                        .troubles().stream()
                                .anyMatch(row -> row.subject() == em.id
                                        && row.kind() == TroubleKind.POLICY_NOT_APPLIED
                                        && row.expected() != PolicyObstacle.UNKNOWN_LOCATION.value()
                                        && row.expected() != PolicyObstacle.FIXED_PROPERTY.value()
                                        && row.expected() != PolicyObstacle.REDUNDANCY.value());
    }

    /**
     * Describes an extent that should have moved to the tier or pinning of its policy but has not, or returns null. An
     * extent is excused if it has stale segments, its extent manager reports an obstacle, or the target tier has too
     * few nodes or any chunk without ample usable space.
     */
    @Nullable
    String unconverted(final List<SpaceRow> space, final FleetOracle oracle) {
        for (final ExtentApplication em : ems) {
            for (final ExtentRecord extent : em.table().values()) {
                final ExtentPolicy policy = em.policy(extent.id());
                final ExtentKind here = kindInItsTier(em, extent);
                final ExtentKind target = extent.isPinned() != policy.isPinned() && policy.performance() != null
                        ? policy.performance()
                        : here == null ? policy.capacity() : null;
                if (target != null && extent.stale() == 0 && !reportsObstacle(em, policy)) {
                    final FreeChunks free = FreeChunks.of(target, space, oracle);
                    if (free.canHold(target, fleet.rules.level(target.pool()))
                            && free.chunks().size()
                                    == FreeChunks.rows(target, space, oracle).size()) {
                        return "extent manager " + em.id + " does not convert " + extent + " to " + target;
                    }
                }
            }
        }
        return null;
    }
}
