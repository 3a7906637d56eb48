package io.stowage.sim.protocol;

import io.stowage.codecs.AdminState;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.scenario.ScenarioTarget;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.OperatorEffects;
import io.stowage.sim.simulation.World;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The operator of a simulated cluster. It sends random administrative commands, written as scenario lines, directly to
 * the server.
 */
final class Operator {
    /**
     * The limit on concurrent transfers between tiers: per chunk for those to the capacity tier (sinks), and per
     * cluster for those to the performance tier (elevations).
     */
    static final int COMMAND_LIMIT = 4;

    private static final String POOL = "second";
    private static final int POOLS = 2;
    /**
     * The number of server members in the generated member lists. With five, one list may change two addresses: one
     * member moves to a new host, and the previous one moves back.
     */
    private static final int MEMBERS = 5;

    /** The caps on each node's copies, which are set in turn. */
    private static final long[] CAPS_BYTES_PER_SECOND = {0, 8 << 20, 64 << 20};

    private static final int ACTS_PER_CAP = 40;

    private final World world;
    private final SimulatedServer server;
    private final List<SimulatedExtentManager> ems;
    private final ScenarioRunner runner;
    private final boolean capsCopies;
    private final boolean overridesSettings;
    private long acts;

    Operator(
            final World world,
            final SimulatedServer server,
            final List<SimulatedExtentManager> ems,
            final boolean capsCopies,
            final boolean overridesSettings) {
        this.world = world;
        this.server = server;
        this.ems = ems;
        this.capsCopies = capsCopies;
        this.overridesSettings = overridesSettings;
        runner = new ScenarioRunner(new DirectTarget(world, server));
    }

    /**
     * Sets short timeouts and low limits, so that much happens in a short run. Also randomises some settings and
     * creates a second pool.
     */
    void configure() {
        config("CHUNK_SESSION_TIMEOUT_MS", 4_000);
        config("RECOVER_DELAY_MS", 9_000);
        config("EM_SESSION_TIMEOUT_MS", 3_000);
        config("COPY_DEADLINE_MS", 1_000);
        config("MASS_FAILURE_SHARE_PPM", 300_000);
        config("REPOSITION_LIMIT_PER_CHUNK", 4);
        config("SINK_LIMIT_PER_CHUNK", COMMAND_LIMIT);
        config("ELEVATE_LIMIT", COMMAND_LIMIT);
        config("OVERSUBSCRIPTION_PPM", 1_000_000 + world.below(3) * 1_000_000L);
        config("THIN_WATERMARK_PPM", 700_000 + world.below(300_000));
        for (int i = 0; i < 6; i++) {
            changeConfig();
        }
        run("{\"command\":\"createPool\",\"name\":\"" + POOL + "\"}");
        for (int i = 0; overridesSettings && i < 4; i++) {
            changeOverride();
        }
    }

    /**
     * Usually sends a random administrative command, which changes what may be granted or must be refused. Some calls
     * also send a new server member list.
     */
    void act() {
        moveMembers();
        changeCap();
        final List<Integer> ids = List.copyOf(server.chunks().keySet());
        if (ids.isEmpty()) {
            return;
        }
        final int chunk = ids.get(world.below(ids.size()));
        final EngineView.ChunkRow row = Objects.requireNonNull(server.chunks().get(chunk));
        if (row.adminState() == AdminState.REMOVING && world.chance(700)) {
            endRemoval(chunk);
            return;
        }
        switch (world.below(12)) {
            case 0 ->
                submit(
                        OperatorEffects.MAINTENANCE,
                        "maintenance",
                        "\"node\":" + row.node() + ",\"force\":true,\"on\":" + world.chance(400));
            case 1 ->
                submit(OperatorEffects.ISOLATION, "isolate", "\"chunk\":" + chunk + ",\"on\":" + world.chance(400));
            case 2, 3 -> submit(OperatorEffects.CHUNK_DRAIN_STARTED, "removeChunk", "\"chunk\":" + chunk);
            case 4 -> submit(OperatorEffects.DECLARED_LOST, "declareLost", "\"chunk\":" + chunk);
            case 5 ->
                submit(
                        OperatorEffects.NODE_MOVED,
                        "moveNode",
                        "\"node\":" + row.node() + ",\"zone\":\"z" + world.below(3) + "\",\"rack\":\"r" + world.below(4)
                                + "\",\"brick\":\"" + (world.chance(500) ? "" : "b") + "\"");
            case 6, 7 -> {
                if (world.allows(OperatorEffects.CONFIG_CHANGED)) {
                    changeConfig();
                    if (overridesSettings) {
                        changeOverride();
                    }
                }
            }
            case 8 -> changeLicence();
            case 9 -> removeExtentManager();
            case 10 ->
                submit(
                        OperatorEffects.CHUNK_MOVED,
                        "moveChunk",
                        "\"chunk\":" + chunk + ",\"pool\":" + (1 + world.below(POOLS)));
            default -> {
                if (world.drawAndCountFault("command of another cluster", 1000)) {
                    run("{\"command\":\"removeEm\",\"em\":1,\"cluster\":\"00000000-0000-0000-0000-0000000000"
                            + (10 + world.below(89)) + "\"}");
                }
            }
        }
    }

