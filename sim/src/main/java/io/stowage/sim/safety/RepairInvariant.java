package io.stowage.sim.safety;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.codecs.Health;
import io.stowage.sim.safety.FleetOracle.ChunkFacts;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.World;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that repairs complete. S19: an exception from the application never leaves an extent stuck. S22: an extent
 * that cannot be repaired in its tier goes to another tier that its policy allows.
 */
final class RepairInvariant {

    private final World world;
    private final SafetyFleet fleet;
    private final List<ExtentApplication> ems;

    RepairInvariant(final World world, final SafetyFleet fleet, final List<ExtentApplication> ems) {
        this.world = world;
        this.fleet = fleet;
        this.ems = ems;
    }

    /**
     * Checks that the {@code ExtentKeeper} blocks writes to an extent only while copying a segment, while changing its
     * tier or layout, while listing the new segments, or shortly after a failed application call.
     */
    void check() {
        for (final ExtentApplication em : ems) {
            for (final ExtentRecord extent : em.table().values()) {
                if (em.keeper.isCopying(extent.id())
                        && !em.calls().copies.containsKey(extent.id())
                        && !em.calls().conversions.containsKey(extent.id())
                        && !em.calls().isListingDestination(extent.id())
                        && !em.calls().mayBeInDoubt()) {
                    throw new InvariantBroken(
                            "S19", "extent manager " + em.id + " copies nothing, but blocks writes to " + extent);
                }
            }
        }
    }

    /** Returns a violation for a rebuild or drain that is possible but not yet done, or null if there is none. */
    @Nullable
    InvariantBroken unrepaired() {
        final FleetOracle oracle = fleet.oracle();
        final List<SpaceRow> space = fleet.queries.space();
        for (final ExtentApplication em : ems) {
            for (final ExtentRecord extent : em.table().values()) {
                final int spare = oracle.spareSegments(extent);
                for (int i = 0; i < extent.kind().segments() && spare >= 0; i++) {
                    final ChunkFacts chunk = oracle.chunk(extent.chunk(i));
                    if (!extent.isStale(i) && chunk.health() != Health.LOST && !chunk.isLeaving()) {
                        continue;
                    }
                    final List<Integer> siblings = extent.siblingsOf(i);
                    final String what =
                            "extent manager " + em.id + " does not replace the segment on " + chunk + " of " + extent;
                    final boolean isMove = !extent.isStale(i) && chunk.health() != Health.LOST;
                    if (FreeChunks.of(extent.kind(), space, oracle).chunks().stream()
                            .filter(free -> !isMove || ruleAllowsMove(extent, siblings, chunk.id(), free.id()))
                            .anyMatch(free -> oracle.siblingsInDomain(siblings, free.id(), FleetOracle.NODE) == 0)) {
                        return new InvariantBroken("S19", what);
                    }
                    final ExtentKind other = em.policy(extent.id()).capacity();
                    // The survival rule binds a drain, but not a rebuild.
                    final int level = isMove ? fleet.rules.level(extent.kind().pool()) : 0;
                    if (other != null
                            && extent.kind().tier() != other.tier()
                            && other.segments() - other.needed() >= spare
                            && FreeChunks.of(other, space, oracle).canHold(other, level)) {
                        world.seen.add("repair needs the other tier");
                        return new InvariantBroken("S22", what + ", although there is space for " + other);
                    }
                }
            }
        }
        return null;
    }

    /** A drain must wait rather than make an extent worse under the survival rule. A rebuild never waits for that. */
    private boolean ruleAllowsMove(
            final ExtentRecord extent, final List<Integer> siblings, final int source, final int destination) {
        final int level = fleet.rules.level(extent.kind().pool());
        final FleetOracle oracle = fleet.oracle();
        final List<Integer> left = siblings.stream()
                .filter(id -> oracle.chunk(id).health() != Health.LOST)
                .toList();
        final int tolerance = left.size() + 1 - extent.kind().needed();
        return level == 0
                || oracle.siblingsInDomain(left, destination, level)
                        < Math.max(tolerance, oracle.siblingsInDomain(left, source, level) + 1);
    }
}
