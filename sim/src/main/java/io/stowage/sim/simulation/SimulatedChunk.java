package io.stowage.sim.simulation;

import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkSettings;
import io.stowage.client.chunk.ChunkState;
import io.stowage.client.chunk.internal.ChunkProtocol;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.KeepAliveEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.engine.Engine;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated storage daemon that runs the real chunk protocol. Its disk holds thin segments that grow, and measuring
 * their usage takes time.
 */
public final class SimulatedChunk implements ChunkListener {
    private static final long NS_PER_MS = 1_000_000;
    private static final ChunkSettings SETTINGS =
            new ChunkSettings(400 * NS_PER_MS, 1_500 * NS_PER_MS, 200 * NS_PER_MS);

    /**
     * The number of sent measurements that are kept for matching with accepted keepalives. It is far more than can be
     * in flight.
     */
    private static final int KEPT_READINGS = 100;

    private final World world;
    private final Network network;
    private final ChunkRegistration registration;
    private final Disk disk;
    private final Map<Long, ThinUsageReading> sent = new LinkedHashMap<>();
    private final NavigableSet<Integer> ids = new TreeSet<>();
    private int id;
    private boolean isDraining;
    private boolean isRetired;
    private long skewNs;
    private long incarnation = 1;
    private ChunkProtocol protocol;
    private ChunkMeasurement next = new ChunkMeasurement();
    private ChunkMeasurement handedOver = new ChunkMeasurement();
    private @Nullable ThinUsageReading open;
    private ThinUsageReading latest = new ThinUsageReading();
    private ThinUsageReading applied = new ThinUsageReading();
    private long completeAtNs;
    private long reconnectAtNs;
    private @Nullable Connection connection;
    private long acks;

    SimulatedChunk(final World world, final Network network, final ChunkRegistration registration, final Disk disk) {
        this.world = world;
        this.network = network;
        this.registration = registration;
        this.disk = disk;
        protocol = newProtocol();
    }

    /**
     * Returns the current chunk ID; 0 before the first registration, and from the restart after a removal until the
     * daemon registers again.
     */
    public int id() {
        return id;
    }

    /** Returns whether this daemon has the chunk ID, or had it before a removal. */
    boolean hasOrHadId(final int chunk) {
        return ids.contains(chunk);
    }

    /** Returns the highest chunk ID that this daemon has ever had, or 0 for none. */
    int highestId() {
        return ids.isEmpty() ? 0 : ids.last();
    }

    /**
     * Discards this chunk's sent and accepted usage measurements after the engine has lost them, so that no segment
     * counts as measured.
     */
    public void onForgotten() {
        sent.clear();
        applied = new ThinUsageReading();
    }

    /** Returns whether the last keepalive reply showed that the chunk is being drained. */
    boolean isDraining() {
        return isDraining;
    }

    /** Steps this daemon's own clock by {@code millis}, which may be negative. */
    void skew(final long millis) {
        skewNs += millis * NS_PER_MS;
    }

    private long localNs() {
        return world.nowNs() + skewNs;
    }

    public Disk disk() {
        return disk;
    }

    public long incarnation() {
        return incarnation;
    }

    public @Nullable Connection connection() {
        return connection;
    }

    /** Returns the number of keepalive acknowledgements that this daemon has received, across all its restarts. */
    public long acks() {
        return acks;
    }

    public void poll() {
        if (isRetired) {
            isRetired = false;
            id = 0;
            restart(world.between(0, 3_000));
        }
        final Connection current = connection;
        if (current == null) {
            if (world.nowNs() >= reconnectAtNs) {
                connect();
            }
            return;
        }
        if (current.isCut() || current.isClosed() || protocol.state() == ChunkState.REOPEN) {
            disconnect(world.between(0, 300));
            return;
        }
        if (protocol.state() == ChunkState.ALIVE) {
            measure();
        }
        protocol.poll(localNs());
    }

    public void onFrame(final byte[] frame) {
        protocol.onFrame(new UnsafeBuffer(frame), 0, frame.length, localNs());
    }

    /** Drops the session, and reconnects after {@code afterMs}. Frames in flight may still arrive late. */
    void disconnect(final long afterMs) {
        if (connection != null) {
            network.cut(connection);
            connection = null;
            protocol.onDisconnected();
        }
        reconnectAtNs = world.nowNs() + afterMs * NS_PER_MS;
    }

    /** Cancels the wait before reconnecting. */
    void reconnectNow() {
        reconnectAtNs = Math.min(reconnectAtNs, world.nowNs());
    }

    /** Crashes the daemon and restarts it after {@code afterMs}. Its disk survives; its state in memory does not. */
    void restart(final long afterMs) {
        disconnect(afterMs);
        incarnation++;
        open = null;
        next = new ChunkMeasurement();
        handedOver = new ChunkMeasurement();
        protocol = newProtocol();
    }

