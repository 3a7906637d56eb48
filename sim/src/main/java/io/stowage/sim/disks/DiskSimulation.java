package io.stowage.sim.disks;

import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.sim.simulation.Connection;
import io.stowage.sim.simulation.DiskMistake;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.Network;
import io.stowage.sim.simulation.RestorableServer;
import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.SimulationResult;
import io.stowage.sim.simulation.World;
import java.util.List;

/**
 * Simulates one random history that tests chunk identity. Disks are replaced, swapped, moved and cloned, machines
 * change address, and the server's state is lost or restored from older backups. After every step, no client may be
 * sent to the wrong disk (S12); at the end, every disk must be healthy under its own ID.
 *
 * <p>This is separate from {@code Simulation}, whose reference model of the space accounting cannot be rolled back to a
 * backup.
 */
public final class DiskSimulation implements AutoCloseable {
    /** The default number of steps: about a minute of virtual time. */
    public static final int STEPS = 400;

    /**
     * The maximum number of steps. With {@link #CHUNKS_MAX}, it ensures that all chunks ever registered fit into the
     * engine's small tables.
     */
    public static final int STEPS_MAX = 2_000;

    /** The maximum number of disks at the start. */
    public static final int CHUNKS_MAX = 40;

    private static final int VERIFY_INTERVAL = 5;
    private static final int HEAL_STEPS = 400;
    private static final long HEAL_STEP_MS = 200;

    /**
     * How long the recovered state must last: longer than any frame delay, and longer than a dead chunk still counts as
     * healthy.
     */
    private static final long STAYS_HEALED_MS = 3 * DiskOperator.SESSION_TIMEOUT_MS;

    private final World world;
    private final DiskInvariant invariant = new DiskInvariant();
    private final RestorableServer server;
    private final Machines machines;
    private final DiskOperator operator;
    private int step;

    private DiskSimulation(final SimulationOptions options, final DiskMistake mistake) {
        world = new World(options);
        final Network network = new Network(world);
        machines = new Machines(world, network, invariant, options.chunks(), mistake != DiskMistake.ID_NOT_CLAIMED);
        server = new RestorableServer(world, network, mistake, this::onAccepted);
        operator = new DiskOperator(world, server, invariant);
    }

    /**
     * Runs one simulation.
     *
     * @param options only the seed, steps, chunks and disabled faults are used.
     * @return the result; a violated invariant is listed there, not thrown.
     */
    public static SimulationResult run(final SimulationOptions options) {
        return run(options, DiskMistake.NONE);
    }

    static SimulationResult run(final SimulationOptions options, final DiskMistake mistake) {
        try (DiskSimulation simulation = new DiskSimulation(options, mistake)) {
            final List<String> violations =
                    InvariantBroken.violations(() -> simulation.runAll(options.steps()), () -> simulation.step);
            return new SimulationResult(
                    options.seed(),
                    simulation.step,
                    simulation.world.faults.counts(),
                    simulation.world.seen.counts(),
                    simulation.operator.placed(),
                    violations,
                    simulation.server.engine().stateHash());
        }
    }

    @Override
    public void close() {
        server.close();
    }

    private void runAll(final int steps) {
        operator.configure();
        while (step < steps) {
            step++;
            world.advanceMs(world.between(50, 250));
            injectFaults();
            pollAndCheck();
            if (step % VERIFY_INTERVAL == 0) {
                server.engine().verify();
            }
        }
        heal();
        server.checkReplay();
    }

    private void injectFaults() {
        machines.injectFault();
        if (world.chance(50)) {
            operator.act();
        }
        if (world.drawAndCountFault("address registered by hand", 10)) {
            operator.register(machines.any());
        }
        if (world.chance(10)) {
            server.snapshot();
        }
        if (world.chance(15)) {
            server.backUp();
        }
        if (server.hasBackups() && world.drawAndCountFault("older copy put back", 8)) {
            server.restore();
        } else if (world.drawAndCountFault("state lost", 2)) {
            server.loseState();
            operator.configure();
        } else if (world.drawAndCountFault("server restarted", 2)) {
            server.restart();
        }
    }

    private void heal() {
        world.stopFaults();
        machines.pullClones();
        long healedMs = 0;
        String problem = "it did not last";
        for (int healing = 0; healing < HEAL_STEPS; healing++) {
            world.advanceMs(HEAL_STEP_MS);
            machines.wipeRemoved();
            final String unhealed = invariant.unhealed(pollAndCheck(), machines.bays());
            problem = unhealed == null ? problem : unhealed;
            healedMs = unhealed == null ? healedMs + HEAL_STEP_MS : 0;
            if (healedMs > STAYS_HEALED_MS) {
                return;
            }
        }
        throw new InvariantBroken("S3", "not healed after " + HEAL_STEPS + " calm steps: " + problem);
    }

    private List<EngineView.AddressRow> pollAndCheck() {
        final List<EngineView.AddressRow> before = server.addresses();
        server.poll();
        invariant.onPolled(before, server.addresses());
        machines.bays().forEach(DriveBay::poll);
        final List<EngineView.AddressRow> places = server.addresses();
        invariant.check(places, machines.bays());
        invariant.checkStillRemoved(places, server.removed());
        return places;
    }

    private void onAccepted(final Connection session, final byte[] frame) {
        if (FrameFields.templateId(frame) != KeepAliveDecoder.TEMPLATE_ID) {
            return;
        }
        final int chunk = RestorableServer.chunkOfKeepAlive(frame);
        for (final DriveBay bay : machines.bays()) {
            if (bay.usesSession(session)) {
                server.addresses().stream()
                        .filter(place -> place.chunk() == chunk)
                        .forEach(place -> invariant.onKeepAlive(bay, place));
            }
        }
    }
}
