package io.stowage.sim.safety;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.SpreadQueries;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.TroubleKind;
import io.stowage.sim.safety.FleetOracle.ChunkFacts;
import io.stowage.sim.simulation.Connection;
import io.stowage.sim.simulation.DiskMistake;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.Network;
import io.stowage.sim.simulation.OperatorEffects;
import io.stowage.sim.simulation.RestorableServer;
import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.SimulationResult;
import io.stowage.sim.simulation.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates one history of block stores that run the real {@code ExtentKeeper}: random faults, then convergence, then
 * one lasting fault from {@link Incidents}. The checks are in the classes whose names end in "Invariant", and are
 * listed in {@code Invariant}.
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
    public static final int EMS_MAX = RestorableServer.EMS_MAX;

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
    private final SurvivalInvariant survivalInvariant;
    private final StopInvariant stopInvariant;
    private final MoveInvariant moveInvariant;
    private final TierInvariant tierInvariant;
    private final DataInvariant dataInvariant;
    private final RepairInvariant repairInvariant;
    private final ConversionInvariant conversionInvariant;
    private final StockInvariant stockInvariant;
    private final RestoreInvariant restoreInvariant;
    private final RuleInvariant ruleInvariant;
    private final DroppingDaemons droppingDaemons;
    private int step;

    private SafetySimulation(final SimulationOptions options) {
        world = new World(options);
        network = new Network(world);
        server = new RestorableServer(world, network, DiskMistake.NONE, this::onAccepted);
        fleet = new SafetyFleet(world, server, new PoolRules(world, options));
        final ReportDeadline deadline = new ReportDeadline(world, network);
        survivalInvariant = new SurvivalInvariant(world, ems, deadline);
        stopInvariant = new StopInvariant(world, ems, deadline);
        ruleInvariant = new RuleInvariant(world, fleet, ems, deadline);
        moveInvariant = new MoveInvariant(world, fleet.queries, fleet.rules, ruleInvariant);
        tierInvariant = new TierInvariant(world, fleet.queries);
        repairInvariant = new RepairInvariant(world, fleet, ems);
        conversionInvariant = new ConversionInvariant(world, fleet, ems, deadline, tierInvariant);
        stockInvariant = new StockInvariant(world, fleet, ems, deadline);
        restoreInvariant = new RestoreInvariant(world, fleet.queries);
        server.afterReply(this::onReply);
        server.afterTick(() -> {
            tierInvariant.onTick(fleet.oracle());
            UsableSpaceInvariant.check(fleet);
        });
        dataInvariant = new DataInvariant(world, ems);
        droppingDaemons = new DroppingDaemons(world, ems, options.seed());
        // With few extents, most stops are approved.
        final int extents = world.chance(300) ? 2 : 16;
        for (int id = 1; id <= options.ems(); id++) {
            ems.add(new ExtentApplication(world, network, fleet, id, options.chunks(), extents));
        }
        for (int left = world.below(OPERATORS_MAX + 1); left > 0; left--) {
            operators.add(new StopOperator(world, fleet, stopInvariant));
        }
    }

    /** Returns the default options for a seed. */
    public static SimulationOptions options(final long seed) {
        return SimulationOptions.of(seed, STEPS).withFleet(CHUNKS, SimulationOptions.EMS);
    }

    /**
     * Runs one simulation.
     *
     * @param options the options; a deliberate client error ({@code mistake}) is not supported.
     * @return the result; a violated invariant is listed there, not thrown.
     */
    public static SimulationResult run(final SimulationOptions options) {
        try (SafetySimulation simulation = new SafetySimulation(options)) {
            final List<String> violations =
                    InvariantBroken.violations(() -> simulation.runAll(options), () -> simulation.step);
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
            droppingDaemons.step();
            administer();
            if (fleet.rules.areUsed()) {
                strainRules();
            }
            pollAndCheck(true);
        }
        heal();
        final Incidents incidents =
                new Incidents(world, fleet, ems, this, new StopOperator(world, fleet, stopInvariant));
        if (fleet.rules.areUsed()) {
            incidents.dropReplicas();
            incidents.switchOffARackBesideAFullOne();
        }
        incidents.runFor(options.seed());
        // A sample is enough, because the simulator's default mode replays every history.
        if (world.chance(250)) {
            server.checkReplay();
        }
    }

    private void failProcesses() {
        if (world.drawAndCountFault("chunk restarted", 10)) {
            final int chunk = fleet.anyChunk();
            final long incarnation = fleet.restart(chunk, world.between(0, world.chance(500) ? 800 : 7_000));
            if (world.drawAndCountFault("segments wiped", 500)) {
                ems.forEach(em -> em.wipe(chunk, incarnation));
            }
        }
        if (world.drawAndCountFault("chunk unresponsive", 4)) {
            fleet.suppressKeepAlives(fleet.anyChunk());
        }
        if (world.drawAndCountFault("node rebooted", 2)) {
            fleet.reboot(Set.of(fleet.anyNode()));
        }
        if (world.drawAndCountFault("extent manager restarted", 3)) {
            ems.get(world.below(ems.size())).restart();
        }
        if (world.drawFault("session cut", 3)) {
            ems.get(world.below(ems.size())).disconnect();
        }
        if (world.chance(2)) {
            server.snapshot();
        }
        if (world.drawAndCountFault("server restarted", 1)) {
            server.restart();
        }
        // Back up only after all extent managers have reported: a restored server cannot know one whose first space
        // report is newer than the backup.
        if (!server.hasBackups()
                && world.chance(2)
                && fleet.queries.ems().stream()
                                .filter(em -> em.lastVersion() != 0)
                                .count()
                        == ems.size()) {
            fleet.backUp();
        } else if (server.hasBackups() && world.drawAndCountFault("backup restored", 1)) {
            fleet.restore();
            moveInvariant.onRestored();
            restoreInvariant.onRestored(ems);
        }
    }

    private void administer() {
        if (world.drawAndCountFault(OperatorEffects.NODE_MOVED, 6)) {
            fleet.moveNode(fleet.anyNode());
        }
        if (world.drawAndCountFault(OperatorEffects.MAINTENANCE, 8)) {
            final int node = fleet.anyNode();
            final long untilMs = world.chance(400) ? 0 : world.timestampMs() + world.between(500, 10_000);
            setMaintenance(node, untilMs);
        }
        if (world.drawAndCountFault(OperatorEffects.CHUNK_DRAIN_STARTED, 1)) {
            fleet.submit("removeChunk", "'chunk':" + fleet.anyChunk());
        }
        if (world.drawAndCountFault("MIN_SPREAD changed", 1)) {
            fleet.allowSharedNodes(!fleet.mayShareNodes());
        }
    }

    private void strainRules() {
        if (world.drawAndCountFault("survival rule changed", 2)) {
            fleet.changeRules();
        }
        if (world.drawAndCountFault("rack filled", 3)) {
            fleet.fillRack(fleet.anyChunk());
        }
        if (world.drawAndCountFault("rack switched off", 2)) {
            fleet.switchOffRack(fleet.anyChunk(), world.between(2_000, 10_000));
        }
    }

    /** Puts a node into maintenance until the timestamp {@code untilMs}; 0 ends its maintenance. */
    void setMaintenance(final int node, final long untilMs) {
        fleet.submit("maintenance", "'node':" + node + ",'force':true,'on':" + (untilMs != 0) + ",'until':" + untilMs);
        stopInvariant.onMaintenance(node, untilMs);
    }

    void runFor(final long ms, final boolean hasWorkload) {
        for (long left = ms; left > 0; left -= STEP_MAX_MS) {
            world.advanceMs(STEP_MAX_MS);
            pollAndCheck(hasWorkload);
        }
    }

    void runWithoutServer(final long ms) {
        for (long left = ms; left > 0; left -= STEP_MAX_MS) {
            world.advanceMs(STEP_MAX_MS);
            ems.forEach(em -> em.poll(false));
            stockInvariant.check();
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
            runFor(1_000, false);
        }
    }

    void awaitRepairs() {
        await(repairInvariant::unrepaired);
    }

    private FleetOracle pollAndCheck(final boolean hasWorkload) {
        fleet.poll(this::thinBytes);
        server.poll();
        if (!world.areFaultsStopped()) {
            operators.forEach(StopOperator::poll);
        }
        ems.forEach(em -> em.poll(hasWorkload));
        final FleetOracle oracle = fleet.oracle();
        // The survival check is the most expensive one, and little changes without faults, so it is then only sampled.
        if (!world.areFaultsStopped() || world.chance(100)) {
            survivalInvariant.check(fleet.queries, oracle);
            ruleInvariant.checkCounts();
        }
        ruleInvariant.check();
        stopInvariant.check(oracle);
        moveInvariant.observe(oracle);
        if (!restoreInvariant.isOutdated()) {
            tierInvariant.check(ems);
        }
        repairInvariant.check();
        conversionInvariant.check();
        stockInvariant.check();
        dataInvariant.check();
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
            restoreInvariant.onAccepted(session.owner, frame);
        }
    }

    private void onReply(final byte[] frame, final byte[] reply) {
        if (FrameFields.templateId(frame) == ReserveForAllocationDecoder.TEMPLATE_ID
                || FrameFields.templateId(frame) == ReserveForRepositionDecoder.TEMPLATE_ID) {
            restoreInvariant.onReply(reply);
        }
        if (FrameFields.templateId(reply) == ReserveForRepositionReplyDecoder.TEMPLATE_ID) {
            moveInvariant.onRepositions(frame, reply, fleet.oracle());
        } else if (FrameFields.templateId(reply) == ReserveForAllocationReplyDecoder.TEMPLATE_ID) {
            ruleInvariant.onAllocation(frame, reply);
            if (FrameFields.isOk(reply)) {
                tierInvariant.onAllocation(frame, reply, fleet.oracle());
            }
        }
    }

    /**
     * Stops the faults, cancels all drains, and runs until the cluster has stayed converged for five seconds. Throws if
     * that takes over five virtual minutes. The operators stop without releasing their node shutdown locks.
     */
    void heal() {
        world.stopFaults();
        droppingDaemons.step();
        network.reliable(true);
        fleet.oracle().chunks().forEach(chunk -> fleet.submit("cancelRemoval", "'chunk':" + chunk.id()));
        long lastViolationNs = world.nowNs();
        InvariantBroken lastViolation = notHealed("S3", "");
        for (int healing = 0; healing < HEAL_STEPS; healing++) {
            world.advanceMs(STEP_MAX_MS);
            final FleetOracle oracle = pollAndCheck(false);
            if (healing == HEAL_STEPS / 2) {
                restartSuspects();
            }
            final InvariantBroken unhealed = unhealed(oracle, world.nowNs() - lastViolationNs > STAYS_HEALED_NS);
            if (unhealed != null) {
                lastViolation = unhealed;
                lastViolationNs = world.nowNs();
            } else if (world.nowNs() - lastViolationNs > STAYS_HEALED_NS) {
                return;
            }
        }
        throw lastViolation;
    }

    /** After a restore, an interrupted copy and a wiped disk look like an old table. The finding advises a restart. */
    private void restartSuspects() {
        new ClusterQueries(fleet.queries)
                .troubles().stream()
                        .filter(row -> row.kind() == TroubleKind.TABLE_SUSPECT && server.hasBackups())
                        .forEach(row -> {
                            world.seen.add("suspect table restarted");
                            ems.get(row.subject() - 1).restart();
                        });
    }

    private static InvariantBroken notHealed(final String invariant, final String what) {
        return new InvariantBroken(invariant, "not healed after " + HEAL_STEPS + " calm steps: " + what);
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
        final List<ExtentApplication> reporting =
                ems.stream().filter(ExtentApplication::isCurrent).toList();
        if (reporting.size() == ems.size()
                && !new SpreadQueries(fleet.queries).spread().stream().allMatch(SpreadRow::known)) {
            return notHealed("S3", "the survival is not known");
        }
        final List<SpaceRow> space = fleet.queries.space();
        final String unconverted = conversionInvariant.unconverted(space, oracle);
        if (unconverted != null) {
            return notHealed("S17", unconverted);
        }
        final String differs = dataInvariant.disagreement(space);
        if (differs != null) {
            return notHealed("S18", differs);
        }
        final String unmet = ruleInvariant.unrepaired(reporting, space);
        if (unmet != null) {
            return notHealed("S30", unmet);
        }
        final String poor = poorSpread(reporting, oracle);
        if (poor != null) {
            return notHealed("S3", poor);
        }
        final String remote = moveInvariant.remoteExtent(reporting, oracle);
        return remote == null ? repairInvariant.unrepaired() : notHealed("S16", remote);
    }

    private @Nullable String poorSpread(final List<ExtentApplication> reporting, final FleetOracle oracle) {
        // The server tries only a few chunks. In a filled rack, those may be too small although another is not.
        final List<EngineView.SpaceRow> withSpace = server.space().stream()
                .filter(row -> !fleet.isInFilledRack(row.chunk()))
                .filter(row -> row.allocated() + ExtentRecord.SEGMENT_BYTES <= row.capacity() * 9 / 10)
                .toList();
        for (final ExtentApplication em : reporting) {
            for (final ExtentRecord extent : em.table().values()) {
                for (final EngineView.SpaceRow row : withSpace) {
                    if (extent.stale() == 0
                            && em.policy(extent.id()).preferredZone() == 0
                            && row.tier() == extent.kind().tier()
                            && (!extent.isPinned()
                                    || row.prioritized().allocated() + ExtentRecord.SEGMENT_BYTES <= row.capacity() / 2)
                            && improvesSpread(extent, row.chunk(), oracle)) {
                        return "chunk " + row.chunk() + " would improve the spread of " + extent + " of extent manager "
                                + em.id;
                    }
                }
            }
        }
        return null;
    }

    private boolean improvesSpread(final ExtentRecord extent, final int chunk, final FleetOracle oracle) {
        for (int i = 0;
                i < extent.kind().segments()
                        && oracle.chunk(chunk).pool() == extent.kind().pool();
                i++) {
            if (extent.indexOf(chunk) < 0
                    && oracle.gain(extent.siblingsOf(i), extent.chunk(i), chunk) > 0
                    && (fleet.mayShareNodes() || oracle.siblingsInDomain(extent.siblingsOf(i), chunk, 1) == 0)) {
                return true;
            }
        }
        return false;
    }
}
