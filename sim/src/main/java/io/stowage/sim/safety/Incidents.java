package io.stowage.sim.safety;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.codecs.StopMode;
import io.stowage.codecs.Tier;
import io.stowage.codecs.TroubleKind;
import io.stowage.sim.safety.ApplicationCalls.Call;
import io.stowage.sim.safety.FleetOracle.ChunkFacts;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.World;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Injects one lasting fault, such as a dead node, into a cluster that has converged. Random faults pass too quickly,
 * and overlap too much, for invariants that give the {@code ExtentKeeper} a deadline.
 */
final class Incidents {
    /** The time to wait for a dead chunk to be declared lost, with a margin. */
    private static final long LOSS_MS = 7_000;

    /**
     * A call that has failed for this long, and at least {@code FINDING_FAILURES} times, must appear as a health
     * finding.
     */
    private static final long FINDING_MS = 16_000;

    private static final int FINDING_FAILURES = 5;

    /** The time to wait for an extent manager's heartbeat to reach the server. */
    private static final long REPORT_MS = 3_000;

    private final World world;
    private final SafetyFleet fleet;
    private final List<ExtentApplication> ems;
    private final SafetySimulation simulation;
    private final StopOperator operator;

    Incidents(
            final World world,
            final SafetyFleet fleet,
            final List<ExtentApplication> ems,
            final SafetySimulation simulation,
            final StopOperator operator) {
        this.operator = operator;
        this.world = world;
        this.fleet = fleet;
        this.ems = ems;
        this.simulation = simulation;
    }

    /**
     * Runs one of nine lasting-fault scenarios, such as a dead node or a failing disk, selected by {@code seed} modulo
     * 9.
     */
    void runFor(final long seed) {
        final ChunkFacts chunk = fleet.oracle().chunk(fleet.anyChunk());
        switch (Math.floorMod(seed, 9)) {
            case 0 -> run("node died", () -> killNode(chunk));
            case 1 -> run("PERFORMANCE tier drained", () -> drainTier(chunk.pool()));
            case 2 -> run("application call kept failing", this::failCall);
            case 3 -> run("rack in maintenance", () -> maintainRack(chunk));
            case 4 -> run("disk failing", () -> failDisk(chunk.id()));
            case 5 -> run("disk shrunk", () -> shrinkDisk(chunk.id()));
            case 6 -> run("segment wiped during a stop check", () -> stopSpareNodes(StopMode.CHECK));
            case 7 -> run("segment moved during a hold", () -> stopSpareNodes(StopMode.HOLD));
            default -> {
                if (seed % 4 == 0) {
                    run("hold abandoned", () -> abandonHold(chunk.id()));
                }
                run("server paused", this::pauseServer);
            }
        }
    }

    /** Lowers replica counts while a chunk is isolated. Its replicas go first, unless the survival rule needs them. */
    void dropReplicas() {
        world.faults.add("replica counts lowered");
        final int chunk = fleet.anyChunk();
        fleet.submit("isolate", "'chunk':" + chunk + ",'on':true");
        simulation.runFor(StockInvariant.RECHECK_MS, false);
        ems.forEach(em -> em.volumes.lowerReplicaCounts());
        simulation.runFor(REPORT_MS + 1_000, false);
        fleet.submit("isolate", "'chunk':" + chunk + ",'on':false");
    }

    /**
     * Fills one rack and switches off another while new extents are written, and then lets the cluster converge again.
     * The full rack gets its space back only after that, so that the returned one must take the repairs.
     */
    void switchOffARackBesideAFullOne() {
        world.faults.add("rack switched off beside a full one");
        for (final ExtentApplication em : ems) {
            List.copyOf(em.table().keySet()).stream()
                    .filter(_ -> world.chance(500))
                    .forEach(em::delete);
        }
        simulation.runFor(REPORT_MS, false);
        final int full = fleet.anyChunk();
        fleet.fillRack(full);
        fleet.oracle().chunks().stream()
                .filter(chunk -> !fleet.isInRackOf(full, chunk.id()))
                .findFirst()
                .ifPresent(chunk -> fleet.switchOffRack(chunk.id(), LOSS_MS));
        simulation.runFor(LOSS_MS, true);
        simulation.heal();
        fleet.restoreSizes();
    }

    private void run(final String name, final Runnable incident) {
        world.faults.add(name);
        incident.run();
    }

    /**
     * Permanently kills all chunks on the node of {@code victim}, and waits for the repairs. While the rebuilds begin,
     * one random kind of call from each {@code ExtentKeeper} to its application keeps throwing.
     */
    private void killNode(final ChunkFacts victim) {
        inDomain(victim, FleetOracle.NODE).forEach(chunk -> fleet.restart(chunk.id(), Integer.MAX_VALUE));
        ems.forEach(em -> em.calls().failAlways(anyCall()));
        simulation.runFor(LOSS_MS, false);
        ems.forEach(em -> em.calls().failAlways(null));
        simulation.awaitRepairs();
    }

    private void drainTier(final int pool) {
        for (final SpaceRow row : fleet.queries.space()) {
            if (row.tier() == Tier.PERFORMANCE
                    && row.capacity() > 0
                    && fleet.oracle().chunk(row.chunk()).pool() == pool
                    && world.chance(800)) {
                fleet.submit("removeChunk", "'chunk':" + row.chunk());
            }
        }
        simulation.awaitRepairs();
    }

