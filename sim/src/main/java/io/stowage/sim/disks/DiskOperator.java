package io.stowage.sim.disks;

import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RegisterChunkEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.RegistrationWriter;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.OperatorEffects;
import io.stowage.sim.simulation.RestorableServer;
import io.stowage.sim.simulation.World;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.agrona.ExpandableArrayBuffer;

/**
 * Acts as the operator and the only extent manager of a {@link DiskSimulation}. Its commands go directly to the server,
 * bypassing the simulated network.
 */
final class DiskOperator {
    static final int EM = RestorableServer.FIRST_EM;
    static final long SESSION_TIMEOUT_MS = 2_000;

    private static final long SEGMENT_BYTES = 1 << 28;

    private final World world;
    private final RestorableServer server;
    private final DiskInvariant invariant;
    private final ScenarioRunner runner;
    private final Map<Integer, Integer> segments = new TreeMap<>();
    private long version;
    private long placed;

    DiskOperator(final World world, final RestorableServer server, final DiskInvariant invariant) {
        this.world = world;
        this.server = server;
        this.invariant = invariant;
        runner = new ScenarioRunner(server);
    }

    long placed() {
        return placed;
    }

    /** Sets short timeouts, so that chunks change state often in a short run. */
    void configure() {
        submit("setConfig", "'key':'CHUNK_SESSION_TIMEOUT_MS','value':" + SESSION_TIMEOUT_MS);
        submit("setConfig", "'key':'RECOVER_DELAY_MS','value':5000");
    }

    /**
     * Picks a random chunk, and may set or clear its maintenance or isolation, remove it, or place a segment on it if
     * it is alive.
     */
    void act() {
        final List<EngineView.AddressRow> places = server.addresses();
        if (places.isEmpty()) {
            return;
        }
        final EngineView.AddressRow place = places.get(world.below(places.size()));
        if (world.drawAndCountFault(OperatorEffects.MAINTENANCE, 200)) {
            submit("maintenance", "'node':" + place.node() + ",'force':true,'on':" + world.chance(600));
        } else if (world.drawAndCountFault(OperatorEffects.ISOLATION, 150)) {
            submit("isolate", "'chunk':" + place.chunk() + ",'on':" + world.chance(600));
        } else if (world.drawFault(OperatorEffects.CHUNK_REMOVED, place.isAlive() ? 200 : 700)) {
            remove(place);
        } else if (place.isAlive()) {
            segments.merge(place.chunk(), 1, Integer::sum);
            placed++;
            report();
        }
    }

    /**
     * Registers a chunk at the bay's address as the operator, which announces the address before a disk is there or
     * readmits a removed disk. Throws if the server refuses.
     */
    void register(final DriveBay bay) {
        final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
        final RegisterChunkEncoder chunk =
                new RegistrationWriter().chunk(frame, IpAddresses.parse(bay.ip()), bay.port, "");
        chunk.header()
                .clusterHigh(server.clusterHigh())
                .clusterLow(server.clusterLow())
                .role(Role.OPERATOR);
        final byte[] reply = server.exchange(frame, MessageHeaderEncoder.ENCODED_LENGTH + chunk.encodedLength())
                .byteArray();
        if (!FrameFields.isOk(reply)) {
            throw new InvariantBroken("protocol", "registering " + bay + " by hand: " + FrameFields.result(reply));
        }
    }

    /**
     * Drops a chunk's segments and asks the server to remove it, without stopping its daemon. The invariant checks
     * treat it as removed only if the server agrees.
     */
    private void remove(final EngineView.AddressRow place) {
        submit("removeChunk", "'chunk':" + place.chunk());
        segments.remove(place.chunk());
        report();
        if (submit("completeRemoval", "'chunk':" + place.chunk() + ",'removeNode':" + world.chance(500))) {
            world.faults.add(OperatorEffects.CHUNK_REMOVED);
            invariant.onRemoved(place.chunk());
            server.removed().add(place.chunk());
        }
    }

    /**
     * Connects as the extent manager and reports the segments placed so far, so that the engine's space totals are
     * exercised when chunks change address.
     */
    private void report() {
        final StringJoiner rows = new StringJoiner(",");
        for (final EngineView.AddressRow place : server.addresses()) {
            final int count = segments.getOrDefault(place.chunk(), 0);
            if (count > 0) {
                rows.add("{'chunk':" + place.chunk() + ",'tier':'CAPACITY','provision':'THICK','priority':'NORMAL',"
                        + "'segments':" + count + ",'bytes':" + count * SEGMENT_BYTES + '}');
            }
        }
        version++;
        submit("connectEm", "'em':" + EM + ",'incarnation':" + version);
        if (!submit("reportSpace", "'em':" + EM + ",'version':" + version + ",'rows':[" + rows + ']')) {
            throw new InvariantBroken("protocol", "a report of listed chunks was refused: " + rows);
        }
    }

    private boolean submit(final String command, final String fields) {
        final String line = "{'command':'" + command + "'," + fields + '}';
        final String reply = runner.runLine(line.replace('\'', '"'));
        if (reply.contains("MALFORMED")) {
            throw new InvariantBroken("protocol", line + ": " + reply);
        }
        return reply.contains("\"result\":\"OK\"");
    }
}
