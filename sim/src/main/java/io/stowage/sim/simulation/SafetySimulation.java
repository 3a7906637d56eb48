package io.stowage.sim.simulation;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.SpreadRow;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.Role;
import io.stowage.sim.simulation.FleetOracle.ChunkFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates one history of block stores that run the real keeper: random faults, then convergence, then one of the
 * {@link Incidents}. The checks are in the classes whose names end in "Invariant", and are listed in
 * {@code docs/internals/simulation.md}.
 */
public final class SafetySimulation implements AutoCloseable {
    /** The default number of steps: 48 seconds of virtual time. */
    public static final int STEPS = 800;

    /** Default number of chunks. */
    public static final int CHUNKS = 18;

    /** The maximum number of steps, limited because the whole log is kept in memory. */
    public static final int STEPS_MAX = 20_000;

    /** The maximum number of chunks, which must fit into the engine's small tables. */
    public static final int CHUNKS_MAX = 40;

    /** The maximum number of extent managers, which must fit into the engine's small tables. */
    public static final int EMS_MAX = 6;

    private static final int OPERATORS_MAX = 4;
    private static final int NETWORK_PHASE_STEPS = 400;

    /** The steps allowed for convergence: five minutes, because a refused move may wait a minute for its retry. */
    private static final int HEAL_STEPS = 3_000;

    private static final long STEP_MAX_MS = 100;

    /** How long the converged state must last: longer than two balance periods. */
    private static final long STAYS_HEALED_NS = TimeUnit.SECONDS.toNanos(5);

    private final World world;
    private final Network network;
    private final RestorableServer server;
    private final SafetyFleet fleet;
    private final List<ExtentApplication> ems = new ArrayList<>();
    private final List<StopOperator> operators = new ArrayList<>();
    private final SurvivalLaw survivalLaw;
    private final StopLaw stopLaw;
    private final MoveLaw moveLaw;
    private final TierLaw tierLaw;
    private final DataLaw dataLaw;
    private final RepairLaw repairLaw;
    private final ConversionLaw conversionLaw;
    private final StockLaw stockLaw;
    private final RestoreLaw restoreLaw;
    private int step;

    private SafetySimulation(final SimulationOptions options) {
        world = new World(options);
        network = new Network(world);
        server = new RestorableServer(world, network, DiskMistake.NONE, this::onAccepted);
        fleet = new SafetyFleet(world, server);
        final ReportDeadline deadline = new ReportDeadline(world, network);
        survivalLaw = new SurvivalLaw(world, ems, deadline);
        stopLaw = new StopLaw(world, ems, deadline);
        moveLaw = new MoveLaw(world, fleet.queries);
        tierLaw = new TierLaw(world, fleet.queries);
        repairLaw = new RepairLaw(world, fleet, ems);
        conversionLaw = new ConversionLaw(world, fleet, ems, deadline, tierLaw);
        stockLaw = new StockLaw(world, fleet, ems, deadline);
        restoreLaw = new RestoreLaw(world, fleet.queries);
        server.afterReply(this::onReply);
        server.afterTick(() -> {
            tierLaw.onTick(fleet.oracle());
            UsableSpaceLaw.check(fleet);
        });
        dataLaw = new DataLaw(world, ems);
        // With few extents, most stops are approved.
        final int extents = world.chance(300) ? 2 : 16;
        for (int id = 1; id <= options.ems(); id++) {
            ems.add(new ExtentApplication(world, network, fleet, id, options.chunks(), extents));
        }
        for (int left = world.below(OPERATORS_MAX + 1); left > 0; left--) {
            operators.add(new StopOperator(world, fleet, stopLaw));
        }
    }

    /** Returns the default options for a seed. */
    public static SimulationOptions options(final long seed) {
        return SimulationOptions.of(seed, STEPS).withFleet(CHUNKS, SimulationOptions.EMS);
    }

    /**
     * Runs one history.
     *
     * @param options the options; the mistake is not supported.
     * @return the result; a violated invariant is listed there, not thrown.
     */
    public static SimulationResult run(final SimulationOptions options) {
        try (SafetySimulation simulation = new SafetySimulation(options)) {
            final List<String> violations =
                    Simulation.violations(() -> simulation.runAll(options), () -> simulation.step);
            return new SimulationResult(
                    options.seed(),
                    simulation.step,
                    simulation.world.faults.counts(),
                    simulation.world.seen.counts(),
                    simulation.ems.stream().mapToLong(ExtentApplication::placed).sum(),
                    violations,
                    simulation.server.engine().stateHash());
        }
    }

    @Override
    public void close() {
        server.close();
    }

    private void runAll(final SimulationOptions options) {
        fleet.start(options.chunks());
        final int firstPhase = world.below(2);
        while (step < options.steps()) {
            network.reliable((step++ / NETWORK_PHASE_STEPS + firstPhase) % 2 == 0);
            world.advanceMs(world.between(20, STEP_MAX_MS));
            failProcesses();
            administer();
            turn(true);
        }
        heal();
        new Incidents(world, fleet, ems, this, new StopOperator(world, fleet, stopLaw)).runFor(options.seed());
        // A sample is enough, because the simulator's default mode replays every history.
        if (world.chance(250)) {
            server.checkReplay();
        }
    }

