package io.stowage.sim.safety;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.DiskRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.QuerySender;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.sim.safety.FleetOracle.ChunkFacts;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.RestorableServer;
import io.stowage.sim.simulation.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/** The nodes and storage daemons of a {@link SafetySimulation}, and the commands that configure them. Their frames bypass the network. */
final class SafetyFleet {
    private static final long KEEPALIVE_NS = TimeUnit.MILLISECONDS.toNanos(600);
    private static final short SPARE_LOW = 1;
    private static final long LARGE_BYTES = 64 * ExtentRecord.SEGMENT_BYTES;
    private static final long SMALL_BYTES = 4 * ExtentRecord.SEGMENT_BYTES;

    private static final long SCARCE_BYTES = 8 * ExtentRecord.SEGMENT_BYTES;

    private static final class Daemon {
        private int id;
        private int node;
        private String address = "";
        private long capacityBytes;

        /** Less than {@code capacityBytes} while its rack is full. */
        private long limitBytes = Long.MAX_VALUE;

        private long incarnation = 1;
        private long performanceBytes;
        private boolean isFailing;
        private long fence = -1;
        private long upAtNs;
        private long keepAliveAtNs;
        private List<String> domains = List.of();
        private List<String> domainsInBackup = List.of();
    }

    final BlockingQueries queries = BlockingQueries.over(this::sendAsOperator);

    final PoolRules rules;

    private final World world;
    private final RestorableServer server;
    private final ScenarioRunner runner;
    private final List<Daemon> daemons = new ArrayList<>();
    private final KeepAliveWriter keepAlive = new KeepAliveWriter();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final int zones;
    private final int racks;
    private final boolean isPerformanceScarce;
    private final boolean hasThinData;
    private long oracleAtPosition = -1;
    private long changedAtNs;
    private int nodes;
    private boolean mayShareNodes;
    private FleetOracle oracle = new FleetOracle(List.of());

    SafetyFleet(final World world, final RestorableServer server, final PoolRules rules) {
        this.world = world;
        this.server = server;
        this.rules = rules;
        runner = new ScenarioRunner(server);
        zones = 1 + world.below(3);
        racks = rules.areUsed() ? 2 + world.below(2) : 1 + world.below(3);
        isPerformanceScarce = world.chance(600);
        hasThinData = world.chance(200);
    }

    /**
     * Registers {@code chunks} chunks in two pools, one to three per node, and sets short timeouts so that much happens
     * within a minute.
     */
    void start(final int chunks) {
        set("CHUNK_SESSION_TIMEOUT_MS", 1_500);
        set("RECOVER_DELAY_MS", 2_000);
        set("MASS_FAILURE_HOLD_MS", 2_000);
        set("EM_SESSION_TIMEOUT_MS", 5_000);
        set("COPY_DEADLINE_MS", 3_000);
        set("TOPOLOGY_STABLE_MS", 1_000);
        set("BALANCE_PERIOD_MS", 2_000);
        set("MODE_STAY_MS", 2_000);
        set("RESTORE_WAIT_MS", RestoreInvariant.WAIT_MS);
        allowSharedNodes(world.chance(300));
        submit("createPool", "'name':'second'");
        while (daemons.size() < chunks) {
            nodes++;
            final String ip = "'10.0.0." + nodes + "'";
            submit("registerNode", "'name':'n" + nodes + "','dataIp':" + ip + ",'zone':'z0','rack':'r0'");
            for (int left = 1 + world.below(3); left > 0 && daemons.size() < chunks; left--) {
                final Daemon daemon = new Daemon();
                daemon.address = "'ip':" + ip + ",'port':" + (daemons.size() + 1)
                        + (world.chance(300) ? ",'pool':'second'" : "");
                submit("registerChunk", daemon.address);
                daemons.add(daemon);
                daemon.id = daemons.size();
                daemon.node = nodes;
                daemon.capacityBytes = world.chance(100) ? SMALL_BYTES : LARGE_BYTES;
                if (world.chance(500)) {
                    daemon.performanceBytes =
                            isPerformanceScarce && world.chance(850) ? SCARCE_BYTES : daemon.capacityBytes;
                }
                // Some chunks join only after data has been written.
                daemon.upAtNs = world.chance(100) ? TimeUnit.SECONDS.toNanos(world.below(30)) : 0;
            }
            moveNode(nodes);
        }
        // Otherwise the rules are set later, when there is data that does not meet them.
        if (rules.areUsed() && world.chance(700)) {
            changeRules();
        }
    }

