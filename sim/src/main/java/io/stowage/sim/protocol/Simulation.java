package io.stowage.sim.protocol;

import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.KeepAliveReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.RemoveEmDecoder;
import io.stowage.codecs.ReportSpaceEndDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.sim.simulation.Connection;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.Network;
import io.stowage.sim.simulation.SimulatedChunk;
import io.stowage.sim.simulation.SimulatedFleet;
import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.SimulationResult;
import io.stowage.sim.simulation.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one history in the simulator's default mode: steps of workload and faults, then a fault-free phase until the
 * state has converged.
 *
 * <p>Every step checks that the engine counts no less than the real usage (S1), that grants obey the space limits (S2)
 * and hard placement rules (S5), that stale and foreign commands change nothing (S7), and that every space counter
 * equals the reference model's. The engine's sums (S9) are checked periodically. At the end, the engine's totals must
 * equal the real usage (S3), and replaying the log must give the same state (S6).
 */
public final class Simulation implements AutoCloseable {
    private static final int VERIFY_INTERVAL = 50;
    private static final int HEAL_STEPS = 6_000;
    private static final int ACKS_TO_HEAL = 6;
    private static final long MAX_CLOCK_STEP_MS = 86_400_000;

    /** Every fourth seed limits the copies of each node. The others run more copies, which tests the accounting. */
    private static final int SEEDS_PER_LIMITED_ONE = 4;

    /** In every second seed, pools override settings. */
    private static final int SEEDS_PER_OVERRIDING_ONE = 2;

    /** A link that is so slow that two copies usually fill it. */
    private static final long SLOW_LINK_MEGABITS = 100;

    private final SimulationOptions options;
    private final World world;
    private final Network network;
    private final SimulatedServer server;
    private final SimulatedFleet fleet;
    private final List<SimulatedExtentManager> ems = new ArrayList<>();
    private final Operator operator;
    private final HostileClient hostile;
    private final GroundTruth truth;
    private int step;

    private Simulation(final SimulationOptions options) {
        this.options = options;
        world = new World(options);
        final boolean limitsNodes = options.seed() % SEEDS_PER_LIMITED_ONE == 0;
        world.linkMegabits = limitsNodes ? SLOW_LINK_MEGABITS : 0;
        network = new Network(world);
        server = new SimulatedServer(world, network, world.between(1, Long.MAX_VALUE - 1), this::onEntry);
        fleet = new SimulatedFleet(world, network, options.chunks());
        final Workload workload =
                new Workload(world, options, () -> server.zones().keySet());
        final InFlightGrants grants = new InFlightGrants(world.touched);
        for (int em = 1; em <= options.ems(); em++) {
            ems.add(new SimulatedExtentManager(world, network, fleet, workload, grants, em));
        }
        if (world.drawAndCountFault("started afresh", 300)) {
            server.startAfresh(1 + world.below(options.ems()), 1);
        }
        operator = new Operator(world, server, ems, limitsNodes, options.seed() % SEEDS_PER_OVERRIDING_ONE == 0);
        hostile = new HostileClient(world, server, fleet, ems);
        truth = new GroundTruth(fleet, ems, grants);
    }

    /** Runs one simulation and returns its result. A violated invariant is listed in the result, not thrown. */
    public static SimulationResult run(final SimulationOptions options) {
        return record(options).result();
    }

    /** Runs one simulation, and returns its result together with the engine's log. */
    public static RecordedRun record(final SimulationOptions options) {
        try (Simulation simulation = new Simulation(options)) {
            final List<String> violations = InvariantBroken.violations(
                    () -> {
                        simulation.runSteps();
                        simulation.heal();
                        simulation.server.checkReplay();
                    },
                    () -> simulation.step);
            return new RecordedRun(simulation.result(violations), List.copyOf(simulation.server.log()));
        }
    }

    @Override
    public void close() {
        server.close();
    }

    private void runSteps() {
        operator.configure();
        while (step < options.steps()) {
            step++;
            world.advanceMs(world.between(1, 30));
            injectFaults();
            pollAndCheck();
        }
    }