    private void failProcesses() {
        if (world.strikes("chunk restarted", 10)) {
            final int chunk = fleet.anyChunk();
            final long incarnation = fleet.restart(chunk, world.between(0, world.chance(500) ? 800 : 7_000));
            if (world.strikes("segments wiped", 500)) {
                ems.forEach(em -> em.wipe(chunk, incarnation));
            }
        }
        if (world.strikes("chunk unresponsive", 4)) {
            fleet.silence(fleet.anyChunk());
        }
        if (world.strikes("node rebooted", 2)) {
            fleet.reboot(Set.of(fleet.anyNode()));
        }
        if (world.strikes("extent manager restarted", 3)) {
            ems.get(world.below(ems.size())).restart();
        }
        if (world.fault("session cut", 3)) {
            ems.get(world.below(ems.size())).disconnect();
        }
        if (world.chance(2)) {
            server.snapshot();
        }
        if (world.strikes("server restarted", 1)) {
            server.restart();
        }
        // Back up only after all extent managers have reported: a restored server cannot know one whose first space
        // report is newer than the backup.
        if (!server.hasCopies()
                && world.chance(2)
                && fleet.queries.ems().stream()
                                .filter(em -> em.lastVersion() != 0)
                                .count()
                        == ems.size()) {
            fleet.backUp();
        } else if (server.hasCopies() && world.strikes("backup restored", 1)) {
            fleet.restore();
            moveLaw.onRestored();
            restoreLaw.onRestored(ems);
        }
    }

    private void administer() {
        if (world.strikes(Effects.NODE_MOVED, 6)) {
            fleet.moveNode(fleet.anyNode());
        }
        if (world.strikes(Effects.MAINTENANCE, 8)) {
            final int node = fleet.anyNode();
            final long untilMs = world.chance(400) ? 0 : world.timestampMs() + world.between(500, 10_000);
            setMaintenance(node, untilMs);
        }
        if (world.strikes(Effects.CHUNK_EVACUATED, 1)) {
            fleet.give("removeChunk", "'chunk':" + fleet.anyChunk());
        }
        if (world.strikes("MIN_SPREAD changed", 1)) {
            fleet.allowSharedNodes(!fleet.mayShareNodes());
        }
    }

    /** Puts a node into maintenance until the timestamp {@code untilMs}; 0 ends its maintenance. */
    void setMaintenance(final int node, final long untilMs) {
        fleet.give("maintenance", "'node':" + node + ",'on':" + (untilMs != 0) + ",'until':" + untilMs);
        stopLaw.onMaintenance(node, untilMs);
    }

    void pass(final long ms, final boolean hasWorkload) {
        for (long left = ms; left > 0; left -= STEP_MAX_MS) {
            world.advanceMs(STEP_MAX_MS);
            turn(hasWorkload);
        }
    }

    void passWithoutServer(final long ms) {
        for (long left = ms; left > 0; left -= STEP_MAX_MS) {
            world.advanceMs(STEP_MAX_MS);
            ems.forEach(em -> em.poll(false));
            stockLaw.check();
        }
    }

    /**
     * Runs the simulation until the check returns null. Throws the check's violation if that takes more than five
     * virtual minutes.
     */
    void await(final Supplier<@Nullable InvariantBroken> check) {
        for (long waitedMs = 0; ; waitedMs += 1_000) {
            final InvariantBroken violation = check.get();
            if (violation == null) {
                return;
            } else if (waitedMs >= HEAL_STEPS * STEP_MAX_MS) {
                throw violation;
            }
            pass(1_000, false);
        }
    }

    void awaitRepairs() {
        await(repairLaw::unrepaired);
    }

    private FleetOracle turn(final boolean hasWorkload) {
        fleet.poll(this::thinBytes);
        server.poll();
        if (!world.isCalm()) {
            operators.forEach(StopOperator::poll);
        }
        ems.forEach(em -> em.poll(hasWorkload));
        final FleetOracle oracle = fleet.oracle();
        // The survival check is the most expensive one, and little changes without faults, so it is then only sampled.
        if (!world.isCalm() || world.chance(100)) {
            survivalLaw.check(fleet.queries.safety(), oracle);
        }
        stopLaw.check(oracle);
        moveLaw.observe(oracle);
        if (!restoreLaw.isOutdated()) {
            tierLaw.check(ems);
        }
        repairLaw.check();
        conversionLaw.check();
        stockLaw.check();
        dataLaw.check();
        return oracle;
    }

    private long thinBytes(final int chunk) {
        return ExtentRecord.SEGMENT_BYTES
                * ems.stream()
                        .flatMap(em -> em.table().values().stream())
                        .filter(extent -> extent.isThin() && extent.indexOf(chunk) >= 0)
                        .count();
    }

