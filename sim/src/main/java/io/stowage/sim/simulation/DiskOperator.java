package io.stowage.sim.simulation;

import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RegisterChunkEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.RegistrationWriter;
import io.stowage.scenario.ScenarioRunner;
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
    static final int EM = 1;
    static final long SESSION_TIMEOUT_MS = 2_000;

    private static final long SEGMENT_BYTES = 1 << 28;

    private final World world;
    private final RestorableServer server;
    private final DiskLaw law;
    private final ScenarioRunner lines;
    private final Map<Integer, Integer> segments = new TreeMap<>();
    private long version;
    private long placed;

    DiskOperator(final World world, final RestorableServer server, final DiskLaw law) {
        this.world = world;
        this.server = server;
        this.law = law;
        lines = new ScenarioRunner(server);
    }

    long placed() {
        return placed;
    }

    /** Sets short timeouts, so that chunks change state often in a short run. */
    void configure() {
        give("setConfig", "'key':'CHUNK_SESSION_TIMEOUT_MS','value':" + SESSION_TIMEOUT_MS);
        give("setConfig", "'key':'RECOVER_DELAY_MS','value':5000");
    }

    /** Applies a random action to a random chunk: maintenance, isolation, removal, or placing a segment. */
    void act() {
        final List<EngineView.PlaceRow> places = server.places();
        if (places.isEmpty()) {
            return;
        }
        final EngineView.PlaceRow place = places.get(world.below(places.size()));
        if (world.strikes(Effects.MAINTENANCE, 200)) {
            give("maintenance", "'node':" + place.node() + ",'on':" + world.chance(600));
        } else if (world.strikes(Effects.ISOLATION, 150)) {
            give("isolate", "'chunk':" + place.chunk() + ",'on':" + world.chance(600));
        } else if (world.fault(Effects.CHUNK_REMOVED, place.isAlive() ? 200 : 700)) {
            remove(place);
        } else if (place.isAlive()) {
            segments.merge(place.chunk(), 1, Integer::sum);
            placed++;
            report();
        }
    }

    /** Registers the bay's address manually, which announces it before a disk is there or readmits a removed disk. */
    void register(final Bay bay) {
        final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
        final RegisterChunkEncoder chunk =
                new RegistrationWriter().chunk(frame, IpAddresses.parse(bay.ip()), bay.port, "");
        chunk.header()
                .clusterHigh(server.clusterHigh())
                .clusterLow(server.clusterLow())
                .role(Role.OPERATOR);
        final byte[] reply = server.exchange(frame, MessageHeaderEncoder.ENCODED_LENGTH + chunk.encodedLength())
                .byteArray();
        if (!Replied.isOk(reply)) {
            throw new InvariantBroken("protocol", "registering " + bay + " by hand: " + Replied.result(reply));
        }
    }

    /** Drains and removes a chunk without stopping its daemon. */
    private void remove(final EngineView.PlaceRow place) {
        give("removeChunk", "'chunk':" + place.chunk());
        segments.remove(place.chunk());
        report();
        if (give("completeRemoval", "'chunk':" + place.chunk() + ",'removeNode':" + world.chance(500))) {
            world.faults.add(Effects.CHUNK_REMOVED);
            law.onRemoved(place.chunk());
            server.removed().add(place.chunk());
        }
    }

    /** Sends a space report, so that chunks that change address hold space and the engine's totals are exercised. */
    private void report() {
        final StringJoiner rows = new StringJoiner(",");
        for (final EngineView.PlaceRow place : server.places()) {
            final int count = segments.getOrDefault(place.chunk(), 0);
            if (count > 0) {
                rows.add("{'chunk':" + place.chunk() + ",'tier':'CAPACITY','provision':'THICK','priority':'NORMAL',"
                        + "'segments':" + count + ",'bytes':" + count * SEGMENT_BYTES + '}');
            }
        }
        version++;
        give("connectEm", "'em':" + EM + ",'incarnation':" + version);
        if (!give("reportSpace", "'em':" + EM + ",'version':" + version + ",'rows':[" + rows + ']')) {
            throw new InvariantBroken("protocol", "a report of listed chunks was refused: " + rows);
        }
    }

    private boolean give(final String command, final String fields) {
        final String line = "{'command':'" + command + "'," + fields + '}';
        final String reply = lines.runLine(line.replace('\'', '"'));
        if (reply.contains("MALFORMED")) {
            throw new InvariantBroken("protocol", line + ": " + reply);
        }
        return reply.contains("\"result\":\"OK\"");
    }
}
