package io.stowage.bench.fleet;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.SpaceClasses;
import io.stowage.engine.Engine;
import io.stowage.engine.local.Commander;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;

/**
 * Builds a benchmark's cluster with real commands, sent by an operator on behalf of chunks and extent managers. Any
 * reply other than OK throws.
 */
public final class BenchFleet {
    /** The id of the extent manager whose requests are measured. */
    public static final int MEASURED_EM = 1;

    /** The id of the extent manager that reserves space to fill the cluster before a measurement. */
    public static final int FILLING_EM = 2;

    /** The space class that benchmarks request: thick segments in the CAPACITY tier. */
    public static final int THICK = SpaceClasses.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);

    /** The engine's initial clock value, in epoch milliseconds. */
    public static final long START_MS = 1_700_000_000_000L;

    /** The operator's session id. */
    public static final long SESSION_ID = 7;

    /** The port of a node's first chunk. */
    static final int PORT = 10_000;

    private static final long CLUSTER_HIGH = 0x53_74_6F_77_61_67_65_31L;
    private static final long CLUSTER_LOW = 0x65_6E_64_75_72_61_6E_63L;
    private static final long SEED = 5707;
    private static final long FILL_SEGMENT_BYTES = 16L << 30;
    private static final int FILL_EXTENTS_PER_REQUEST = 100;
    private static final long LONG_TIMEOUT_MS = 3_600_000;

    private final Commander commander;
    private final Sender operator = new Sender(Role.OPERATOR, 0, 1, SESSION_ID);

    /** Creates a builder that sends its commands through {@code commander}, to an in-process engine or a server. */
    public BenchFleet(final Commander commander) {
        this.commander = commander;
    }

    /** Starts an empty in-process engine at the newest feature level. */
    public static LocalEngine start(final Limits limits) {
        return start(limits, SEED, new LocalEngine.Observer() {});
    }

    /** Starts an empty in-process engine whose observer receives every log entry, including the first. */
    public static LocalEngine start(final Limits limits, final long seed, final LocalEngine.Observer observer) {
        return new LocalEngine(new Engine(limits, FeatureLevel.NEWEST), START_MS)
                .observe(observer)
                .start(CLUSTER_HIGH, CLUSTER_LOW, seed);
    }

    /**
     * Returns the operator's sender identity, set to act for the extent manager or chunk {@code id}, or for itself if
     * that is 0. The next call changes the same object.
     */
    public Sender as(final int id) {
        return operator.actFor(id);
    }

    /**
     * Registers nodes, chunks and both extent managers, sends one keepalive per chunk, and fills the chunks.
     *
     * @param fillShare the fraction of the capacity to reserve, 0 to 0.8.
     * @return the chunk ids by index.
     */
    public int[] build(final FleetShape shape, final double fillShare) {
        // Chunks send only one keepalive, and must not time out during the measurement.
        configure(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, LONG_TIMEOUT_MS);
        final int[] ids = new int[shape.chunks()];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = register(shape, i, shape.capacityBytes(i));
            keepAlive(ids[i], shape.capacityBytes(i));
        }
        commander.require(commander.connectEm(as(MEASURED_EM)));
        commander.require(commander.connectEm(as(FILLING_EM)));
        final long extents = (long) (shape.totalBytes() * fillShare / (Grants.REPLICAS * (double) FILL_SEGMENT_BYTES));
        for (long done = 0; done < extents; done += FILL_EXTENTS_PER_REQUEST) {
            final int count = (int) Math.min(FILL_EXTENTS_PER_REQUEST, extents - done);
            commander.require(commander.submit(
                    Grants.encodeReserve(commander.allocation(as(FILLING_EM), 1), count, FILL_SEGMENT_BYTES)));
        }
        return ids;
    }

    /** Changes a setting of the cluster. */
    public void configure(final ConfigKey key, final long value) {
        commander.require(commander.configure(as(0), key, value));
    }

    /**
     * Registers a new node with one chunk, at the address, zone and rack that {@code shape} gives for {@code index}.
     * Returns the chunk's id.
     */
    public int register(final FleetShape shape, final int index, final long rawCapacityBytes) {
        registerNode("n" + index, shape.ip(index), shape.zone(index), shape.rack(index));
        return registerChunk(shape.ip(index), 0, rawCapacityBytes);
    }

    /** Registers a node. */
    public void registerNode(final String name, final String address, final String zone, final String rack) {
        commander.require(commander.registerNode(as(0), IpAddresses.parse(address), name, zone, rack, ""));
    }

    /**
     * Registers a chunk in the default pool, on the node at {@code address}, and returns its id.
     *
     * @param index the chunk's number within the node, from 0, which determines its port.
     */
    public int registerChunk(final String address, final int index, final long rawCapacityBytes) {
        commander.require(
                commander.registerChunk(as(0), IpAddresses.parse(address), PORT + index, "", rawCapacityBytes, 0));
        return commander.registeredChunk();
    }

    /** Sends a chunk's keepalive that reports only its capacity. */
    public void keepAlive(final int chunk, final long capacityBytes) {
        final KeepAliveWriter alive = commander.keepAlive(as(chunk), -1);
        alive.tier(Tier.CAPACITY, capacityBytes);
        commander.require(commander.submit(alive.encodedLength()));
    }
}