    void changeRules() {
        rules.draw(zones > 1);
        rules.send(this::submit);
        changedAtNs = world.nowNs();
    }

    /** Shrinks the CAPACITY tier of each chunk in a chunk's rack to what it holds, and gives the others their size. */
    void fillRack(final int member) {
        restoreSizes();
        for (final SpaceRow row : queries.space()) {
            if (row.tier() == Tier.CAPACITY && isInRackOf(member, row.chunk())) {
                daemons.get(row.chunk() - 1).limitBytes = row.allocated() + ExtentRecord.SEGMENT_BYTES / 2;
            }
        }
    }

    boolean isInFilledRack(final int chunk) {
        return daemons.get(chunk - 1).limitBytes != Long.MAX_VALUE;
    }

    void restoreSizes() {
        daemons.forEach(daemon -> daemon.limitBytes = Long.MAX_VALUE);
        changedAtNs = world.nowNs();
    }

    /** Stops all daemons in a chunk's rack for {@code downMs}. */
    void switchOffRack(final int member, final long downMs) {
        daemons.stream().filter(daemon -> isInRackOf(member, daemon.id)).forEach(daemon -> restart(daemon.id, downMs));
    }

    boolean isInRackOf(final int member, final int chunk) {
        return daemons.get(chunk - 1)
                .domains
                .get(FleetOracle.RACK)
                .equals(daemons.get(member - 1).domains.get(FleetOracle.RACK));
    }

    int anyNode() {
        return 1 + world.below(nodes);
    }

    int nodeOf(final int chunk) {
        return daemons.get(chunk - 1).node;
    }

    int anyChunk() {
        return 1 + world.below(daemons.size());
    }

    boolean hasThinData() {
        return hasThinData;
    }

    boolean mayShareNodes() {
        return mayShareNodes;
    }

    void allowSharedNodes(final boolean allowed) {
        mayShareNodes = allowed;
        changedAtNs = world.nowNs();
        set("MIN_SPREAD", allowed ? 0 : 1);
    }

    /** Moves a node to a random zone and rack, and to a random brick or none. */
    void moveNode(final int node) {
        final String zone = "z" + world.below(zones);
        final String rack = "r" + world.below(racks);
        final String brick = world.chance(500) ? "" : "b" + world.below(2);
        submit("moveNode", "'node':" + node + ",'zone':'" + zone + "','rack':'" + rack + "','brick':'" + brick + "'");
        for (final Daemon daemon : daemons) {
            if (daemon.node == node) {
                final String brickPath = brick.isEmpty() ? "n" + node : zone + rack + brick;
                daemon.domains = List.of("c" + daemon.id, "n" + node, brickPath, zone + rack, zone);
            }
        }
    }

    void backUp() {
        server.backUp();
        daemons.forEach(daemon -> daemon.domainsInBackup = daemon.domains);
    }

    /**
     * Restores the server from its only backup after ten minutes of downtime, and resets the expected topology to that
     * of the backup.
     */
    void restore() {
        server.restore();
        oracleAtPosition = -1;
        daemons.forEach(daemon -> daemon.fence = -1);
        daemons.forEach(daemon -> daemon.domains = daemon.domainsInBackup);
        allowSharedNodes(mayShareNodes);
        if (rules.areUsed()) {
            rules.send(this::submit);
        }
    }

    /** Returns whether the chunk's daemon really serves reads and writes. The server's view of this lags behind. */
    boolean isUp(final int chunk) {
        return world.nowNs() >= daemons.get(chunk - 1).upAtNs;
    }

    /**
     * Stops a chunk's daemon for {@code downMs}, and returns the incarnation (start count) with which it will restart.
     */
    long restart(final int chunk, final long downMs) {
        final Daemon daemon = daemons.get(chunk - 1);
        daemon.upAtNs = world.nowNs() + TimeUnit.MILLISECONDS.toNanos(downMs);
        return ++daemon.incarnation;
    }

    void reboot(final Set<Integer> rebooted) {
        final long downMs = world.between(200, 6_000);
        daemons.stream().filter(daemon -> rebooted.contains(daemon.node)).forEach(daemon -> restart(daemon.id, downMs));
    }

    /** Suppresses a daemon's keepalives for a few seconds, while it keeps serving I/O. */
    void suppressKeepAlives(final int chunk) {
        daemons.get(chunk - 1).keepAliveAtNs =
                world.nowNs() + TimeUnit.MILLISECONDS.toNanos(world.between(1_500, 6_000));
    }

