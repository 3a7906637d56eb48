package io.stowage.sim.simulation;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.SpreadRow;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.Role;
import io.stowage.sim.simulation.ExtentApplication.Version;
import io.stowage.sim.simulation.FleetOracle.ChunkFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One history of what the data survives: extent managers with tables of extents report their spread and answer stop checks, under faults. After every step no
 * survival claim exceeds the truth (S13) and no yes is wrong (S14); in the end no extent can be spread better, and moving has ended (S3). They also follow their volumes
 * (S16) and convert extents (S17).
 */
public final class SafetySimulation implements AutoCloseable {
    /** Default steps of a history: 48 seconds of virtual time. */
    public static final int STEPS = 800;

    /** Default number of chunks. */
    public static final int CHUNKS = 18;

    /** Most steps: the whole log is kept in memory. */
    public static final int STEPS_MAX = 20_000;

    /** Most chunks: they must fit the engine's small tables. */
    public static final int CHUNKS_MAX = 40;

    /** Most extent managers, for the same reason. */
    public static final int EMS_MAX = 6;

    private static final int OPERATORS_MAX = 4;
    private static final int NETWORK_PHASE_STEPS = 400;

    /** Five minutes; a refused move may wait one for its retry. */
    private static final int HEAL_STEPS = 3_000;

    private static final long STEP_MAX_MS = 100;

    /** Longer than two plans of balance. */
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
        server.afterReply(this::onReply);
        server.afterTick(() -> tierLaw.onTick(fleet.oracle()));
        for (int id = 1; id <= options.ems(); id++) {
            ems.add(new ExtentApplication(world, network, fleet, id));
        }
        for (int left = world.below(OPERATORS_MAX + 1); left > 0; left--) {
            operators.add(new StopOperator(world, fleet, stopLaw));
        }
    }

    /**
     * The default history of a seed.
     *
     * @param seed of everything that varies.
     * @return its options.
     */
    public static SimulationOptions options(final long seed) {
        return SimulationOptions.of(seed, STEPS).withFleet(CHUNKS, SimulationOptions.EMS);
    }

    /**
     * Runs one history.
     *
     * @param options all but the mistake count.
     * @return its result; a broken law is a violation in it, not an exception.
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
            turn();
        }
        heal();
        server.checkReplay();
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
        // Nothing can be known of an extent manager whose first space report is newer than the backup.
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
            tierLaw.onRestored();
        }
    }

    private void administer() {
        if (world.strikes(Effects.NODE_MOVED, 6)) {
            fleet.moveNode(fleet.anyNode());
        }
        if (world.strikes(Effects.MAINTENANCE, 8)) {
            final int node = fleet.anyNode();
            final long untilMs = world.chance(400) ? 0 : world.timestampMs() + world.between(500, 10_000);
            fleet.give("maintenance", "'node':" + node + ",'on':" + (untilMs != 0) + ",'until':" + untilMs);
            stopLaw.onMaintenance(node, untilMs);
        }
        if (world.strikes(Effects.CHUNK_EVACUATED, 1)) {
            fleet.give("removeChunk", "'chunk':" + fleet.anyChunk());
        }
        if (world.strikes("MIN_SPREAD changed", 1)) {
            fleet.allowSharedNodes(!fleet.mayShareNodes());
        }
    }

    private FleetOracle turn() {
        fleet.poll();
        server.poll();
        if (!world.isCalm()) {
            operators.forEach(StopOperator::poll);
        }
        ems.forEach(ExtentApplication::poll);
        final FleetOracle oracle = fleet.oracle();
        survivalLaw.check(fleet.queries.safety(), oracle);
        stopLaw.check(oracle);
        moveLaw.observe(oracle);
        tierLaw.check(ems);
        return oracle;
    }

    private void onAccepted(final Connection session, final byte[] frame) {
        if (session.role == Role.EXTENT_MANAGER) {
            ems.get(session.owner - 1).sent.onAccepted(frame);
        }
    }

    private void onReply(final byte[] frame, final byte[] reply) {
        if (Replied.templateId(reply) == ReserveForRepositionReplyDecoder.TEMPLATE_ID) {
            moveLaw.onRepositions(frame, reply, fleet.oracle());
        } else if (Replied.templateId(reply) == ReserveForAllocationReplyDecoder.TEMPLATE_ID && Replied.isOk(reply)) {
            tierLaw.onAllocation(frame, reply, fleet.oracle());
        }
    }

    /** Faults end, and the operators die without a release. */
    private void heal() {
        world.calm();
        network.reliable(true);
        fleet.oracle().chunks().forEach(chunk -> fleet.give("cancelRemoval", "'chunk':" + chunk.id()));
        long wrongAtNs = world.nowNs();
        InvariantBroken wrong = notHealed("S3", "");
        for (int healing = 0; healing < HEAL_STEPS; healing++) {
            world.advanceMs(STEP_MAX_MS);
            final FleetOracle oracle = turn();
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

    private @Nullable InvariantBroken unhealed(final FleetOracle oracle, final boolean withSpread) {
        if (!oracle.chunks().stream().allMatch(ChunkFacts::isInService)) {
            return notHealed("S3", "a chunk is not in service");
        } else if (ems.stream().anyMatch(ExtentApplication::isCopying)) {
            return notHealed("S3", "segments are still copied");
        }
        final List<ExtentApplication> counting =
                ems.stream().filter(em -> em.version() == Version.COUNTS).toList();
        if (counting.size() == ems.size()
                && !fleet.queries.safety().spread().stream().allMatch(SpreadRow::known)) {
            return notHealed("S3", "the survival is not known");
        }
        final String poor = withSpread ? poorSpread(counting, oracle) : null;
        if (poor != null) {
            return notHealed("S3", poor);
        }
        final String remote = withSpread ? moveLaw.remoteExtent(counting, oracle) : null;
        return remote == null ? null : notHealed("S16", remote);
    }

    private @Nullable String poorSpread(final List<ExtentApplication> counting, final FleetOracle oracle) {
        final List<SpaceRow> withSpace = fleet.queries.space().stream()
                .filter(row -> row.allocated() + ExtentRecord.SEGMENT_BYTES <= row.capacity() * 9 / 10)
                .toList();
        for (final ExtentApplication em : counting) {
            for (final ExtentRecord extent : em.table().values()) {
                for (final SpaceRow row : withSpace) {
                    if (extent.stale() == 0
                            && row.tier() == extent.kind().tier()
                            && (!extent.kind().isPinned()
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
                i < extent.kind().width()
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