    /**
     * Makes one random kind of call from each {@code ExtentKeeper} to its application keep throwing during a drain.
     * Checks that the server reports a health problem for those that failed often and long enough (S25), then ends the
     * fault and waits for repairs.
     */
    private void failCall() {
        ems.forEach(em -> em.calls().failAlways(anyCall()));
        fleet.submit("removeChunk", "'chunk':" + fleet.anyChunk());
        simulation.runFor(FINDING_MS + LOSS_MS, true);
        final List<ExtentApplication> failing = ems.stream()
                .filter(em -> em.calls().keepsFailing(FINDING_FAILURES, TimeUnit.MILLISECONDS.toNanos(FINDING_MS)))
                .toList();
        simulation.runFor(REPORT_MS, false);
        for (final ExtentApplication em : failing) {
            world.seen.add("finding checked");
            if (new ClusterQueries(fleet.queries)
                    .troubles().stream()
                            .noneMatch(row -> row.subject() == em.id
                                    && (row.kind() == TroubleKind.CALLS_FAILING
                                            || row.kind() == TroubleKind.COPIES_FAILING))) {
                throw new InvariantBroken(
                        "S25",
                        "there is no finding although " + em.calls().alwaysFailing()
                                + " keeps failing in extent manager " + em.id);
            }
        }
        ems.forEach(em -> em.calls().failAlways(null));
        simulation.awaitRepairs();
    }

    /**
     * Puts the rack of the chunk {@code member} into maintenance for a few seconds. Meanwhile, extents become due to
     * move to the capacity tier, and placements are reserved in advance without that rack. Afterwards, those placements
     * are used up.
     */
    private void maintainRack(final ChunkFacts member) {
        inDomain(member, FleetOracle.RACK)
                .forEach(chunk -> simulation.setMaintenance(chunk.node(), world.timestampMs() + LOSS_MS));
        simulation.runFor(REPORT_MS, true);
        ems.forEach(em -> em.volumes.keepOnlyCapacityKinds());
        simulation.runFor(LOSS_MS - REPORT_MS + 1_000, true);
        useStocks();
    }

    private void failDisk(final int chunk) {
        fleet.reportFailure(chunk);
        simulation.await(() -> fleet.failingChunks().contains(chunk)
                ? null
                : new InvariantBroken("S15", "the failing chunk " + chunk + " keeps its score"));
        useStocks();
    }

    private void shrinkDisk(final int chunk) {
        fleet.shrink(chunk);
        simulation.runFor(1_000, false);
        useStocks();
    }

    private void useStocks() {
        simulation.runFor(StockInvariant.RECHECK_MS, false);
        ems.forEach(ExtentApplication::allocateBurst);
        simulation.runFor(1_000, false);
    }

    /**
     * Deletes all extents but one, then repeatedly requests to stop as many of its nodes as it can spare, to test that
     * an approval does not become unsafe. With {@code CHECK}, a segment on a remaining node may be erased meanwhile.
     * With {@code HOLD}, that node is drained, and the request also names the destinations of the running copies.
     */
    private void stopSpareNodes(final StopMode mode) {
        final ExtentApplication em = ems.get(world.below(ems.size()));
        final ExtentRecord extent = em.table().values().stream()
                .filter(each -> each.kind().segments() > 1)
                .findFirst()
                .orElse(null);
        if (extent == null) {
            return;
        }
        for (final ExtentApplication each : ems) {
            List.copyOf(each.table().values()).stream()
                    .filter(other -> !other.equals(extent))
                    .forEach(other -> each.delete(other.id()));
        }
        final int needed = extent.chunk(0);
        final List<Integer> stopped = new ArrayList<>(extent.siblingsOf(0)
                .subList(0, extent.kind().segments() - extent.kind().needed()));
        if (mode == StopMode.CHECK) {
            keepRequesting(StopMode.CHECK, stopped);
            em.wipe(needed, fleet.restart(needed, 0));
            keepRequesting(StopMode.CHECK, stopped);
        } else {
            em.calls().delayCopies((int) REPORT_MS);
            inDomain(fleet.oracle().chunk(needed), FleetOracle.NODE)
                    .forEach(chunk -> fleet.submit("removeChunk", "'chunk':" + chunk.id()));
            simulation.runFor(1_000, false);
            em.calls()
                    .copies
                    .values()
                    .forEach(copy -> stopped.add(copy.destination().id()));
            keepRequesting(StopMode.HOLD, stopped);
        }
    }

    /**
     * Requests once to hold a chunk's node in maintenance for a stop, and never repeats or releases the request, as if
     * the operator had died. Then runs until an unapproved request should have expired.
     */
    private void abandonHold(final int chunk) {
        operator.request(StopMode.HOLD, 2 * StopInvariant.UNCONFIRMED_MS, List.of(chunk));
        simulation.runFor(StopInvariant.UNCONFIRMED_MS + REPORT_MS, false);
    }

    private void keepRequesting(final StopMode mode, final List<Integer> chunks) {
        for (long ms = 0; ms < REPORT_MS + 1_000; ms += 100) {
            operator.request(mode, 2 * REPORT_MS, chunks);
            simulation.runFor(100, false);
        }
    }

    /**
     * Pauses the server during a burst of allocations. The sessions stay open, so the extent managers cannot detect the
     * pause.
     */
    private void pauseServer() {
        ems.forEach(ExtentApplication::allocateBurst);
        simulation.runWithoutServer(REPORT_MS);
    }

    private Call anyCall() {
        return Call.values()[world.below(Call.values().length)];
    }

    private List<ChunkFacts> inDomain(final ChunkFacts member, final int level) {
        return fleet.oracle().chunks().stream()
                .filter(chunk ->
                        chunk.domains().get(level).equals(member.domains().get(level)))
                .toList();
    }
}
