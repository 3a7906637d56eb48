package io.stowage.sim.safety;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.sim.safety.ExtentApplication.Request;
import io.stowage.sim.safety.FleetOracle.ChunkFacts;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.World;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Checks the placements that clients reserve in advance (prefetching). S20: such a placement is one that the server
 * would grant now. S21: no allocation waits while one could serve it.
 */
final class StockInvariant {
    /** The time after a change within which a connected keeper must have rechecked its prefetched placements. */
    static final long RECHECK_MS = 4_000;

    private static final long LONGEST_WAIT_NS = TimeUnit.SECONDS.toNanos(1);

    private final World world;
    private final SafetyFleet fleet;
    private final List<ExtentApplication> ems;
    private final ReportDeadline deadline;

    /** For each waiting request, the time since which a prefetched placement has been available for it. */
    private final IdentityHashMap<Request, Long> inStockSinceNs = new IdentityHashMap<>();

    StockInvariant(
            final World world,
            final SafetyFleet fleet,
            final List<ExtentApplication> ems,
            final ReportDeadline deadline) {
        this.world = world;
        this.fleet = fleet;
        this.ems = ems;
        this.deadline = deadline;
    }

    /**
     * Checks that no allocation waits over a second while a placement reserved in advance could serve it. If the
     * cluster and the connection have been stable, also checks that such placements just used are still valid. Called
     * after each step.
     */
    void check() {
        for (final ExtentApplication em : ems) {
            if (!em.fromStock.isEmpty()
                    && deadline.isInformed(em)
                    && fleet.isUnchangedFor(TimeUnit.MILLISECONDS.toNanos(RECHECK_MS))) {
                em.fromStock.forEach(extent -> checkPlacement(em, extent, fleet.oracle()));
            }
            em.requests.forEach(request -> checkWait(em, request));
        }
    }

    private void checkWait(final ExtentApplication em, final Request request) {
        if (em.table().containsKey(request.extent())
                || em.calls().hasFailedSince(world.nowNs() - LONGEST_WAIT_NS)
                || !em.keeper.hasStock(request.policy())) {
            inStockSinceNs.remove(request);
        } else if (world.nowNs() - inStockSinceNs.computeIfAbsent(request, _ -> world.nowNs()) > LONGEST_WAIT_NS) {
            throw new InvariantBroken(
                    "S21",
                    "extent " + request.extent() + " of extent manager " + em.id
                            + " waits although there is a stock for " + request.policy());
        }
    }

    private void checkPlacement(final ExtentApplication em, final ExtentRecord extent, final FleetOracle oracle) {
        world.seen.add("prefetched placement checked");
        final List<SpaceRow> rows = FreeChunks.rows(extent.kind(), fleet.queries.space(), oracle);
        final List<Integer> failing = fleet.failingChunks();
        // The preferred zone and critical hosts come before spread and disk health.
        final List<ChunkFacts> alternatives =
                em.policy(extent.id()).preferredZone() != 0 || mayHaveCriticalHost(extent.kind(), rows, oracle)
                        ? List.of()
                        : FreeChunks.of(extent.kind(), rows, oracle).chunks().stream()
                                .filter(chunk -> !failing.contains(chunk.id()))
                                .toList();
        for (final SpaceRow row : rows) {
            final int index = extent.indexOf(row.chunk());
            if (index >= 0) {
                final ChunkFacts chunk = oracle.chunk(row.chunk());
                final List<Integer> siblings = extent.siblingsOf(index);
                require(chunk.isInService() && !chunk.isLeaving(), em, extent, "is on " + chunk);
                require(row.thick() < row.capacity(), em, extent, "does not fit in " + row);
                require(
                        fleet.mayShareNodes() || oracle.siblingsInDomain(siblings, chunk.id(), FleetOracle.NODE) == 0,
                        em,
                        extent,
                        "shares a node");
                require(
                        !failing.contains(chunk.id())
                                || alternatives.stream()
                                        .noneMatch(other -> oracle.gain(siblings, chunk.id(), other.id()) >= 0),
                        em,
                        extent,
                        "is on the failing chunk " + chunk.id());
            }
        }
        for (final ChunkFacts other : alternatives) {
            require(
                    !oracle.addsDomain(extent, other.id(), FleetOracle.RACK)
                            && !oracle.addsDomain(extent, other.id(), FleetOracle.ZONE),
                    em,
                    extent,
                    "would be spread better with " + other);
        }
    }

    /**
     * Returns whether placement might need one node, or one domain of the survival rule, for every further extent, and so
     * prefer it over a better spread.
     * The estimate errs towards true: the largest usable node's capacity, times the segments per extent, must reach the
     * free space of all usable nodes less a margin. Also true if no node is usable.
     *
     * @param rows the usage of the chunks in the pool and tier of {@code kind}.
     */
    private boolean mayHaveCriticalHost(final ExtentKind kind, final List<SpaceRow> rows, final FleetOracle oracle) {
        final int level = Math.max(FleetOracle.NODE, fleet.rules.level(kind.pool()));
        final Map<String, Long> sizeByDomain = new HashMap<>();
        long total = 0;
        for (final SpaceRow row : rows) {
            final ChunkFacts chunk = oracle.chunk(row.chunk());
            if (chunk.isInService() && !chunk.isLeaving()) {
                sizeByDomain.merge(chunk.domains().get(level), row.capacity(), Long::sum);
                total += Math.max(0, row.free() - 2 * ExtentRecord.SEGMENT_BYTES);
            }
        }
        return sizeByDomain.isEmpty() || Collections.max(sizeByDomain.values()) * kind.segments() >= total;
    }

    private static void require(
            final boolean holds, final ExtentApplication em, final ExtentRecord extent, final String otherwise) {
        if (!holds) {
            throw new InvariantBroken(
                    "S20", "extent manager " + em.id + " has taken from stock " + extent + ", but it " + otherwise);
        }
    }
}