    /**
     * Stops faults and new work, waits for reports and keepalives from all clients, and checks that the state has
     * converged (S3).
     */
    private void heal() {
        world.stopFaults();
        operator.clearLicence();
        fleet.recover();
        ems.forEach(SimulatedExtentManager::reconnectNow);
        final long[] acks =
                fleet.chunks().stream().mapToLong(SimulatedChunk::acks).toArray();
        boolean reportsRequested = false;
        boolean reported = false;
        for (int healing = 0; healing < HEAL_STEPS; healing++) {
            world.advanceMs(20);
            pollAndCheck();
            final boolean idle = ems.stream().allMatch(SimulatedExtentManager::isIdle);
            if (!reportsRequested && idle) {
                ems.forEach(SimulatedExtentManager::requestReport);
                reportsRequested = true;
            } else if (reportsRequested && !reported && idle) {
                reported = true;
                for (int i = 0; i < acks.length; i++) {
                    acks[i] = fleet.chunks().get(i).acks();
                }
            } else if (reported && haveKeptAlive(acks)) {
                checkAll();
                truth.checkHealed(server.view().spaceByChunk());
                SlotCheck.checkHealed(server.engine());
                return;
            }
        }
        throw new InvariantBroken("S3", "not healed after " + HEAL_STEPS + " calm steps");
    }

    private boolean haveKeptAlive(final long[] before) {
        for (int i = 0; i < before.length; i++) {
            if (fleet.chunks().get(i).acks() < before[i] + ACKS_TO_HEAL) {
                return false;
            }
        }
        return true;
    }

    private void pollAndCheck() {
        server.poll();
        server.takeExpired().forEach(em -> ems.get(em - 1).onExpired());
        deliver();
        fleet.chunks().forEach(SimulatedChunk::poll);
        ems.forEach(SimulatedExtentManager::poll);
        if (!world.areFaultsStopped()) {
            fleet.any().disk().write(world);
        }
        checkTouched();
        SlotCheck.check(server.engine(), ems);
        SlotCheck.checkCommands(server.engine(), ems, server.chunks().keySet(), Operator.COMMAND_LIMIT);
        if (step % VERIFY_INTERVAL == 0) {
            checkAll();
        }
    }

    /**
     * Compares the engine's space accounting with the reference model and the real usage, for the chunks that may have
     * changed since the last call.
     */
    private void checkTouched() {
        for (final int chunk : world.touched.take()) {
            final List<EngineView.SpaceRow> rows = server.view().space(chunk);
            server.modelCheck().compare(chunk, rows);
            truth.checkNeverUnderCounted(chunk, rows);
        }
    }

    /**
     * Compares the engine's space accounting with the reference model and the real usage for all chunks, and recomputes
     * the totals of all three. Also checks the space kept free for rebuilds.
     */
    private void checkAll() {
        server.engine().verify();
        server.modelCheck().model().verify();
        final Map<Integer, List<EngineView.SpaceRow>> rows = server.view().spaceByChunk();
        rows.forEach(server.modelCheck()::compare);
        for (final SimulatedChunk chunk : fleet.chunks()) {
            server.modelCheck().compare(chunk.id(), rows.getOrDefault(chunk.id(), List.of()));
        }
        truth.checkNeverUnderCounted(rows);
        server.checkHeadroom();
    }

    private void deliver() {
        for (final SimulatedChunk chunk : fleet.chunks()) {
            final Connection connection = chunk.connection();
            while (connection != null && isDue(connection.toClient.peek())) {
                chunk.onFrame(connection.toClient.remove().frame());
            }
        }
        for (final SimulatedExtentManager em : ems) {
            final Connection connection = em.connection();
            while (connection != null
                    && isDue(connection.toClient.peek())
                    && em.onFrame(connection.toClient.element().frame())) {
                connection.toClient.remove();
            }
            deliver(em.superseded());
        }
    }

    private void deliver(final @Nullable SupersededProcess process) {
        while (process != null
                && isDue(process.connection().toClient.peek())
                && process.onFrame(process.connection().toClient.element().frame())) {
            process.connection().toClient.remove();
        }
    }

    private boolean isDue(final Connection.@Nullable Packet packet) {
        return packet != null && packet.dueNs() <= world.nowNs();
    }

