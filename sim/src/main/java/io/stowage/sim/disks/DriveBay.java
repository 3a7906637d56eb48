package io.stowage.sim.disks;

import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkSettings;
import io.stowage.client.chunk.ChunkState;
import io.stowage.client.chunk.internal.ChunkProtocol;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.sim.simulation.Connection;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.Network;
import io.stowage.sim.simulation.World;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated drive bay, with the storage daemon that serves its disk on one port. The daemon runs the real chunk
 * protocol, driven in the same way as by the SDK's client.
 */
final class DriveBay implements ChunkListener {
    private static final long NS_PER_MS = 1_000_000;
    private static final long CAPACITY_BYTES = 1L << 40;
    private static final ChunkSettings SETTINGS =
            new ChunkSettings(500 * NS_PER_MS, 1_000 * NS_PER_MS, 500 * NS_PER_MS);

    final int machine;
    final int port;
    private final World world;
    private final Network network;
    private final DiskInvariant invariant;
    private final boolean claimsId;
    private String ip;
    private @Nullable Drive drive;
    private @Nullable ChunkProtocol protocol;
    private @Nullable Connection connection;
    private long dueNs;
    private boolean isServing;
    private boolean isRemoved;

    DriveBay(
            final World world,
            final Network network,
            final DiskInvariant invariant,
            final int machine,
            final String ip,
            final int port,
            final boolean claimsId) {
        this.world = world;
        this.network = network;
        this.invariant = invariant;
        this.machine = machine;
        this.ip = ip;
        this.port = port;
        this.claimsId = claimsId;
    }

    String ip() {
        return ip;
    }

    @Nullable
    Drive drive() {
        return drive;
    }

    /**
     * Returns whether the daemon serves reads and writes. It does so from its first registration until it stops,
     * regardless of its state on the server.
     */
    boolean isServing() {
        return isServing;
    }

    /**
     * Returns whether the server's last rejection of this bay's disk was because its chunk was removed. A successful
     * registration or a disk swap resets this.
     */
    boolean isRemoved() {
        return isRemoved;
    }

    boolean isAt(final EngineView.AddressRow place) {
        return port == place.port() && ip.equals(place.ip());
    }

    boolean usesSession(final Connection session) {
        return connection != null && connection.sessionId == session.sessionId;
    }

    /** Stops the daemon, inserts another disk (null for none), and returns the previous one. */
    @Nullable
    Drive swapDrive(final @Nullable Drive another) {
        final Drive pulled = drive;
        stop();
        drive = another;
        isRemoved = false;
        return pulled;
    }

    void changeIp(final String newIp) {
        stop();
        ip = newIp;
    }

    /** Stops the daemon, which restarts after a random delay. Frames that it has sent may still arrive. */
    void stop() {
        disconnect(world.between(0, world.chance(200) ? 8_000 : 1_000));
        protocol = null;
        isServing = false;
    }

    /** Drops the session, and reconnects after {@code afterMs}. */
    void disconnect(final long afterMs) {
        if (connection != null && protocol != null) {
            network.cut(connection);
            protocol.onDisconnected();
        }
        connection = null;
        dueNs = world.nowNs() + afterMs * NS_PER_MS;
    }

    void poll() {
        final Drive disk = drive;
        if (disk == null || world.nowNs() < dueNs) {
            return;
        }
        final ChunkProtocol daemon = protocol == null ? start(disk) : protocol;
        final Connection session = connection == null ? connect(daemon, disk) : connection;
        while (!session.toClient.isEmpty() && session.toClient.element().dueNs() <= world.nowNs()) {
            final byte[] frame = session.toClient.remove().frame();
            daemon.onFrame(new UnsafeBuffer(frame), 0, frame.length, world.nowNs());
        }
        if (daemon.state() == ChunkState.STOPPED) {
            stop();
        } else if (session.isClosed() || daemon.state() == ChunkState.REOPEN) {
            disconnect(world.between(0, 300));
        } else {
            daemon.poll(world.nowNs());
        }
    }

    @Override
    public void onRegistered(final int chunk, final int node) {
        isServing = true;
        isRemoved = false;
        invariant.onIdAssigned(this, chunk);
    }

    @Override
    public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
        isRemoved = reason == Reason.CHUNK_REMOVED;
        if (isRemoved) {
            invariant.onRejectedAsRemoved((int) found);
        }
    }

    @Override
    public String toString() {
        return ip + ':' + port;
    }

    private ChunkProtocol start(final Drive disk) {
        // Frames of a dead daemon must not overtake those of its successor at the same address.
        network.connections().stream().filter(old -> old.owner == address()).forEach(network::forget);
        final ChunkProtocol started = ChunkProtocol.create(
                SETTINGS,
                new ChunkRegistration("m" + machine, ip, "z", "r" + machine, "", port, "", CAPACITY_BYTES, 0),
                new CommandIdentity(Role.CHUNK, disk.id, incarnation()).cluster(World.CLUSTER_HIGH, World.CLUSTER_LOW),
                DriveBay::measure,
                this);
        if (claimsId) {
            started.register();
        }
        protocol = started;
        return started;
    }

    /**
     * Returns the incarnation number for a daemon that starts now: its machine's clock in milliseconds. Each machine
     * has a different clock skew.
     */
    private long incarnation() {
        return world.timestampMs() + machine * 1_009L;
    }

    private Connection connect(final ChunkProtocol daemon, final Drive disk) {
        final Connection opened = network.open(Role.CHUNK, address());
        connection = opened;
        disk.id = daemon.chunk();
        daemon.onConnected(network.sink(opened));
        return opened;
    }

    private int address() {
        return Integer.parseInt(ip.substring(ip.lastIndexOf('.') + 1)) << Short.SIZE | port;
    }

    private static void measure(final ChunkMeasurement measurement) {
        measurement.tier(Tier.CAPACITY, CAPACITY_BYTES, 0, 0, 0);
    }
}