    /**
     * Sends a newer server member list on every fourth call. Some other calls send one that must be refused: an older
     * generation, or a different list of the current generation.
     */
    private void moveMembers() {
        acts++;
        if (acts % 4 == 0) {
            sendMemberList(acts, acts);
        } else if (acts % 8 == 5) {
            sendMemberList(acts - 1, acts);
        } else if (acts % 8 == 6) {
            sendMemberList(acts - 5, acts);
        }
    }

    private void changeCap() {
        if (capsCopies && acts % ACTS_PER_CAP == 0 && world.allows(OperatorEffects.CONFIG_CHANGED)) {
            final int turn = (int) (acts / ACTS_PER_CAP % CAPS_BYTES_PER_SECOND.length);
            config("COPY_BYTES_PER_SECOND_PER_NODE", CAPS_BYTES_PER_SECOND[turn]);
        }
    }

    private void sendMemberList(final long generation, final long place) {
        final StringBuilder members = new StringBuilder();
        for (int member = 0; member < MEMBERS; member++) {
            members.append(member == 0 ? "" : ",").append("{\"member\":").append(member);
            members.append(member == place % MEMBERS ? ",\"host\":\"m" + place + "\"}" : "}");
        }
        submit(
                OperatorEffects.MEMBERS_MOVED,
                "setMemberList",
                "\"generation\":" + generation + ",\"members\":[" + members + ']');
    }

    /** Lifts all licence limits, so that they cannot prevent convergence. */
    void clearLicence() {
        run("{\"command\":\"setLicence\"}");
    }

    /**
     * Sends one random command for a draining chunk: complete its removal or move it to a pool, which both need it to
     * be empty, or cancel the removal.
     */
    private void endRemoval(final int chunk) {
        final int choice = world.below(100);
        if (choice < 60) {
            submit(
                    OperatorEffects.CHUNK_REMOVED,
                    "completeRemoval",
                    "\"chunk\":" + chunk + ",\"removeNode\":" + world.chance(300));
        } else if (choice < 85) {
            submit(
                    OperatorEffects.CHUNK_MOVED,
                    "moveChunk",
                    "\"chunk\":" + chunk + ",\"pool\":" + (1 + world.below(POOLS)));
        } else {
            run("{\"command\":\"cancelRemoval\",\"chunk\":" + chunk + "}");
        }
    }

    private void changeConfig() {
        switch (world.below(13)) {
            case 0 -> config("HEADROOM_NEW_PPM", world.below(150_000));
            case 1 -> config("HEADROOM_PROTECT_PPM", world.below(50_000));
            case 2 -> config("MIN_SPREAD", world.below(2));
            case 3 -> config("PRIORITIZED_SHARE_PPM", 200_000 + world.below(600_000));
            case 4 -> config("THIN_WATERMARK_PPM", 700_000 + world.below(300_000));
            case 5 -> config("EXTENT_BYTES", world.between(64, 320) << 20);
            case 6 -> config("HIGH_WATER_PPM", 500_000 + world.below(500_000));
            case 7 -> config("LOCALITY_LOAD_PPM", 300_000 + world.below(700_000));
            case 8 -> config("THIN_AMPLE_PPM", world.below(1_000_000));
            case 9 -> config("REBUILD_HEADROOM", world.chance(600) ? 0 : world.below(5));
            case 10 -> config("REBUILD_HEADROOM_MAX_PPM", world.chance(400) ? 0 : world.below(500_000));
            case 11 -> config("PLACEMENT_CHOICES", world.between(1, 8));
            default -> config("OVERSUBSCRIPTION_PPM", 1_000_000 + world.below(3_000_000));
        }
    }