    /**
     * Makes the usage measurement of an accepted keepalive the one that the engine is expected to know. The sender's
     * start count and the correlation ID identify the keepalive; throws if it is not among those recently sent.
     */
    public void onApplied(final long incarnationOfSender, final long correlationId) {
        final ThinUsageReading reading = sent.get(key(incarnationOfSender, correlationId));
        if (reading == null) {
            throw new IllegalStateException("the engine took a keepalive that chunk " + id + " never sent");
        }
        applied = reading.mergedWith(applied);
    }

    /** Returns whether the thin segment is included in the newest measurement of its tier that the engine accepted. */
    public boolean hasMeasured(final Segment segment) {
        return applied.holds(segment);
    }

    /** Returns whether the newest measurement that the engine accepted reports the segment's tier. */
    public boolean measures(final Segment segment) {
        return applied.covers(segment);
    }

    /**
     * Returns the thin segment's used bytes in the newest measurement of its tier that the engine accepted, or 0 if
     * that does not include it.
     */
    public long measuredBytes(final Segment segment) {
        return applied.usedOf(segment);
    }

    @Override
    public void onRegistered(final int chunk, final int node) {
        if (chunk != id) {
            sent.clear();
            applied = new ThinUsageReading();
        }
        id = chunk;
        ids.add(chunk);
    }

    @Override
    public void onAck(final long fence, final Health health, final AdminState adminState, final Isolation isolation) {
        acks++;
        isDraining = adminState == AdminState.REMOVING;
    }

    /**
     * If the chunk was removed, makes the daemon restart and register as a new chunk. The removed ID is not used again.
     */
    @Override
    public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
        isRetired = reason == Reason.CHUNK_REMOVED;
    }

    private ChunkProtocol newProtocol() {
        return ChunkProtocol.create(
                SETTINGS,
                registration,
                new CommandIdentity(Role.CHUNK, id, incarnation).cluster(World.CLUSTER_HIGH, World.CLUSTER_LOW),
                null,
                this);
    }

    private void connect() {
        final Connection opened = network.open(Role.CHUNK, registration.port());
        connection = opened;
        protocol.onConnected(recording(network.sink(opened)));
    }

    /**
     * Starts a measurement of the disk's usage if none is running, and completes it once its random duration has
     * passed. The values are read at the start, so they are already old by then.
     */
    private void measure() {
        if (open == null) {
            protocol.startMeasurement(next);
            completeAtNs = world.nowNs() + world.between(0, world.areFaultsStopped() ? 50 : 900) * NS_PER_MS;
            open = new ThinUsageReading();
            disk.readInto(open);
        }
        if (world.nowNs() >= completeAtNs) {
            fill(next, open);
            protocol.completeMeasurement(next);
            latest = open;
            open = null;
            final ChunkMeasurement reusable = handedOver;
            handedOver = next;
            next = reusable;
        }
    }

    private void fill(final ChunkMeasurement measurement, final ThinUsageReading reading) {
        disk.condition().report(measurement);
        measurement.link(world.linkMegabits, world.linkMegabits);
        for (final Tier tier : EngineView.TIERS) {
            if (reading.reports(tier)) {
                measurement.tier(
                        tier,
                        disk.totalBytes(tier),
                        disk.failedBytes(tier),
                        reading.sum(tier, Priority.NORMAL),
                        reading.sum(tier, Priority.PRIORITIZED));
            }
        }
    }

    private FrameSink recording(final FrameSink sink) {
        return new FrameSink() {
            @Override
            public long offer(final DirectBuffer buffer, final int offset, final int length) {
                final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
                copy.putBytes(0, buffer, offset, length);
                if (Engine.templateId(copy, 0, length) == KeepAliveDecoder.TEMPLATE_ID) {
                    record(copy);
                }
                return sink.offer(copy, 0, length);
            }

            @Override
            public int maxFrameLength() {
                return sink.maxFrameLength();
            }
        };
    }

    private void record(final UnsafeBuffer frame) {
        final KeepAliveDecoder decoder =
                new KeepAliveDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
        sent.put(key(incarnation, decoder.header().correlationId()), latest);
        if (sent.size() > KEPT_READINGS) {
            sent.remove(sent.keySet().iterator().next());
        }
        if (world.makes(Mistake.FENCE_AT_SEND)) {
            new KeepAliveEncoder()
                    .wrap(frame, MessageHeaderDecoder.ENCODED_LENGTH)
                    .fence(protocol.newestFence());
        }
    }

    private static long key(final long incarnation, final long correlationId) {
        return incarnation << 32 | correlationId;
    }
}