    private void injectFaults() {
        fleet.injectFaults();
        final SimulatedExtentManager em = ems.get(world.below(ems.size()));
        if (world.drawFault("session cut", 10)) {
            em.disconnect(outageMs());
        }
        if (world.drawAndCountFault("extent manager restarted", 4)) {
            em.restart(outageMs());
        }
        if (world.drawFault("two sessions of one incarnation", 3)) {
            em.supersede();
        }
        if (world.drawAndCountFault("extent manager clock skewed", 3)) {
            em.skew(world.between(-2_000, 4_000));
        }
        if (world.chance(40)) {
            operator.act();
        }
        if (world.drawAndCountFault("hostile command", 8)) {
            hostile.attack();
        }
        if (world.chance(4)) {
            server.snapshot();
        }
        if (world.drawAndCountFault("server restarted", 1)) {
            server.restart();
        }
        if (world.chance(300) && world.drawAndCountFault("state lost", 1)) {
            loseState();
        }
        if (world.drawAndCountFault("clock set", 1)) {
            world.setClock(world.between(-MAX_CLOCK_STEP_MS, MAX_CLOCK_STEP_MS));
        }
        if (world.drawAndCountFault("server paused", 1)) {
            world.advanceMs(world.between(5_500, 12_000));
        }
    }

    /** Makes the server lose its whole state. The extent managers keep their tables, and the chunks keep their IDs. */
    private void loseState() {
        server.loseState(
                world.between(1, Long.MAX_VALUE - 1),
                ems.size(),
                1 + fleet.highestId(server.chunks().keySet()));
        fleet.chunks().forEach(SimulatedChunk::onForgotten);
        for (final SimulatedExtentManager em : ems) {
            em.onForgotten();
            hostile.stale().onForgotten(em.id());
        }
        operator.configure();
    }

    private long outageMs() {
        return world.chance(150) ? world.between(3_000, 15_000) : world.between(0, 500);
    }

    /** Updates the simulator's records of the affected client after the engine has applied a command. */
    private void onEntry(final long sessionId, final byte[] frame, final byte[] reply) {
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        final int replied = FrameFields.templateId(reply);
        if (replied == ReserveForAllocationReplyDecoder.TEMPLATE_ID
                || replied == ReserveForRepositionReplyDecoder.TEMPLATE_ID) {
            final CommandHeaderDecoder header =
                    new CommandHeaderDecoder().wrap(buffer, MessageHeaderDecoder.ENCODED_LENGTH);
            final SimulatedExtentManager em = ems.get((int) header.sender() - 1);
            em.onGranted(header.incarnation(), header.correlationId(), GrantedSegments.inFlight(frame, reply));
        } else if (replied == KeepAliveReplyDecoder.TEMPLATE_ID) {
            final KeepAliveDecoder keepAlive =
                    new KeepAliveDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
            final CommandHeaderDecoder header = keepAlive.header();
            fleet.chunk((int) keepAlive.chunk()).onApplied(header.incarnation(), header.correlationId());
        } else if (FrameFields.isOk(reply)) {
            onAccepted(sessionId, FrameFields.templateId(frame), buffer);
        }
    }

    private void onAccepted(final long sessionId, final int templateId, final UnsafeBuffer buffer) {
        switch (templateId) {
            case ReportSpaceEndDecoder.TEMPLATE_ID -> {
                final ReportSpaceEndDecoder end =
                        new ReportSpaceEndDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
                final int em = (int) end.header().sender();
                final long version = end.version();
                hostile.stale().onReported(em, version);
                ems.get(em - 1).onReportApplied(sessionId, version);
            }
            case ConnectEmDecoder.TEMPLATE_ID -> {
                final CommandHeaderDecoder header =
                        new CommandHeaderDecoder().wrap(buffer, MessageHeaderDecoder.ENCODED_LENGTH);
                ems.get((int) header.sender() - 1).onConnectAccepted();
            }
            case RemoveEmDecoder.TEMPLATE_ID -> {
                final RemoveEmDecoder removal =
                        new RemoveEmDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
                final int em = (int) removal.em();
                hostile.stale().onForgotten(em);
                ems.get(em - 1).onForgotten();
            }
            default -> {}
        }
    }

    private SimulationResult result(final List<String> violations) {
        world.seen.add("limits refused", server.refusals());
        return new SimulationResult(
                options.seed(),
                step,
                world.faults.counts(),
                world.seen.counts(),
                server.grants(),
                List.copyOf(violations),
                server.engine().stateHash());
    }
}
