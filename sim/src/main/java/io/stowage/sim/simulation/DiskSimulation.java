package io.stowage.sim.simulation;

import io.stowage.codecs.KeepAliveDecoder;
import java.util.List;

/**
 * Simulates one random history that tests chunk identity. Disks are replaced, swapped, moved and cloned, machines
 * change address, and the server's state is lost or restored from older backups. After every step, no client may be
 * sent to the wrong disk (S12); at the end, every disk must be healthy under its own ID.
 *
 * <p>This is separate from {@link Simulation}, whose reference model of the space accounting cannot be rolled back to a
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
    private final DiskLaw law = new DiskLaw();
    private final RestorableServer server;
    private final Machines machines;
    private final DiskOperator operator;
    private int step;

    private DiskSimulation(final SimulationOptions options, final DiskMistake mistake) {
        world = new World(options);
        final Network network = new Network(world);
        machines = new Machines(world, network, law, options.chunks(), mistake != DiskMistake.ID_NOT_CLAIMED);
        server = new RestorableServer(world, network, mistake, this::onAccepted);
        operator = new DiskOperator(world, server, law);
    }

    /**
     * Runs one history.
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
                    Simulation.violations(() -> simulation.runAll(options.steps()), () -> simulation.step);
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
            turn();
            if (step % VERIFY_INTERVAL == 0) {
                server.engine().verify();
            }
        }
        heal();
        server.checkReplay();
    }

    private void injectFaults() {
        machines.suffer();
        if (world.chance(50)) {
            operator.act();
        }
        if (world.strikes("address registered by hand", 10)) {
            operator.register(machines.any());
        }
        if (world.chance(10)) {
            server.snapshot();
        }
        if (world.chance(15)) {
            server.copy();
        }
        if (server.hasCopies() && world.strikes("older copy put back", 8)) {
            server.restore();
        } else if (world.strikes("state lost", 2)) {
            server.lose();
            operator.configure();
        } else if (world.strikes("server restarted", 2)) {
            server.restart();
        }
    }

    private void heal() {
        world.calm();
        machines.pullClones();
        long healedMs = 0;
        String wrong = "it did not last";
        for (int healing = 0; healing < HEAL_STEPS; healing++) {
            world.advanceMs(HEAL_STEP_MS);
            machines.wipeRemoved();
            final String unhealed = law.unhealed(turn(), machines.bays());
            wrong = unhealed == null ? wrong : unhealed;
            healedMs = unhealed == null ? healedMs + HEAL_STEP_MS : 0;
            if (healedMs > STAYS_HEALED_MS) {
                return;
            }
        }
        throw new InvariantBroken("S3", "not healed after " + HEAL_STEPS + " calm steps: " + wrong);
    }

    private List<EngineView.PlaceRow> turn() {
        server.poll();
        machines.bays().forEach(Bay::poll);
        final List<EngineView.PlaceRow> places = server.places();
        law.check(places, machines.bays());
        law.checkGone(places, server.removed());
        return places;
    }

    private void onAccepted(final Connection session, final byte[] frame) {
        if (Replied.templateId(frame) != KeepAliveDecoder.TEMPLATE_ID) {
            return;
        }
        final int chunk = RestorableServer.chunkOfKeepAlive(frame);
        for (final Bay bay : machines.bays()) {
            if (bay.speaksOver(session)) {
                server.places().stream()
                        .filter(place -> place.chunk() == chunk)
                        .forEach(place -> law.onKeptAlive(bay, place));
            }
        }
    }
}