    /** Makes the chunk's disk report a SMART failure warning from now on. */
    void reportFailure(final int chunk) {
        daemons.get(chunk - 1).isFailing = true;
    }

    /** Returns the IDs of the chunks whose disks have a health score of 0 on the server. */
    List<Integer> failingChunks() {
        return new FleetQueries(queries)
                .disks(true).stream()
                        .filter(disk -> disk.score() == 0)
                        .map(DiskRow::chunk)
                        .toList();
    }

    /** Shrinks the chunk's CAPACITY tier to the size of one segment. */
    void shrink(final int chunk) {
        daemons.get(chunk - 1).capacityBytes = ExtentRecord.SEGMENT_BYTES;
    }

    /**
     * Returns whether, for at least {@code durationNs}, {@link #oracle()} has seen no change in the topology or the
     * chunk states, and neither {@code MIN_SPREAD}, the survival rules nor the size of a rack has been set.
     */
    boolean isUnchangedFor(final long durationNs) {
        return world.nowNs() - changedAtNs >= durationNs;
    }

    /**
     * Sends the keepalives that are due from running daemons, and registers a chunk again if the server does not know
     * it.
     *
     * @param thinBytes returns the written thin bytes for a chunk ID.
     */
    void poll(final IntToLongFunction thinBytes) {
        for (final Daemon daemon : daemons) {
            if (isUp(daemon.id) && world.nowNs() >= daemon.keepAliveAtNs) {
                daemon.keepAliveAtNs = world.nowNs() + KEEPALIVE_NS;
                keepAlive
                        .wrap(buffer, daemon.id, daemon.fence)
                        .header()
                        .sender(daemon.id)
                        .incarnation(daemon.incarnation);
                if (daemon.isFailing) {
                    keepAlive.fields().diskWarnings(SPARE_LOW);
                }
                final long capacityBytes = Math.min(daemon.capacityBytes, daemon.limitBytes);
                keepAlive
                        .tier(Tier.CAPACITY, capacityBytes)
                        .thinUsedNormal(hasThinData ? Math.min(capacityBytes, thinBytes.applyAsLong(daemon.id)) : 0);
                if (daemon.performanceBytes > 0) {
                    keepAlive.tier(Tier.PERFORMANCE, daemon.performanceBytes);
                }
                final int length = MessageHeaderEncoder.ENCODED_LENGTH + keepAlive.encodedLength();
                final byte[] reply = send(buffer, length, Role.CHUNK).byteArray();
                daemon.fence = FrameFields.isOk(reply) ? server.position() : -1;
                if (FrameFields.result(reply) == ResultCode.UNKNOWN_CHUNK) {
                    // A restored server requires each disk to register its address again.
                    submit(
                            "registerChunk",
                            daemon.address + ",'role':'CHUNK','sender':" + daemon.id + ",'incarnation':"
                                    + daemon.incarnation);
                }
            }
        }
    }

    /**
     * Returns a {@link FleetOracle}, which computes the failures that an extent survives, for the current topology and
     * chunk states.
     */
    FleetOracle oracle() {
        if (oracleAtPosition == server.position()) {
            return oracle;
        }
        oracleAtPosition = server.position();
        final List<ChunkFacts> chunks = new QuerySender(queries)
                .readChunks(row -> new ChunkFacts(
                        (int) row.chunk(),
                        (int) row.node(),
                        (int) row.pool(),
                        (int) row.zone(),
                        daemons.get((int) row.chunk() - 1).domains,
                        row.incarnation(),
                        row.health(),
                        row.adminState(),
                        row.isolation()));
        if (!chunks.equals(oracle.chunks())) {
            oracle = new FleetOracle(chunks);
            changedAtNs = world.nowNs();
        }
        return oracle;
    }

    void submit(final String command, final String fields) {
        final String line = "{'command':'" + command + "'," + fields + '}';
        final String reply = runner.runLine(line.replace('\'', '"'));
        if (reply.contains("MALFORMED")) {
            throw new InvariantBroken("protocol", line + ": " + reply);
        }
    }

    private void set(final String key, final long value) {
        submit("setConfig", "'key':'" + key + "','value':" + value);
    }

    private DirectBuffer sendAsOperator(final MutableDirectBuffer frame, final int length) {
        return send(frame, length, Role.OPERATOR);
    }

    private DirectBuffer send(final MutableDirectBuffer frame, final int length, final Role role) {
        new CommandHeaderEncoder()
                .wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH)
                .clusterHigh(server.clusterHigh())
                .clusterLow(server.clusterLow())
                .role(role);
        return server.exchange(frame, length);
    }
}