    private void onAccepted(final Connection session, final byte[] frame) {
        if (session.role == Role.EXTENT_MANAGER) {
            ems.get(session.owner - 1).sent.onAccepted(frame);
            restoreLaw.onAccepted(session.owner, frame);
        }
    }

    private void onReply(final byte[] frame, final byte[] reply) {
        if (Replied.templateId(frame) == ReserveForAllocationDecoder.TEMPLATE_ID
                || Replied.templateId(frame) == ReserveForRepositionDecoder.TEMPLATE_ID) {
            restoreLaw.onReply(reply);
        }
        if (Replied.templateId(reply) == ReserveForRepositionReplyDecoder.TEMPLATE_ID) {
            moveLaw.onRepositions(frame, reply, fleet.oracle());
        } else if (Replied.templateId(reply) == ReserveForAllocationReplyDecoder.TEMPLATE_ID && Replied.isOk(reply)) {
            tierLaw.onAllocation(frame, reply, fleet.oracle());
        }
    }

    /**
     * Stops the faults and runs until the cluster has converged. The operators stop without releasing their stop locks.
     */
    private void heal() {
        world.calm();
        network.reliable(true);
        fleet.oracle().chunks().forEach(chunk -> fleet.give("cancelRemoval", "'chunk':" + chunk.id()));
        long wrongAtNs = world.nowNs();
        InvariantBroken wrong = notHealed("S3", "");
        for (int healing = 0; healing < HEAL_STEPS; healing++) {
            world.advanceMs(STEP_MAX_MS);
            if (healing % 100 == 0) {
                ems.forEach(ExtentApplication::writeAll);
            }
            final FleetOracle oracle = turn(false);
            final InvariantBroken unhealed = unhealed(oracle, world.nowNs() - wrongAtNs > STAYS_HEALED_NS);
            if (unhealed != null) {
                wrong = unhealed;
                wrongAtNs = world.nowNs();
            } else if (world.nowNs() - wrongAtNs > STAYS_HEALED_NS) {
                return;
            }
        }
        throw wrong;
    }

    private static InvariantBroken notHealed(final String law, final String what) {
        return new InvariantBroken(law, "not healed after " + HEAL_STEPS + " calm steps: " + what);
    }

    private @Nullable InvariantBroken unhealed(final FleetOracle oracle, final boolean isQuiet) {
        if (!oracle.chunks().stream().allMatch(ChunkFacts::isInService)) {
            return notHealed("S3", "a chunk is not in service");
        } else if (ems.stream().anyMatch(ExtentApplication::isCopying)) {
            return notHealed("S3", "segments are still copied");
        }
        if (!isQuiet) {
            return null;
        }
        final List<ExtentApplication> counting =
                ems.stream().filter(ExtentApplication::isCurrent).toList();
        if (counting.size() == ems.size()
                && !fleet.queries.safety().spread().stream().allMatch(SpreadRow::known)) {
            return notHealed("S3", "the survival is not known");
        }
        final List<SpaceRow> space = fleet.queries.space();
        final String unconverted = conversionLaw.unconverted(space, oracle);
        if (unconverted != null) {
            return notHealed("S17", unconverted);
        }
        final String differs = dataLaw.disagreement(space);
        if (differs != null) {
            return notHealed("S18", differs);
        }
        final String poor = poorSpread(counting, oracle);
        if (poor != null) {
            return notHealed("S3", poor);
        }
        final String remote = moveLaw.remoteExtent(counting, oracle);
        return remote == null ? repairLaw.unrepaired() : notHealed("S16", remote);
    }

    private @Nullable String poorSpread(final List<ExtentApplication> counting, final FleetOracle oracle) {
        final List<SpaceRow> withSpace = fleet.queries.space().stream()
                .filter(row -> row.allocated() + ExtentRecord.SEGMENT_BYTES <= row.capacity() * 9 / 10)
                .toList();
        for (final ExtentApplication em : counting) {
            for (final ExtentRecord extent : em.table().values()) {
                for (final SpaceRow row : withSpace) {
                    if (extent.stale() == 0
                            && em.policy(extent.id()).preferredZone() == 0
                            && row.tier() == extent.kind().tier()
                            && (!extent.isPinned()
                                    || row.thickPrioritized() + ExtentRecord.SEGMENT_BYTES <= row.capacity() / 2)
                            && gains(extent, row.chunk(), oracle)) {
                        return "chunk " + row.chunk() + " would improve the spread of " + extent + " of extent manager "
                                + em.id;
                    }
                }
            }
        }
        return null;
    }

    private boolean gains(final ExtentRecord extent, final int chunk, final FleetOracle oracle) {
        for (int i = 0;
                i < extent.kind().segments()
                        && oracle.chunk(chunk).pool() == extent.kind().pool();
                i++) {
            if (extent.indexOf(chunk) < 0
                    && oracle.gain(extent.siblingsOf(i), extent.chunk(i), chunk) > 0
                    && (fleet.mayShareNodes() || oracle.met(extent.siblingsOf(i), chunk, 1) == 0)) {
                return true;
            }
        }
        return false;
    }
}