    private void changeOverride() {
        switch (world.below(7)) {
            case 0 -> overrideOrReset("THIN_WATERMARK_PPM", 500_000 + world.below(500_000));
            case 1 -> overrideOrReset("OVERSUBSCRIPTION_PPM", 1_000_000 + world.below(3_000_000));
            case 2 -> overrideOrReset("HIGH_WATER_PPM", 500_000 + world.below(500_000));
            case 3 -> overrideOrReset("REBUILD_HEADROOM", world.chance(400) ? 0 : world.below(5));
            case 4 -> overrideOrReset("REBUILD_HEADROOM_MAX_PPM", world.chance(400) ? 0 : world.below(500_000));
            case 5 -> overrideOrReset("REPOSITION_LIMIT_PER_CHUNK", world.between(2, 6));
            default -> overrideOrReset("MOVE_SLOTS_PER_CHUNK", world.between(1, 3));
        }
    }

    /** Gives a random pool its own value, or sometimes removes the one that it has. */
    private void overrideOrReset(final String key, final long value) {
        final String fields = "\"pool\":" + (1 + world.below(POOLS)) + ",\"key\":\"" + key + '"';
        run(
                world.chance(300)
                        ? "{\"command\":\"resetPoolConfig\"," + fields + '}'
                        : "{\"command\":\"setPoolConfig\"," + fields + ",\"value\":" + value + '}');
    }

    /**
     * Sets a random licence. It is usually generous, because a request that the licence refuses does not exercise the
     * space limits.
     */
    private void changeLicence() {
        final int choice = world.below(4);
        final long expiryMs = choice == 0 ? world.timestampMs() + world.between(0, 2_000) : 0;
        final long rawBytes = choice == 1 ? world.between(60, 120) << 30 : 0;
        final int chunks = choice == 2 ? 1 + world.below(20) : 0;
        submit(
                OperatorEffects.LICENCE_CHANGED,
                "setLicence",
                "\"maxChunks\":" + chunks + ",\"maxRawBytes\":" + rawBytes + ",\"expiry\":" + expiryMs);
    }

    /**
     * Unless this fault is disabled, removes a random extent manager from the server, while it runs or after stopping
     * it. It always reconnects later.
     */
    private void removeExtentManager() {
        if (!world.allows(OperatorEffects.EM_REMOVED)) {
            return;
        }
        final SimulatedExtentManager em = ems.get(world.below(ems.size()));
        final int choice = world.below(3);
        if (choice == 1) {
            em.restart(world.between(0, 3_000));
        } else if (choice == 2) {
            em.restartEmptied(world.between(0, 3_000));
        }
        run("{\"command\":\"removeEm\",\"em\":" + em.id() + "}");
    }

    private void submit(final String kind, final String command, final String fields) {
        if (world.allows(kind)) {
            run("{\"command\":\"" + command + "\"," + fields + "}");
        }
    }

    private void config(final String key, final long value) {
        run("{\"command\":\"setConfig\",\"key\":\"" + key + "\",\"value\":" + value + "}");
    }

    private void run(final String line) {
        runner.runLine(line);
    }

    private record DirectTarget(World world, SimulatedServer server) implements ScenarioTarget {
        @Override
        public DirectBuffer exchange(final MutableDirectBuffer frame, final int length) {
            final byte[] copy = new byte[length];
            frame.getBytes(0, copy);
            return new UnsafeBuffer(server.call(copy));
        }

        @Override
        public void tick(final long millis, final long stepMs) {
            throw new UnsupportedOperationException("only the simulation advances the clock");
        }

        @Override
        public long position() {
            return server.position();
        }

        @Override
        public long timestampMs() {
            return world.timestampMs();
        }

        @Override
        public long clusterHigh() {
            return World.CLUSTER_HIGH;
        }

        @Override
        public long clusterLow() {
            return World.CLUSTER_LOW;
        }

        @Override
        public void close() {}
    }
}
