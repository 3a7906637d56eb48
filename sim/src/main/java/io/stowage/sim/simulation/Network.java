package io.stowage.sim.simulation;

import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.FreeForAllocationDecoder;
import io.stowage.codecs.FreeForRepositionDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Simulates an unreliable network. Each stream keeps its order, as in Aeron, but there is no order between streams.
 * Frames are delayed, lost and duplicated. Sessions are dropped, and their frames in flight are then lost or arrive
 * late.
 */
public final class Network {
    private static final int MAX_FRAME_LENGTH = 8 * 1024;
    private static final long NS_PER_MS = 1_000_000;
    private static final long NEVER = Long.MAX_VALUE;

    private final World world;
    private final ReportDamage damage;
    private final List<Connection> connections = new ArrayList<>();
    private long lastSessionId;
    private long reliableSinceNs = NEVER;

    public Network(final World world) {
        this.world = world;
        damage = new ReportDamage(world);
    }

    /**
     * Switches reliable mode on or off. In it, no frame is lost, duplicated, back-pressured or delayed by more than 80
     * ms, except that {@code ReportDamage} still affects space reports.
     */
    public void reliable(final boolean isReliable) {
        reliableSinceNs = isReliable ? Math.min(reliableSinceNs, world.nowNs()) : NEVER;
    }

    public boolean isReliableSince(final long timeNs) {
        return reliableSinceNs <= timeNs;
    }

    private boolean fault(final String kind, final int perMille) {
        return world.drawFault(kind, perMille) && reliableSinceNs == NEVER;
    }

    public Connection open(final Role role, final int owner) {
        final Connection connection = new Connection(++lastSessionId, role, owner);
        connections.add(connection);
        return connection;
    }

    /** Returns the sessions that the server has not closed, oldest first. */
    public List<Connection> connections() {
        return List.copyOf(connections);
    }

    public FrameSink sink(final Connection connection) {
        return new FrameSink() {
            @Override
            public long offer(final DirectBuffer buffer, final int offset, final int length) {
                if (connection.isCut()) {
                    return OfferCode.NOT_CONNECTED;
                }
                if (fault("back pressure", 10)) {
                    world.faults.add("back pressure");
                    return OfferCode.BACK_PRESSURED;
                }
                final byte[] frame = new byte[length];
                buffer.getBytes(offset, frame);
                connection.sent(frame);
                send(connection, frame);
                return 1;
            }

            @Override
            public int maxFrameLength() {
                return MAX_FRAME_LENGTH;
            }
        };
    }

    private void send(final Connection connection, final byte[] frame) {
        final UnsafeBuffer content = new UnsafeBuffer(frame);
        damage.damage(content);
        if (!damage.loses(content)) {
            transmit(connection.toServer, frame);
            if (damage.repeats(content)) {
                enqueue(connection.toServer, frame);
            }
        }
    }

    public void reply(final Connection connection, final byte[] frame) {
        if (!connection.isCut()) {
            transmit(connection.toClient, frame);
        }
    }

    /**
     * Drops a session on the client's side. Its frames in flight are lost or still arrive, sometimes long after those
     * of the client's next session.
     */
    public void cut(final Connection connection) {
        if (connection.isCut()) {
            return;
        }
        world.faults.add("session cut");
        connection.cut();
        if (world.chance(400)) {
            connection.toServer.clear();
        } else if (world.chance(500)) {
            final byte[] last = connection.lastSent();
            if (last.length > 0 && world.drawAndCountFault("frame of an old session", 700)) {
                connection.toServer.add(new Connection.Packet(world.nowNs(), last));
            }
            delayAll(connection.toServer);
        }
    }

    public void forget(final Connection connection) {
        connection.close();
        connections.remove(connection);
    }

    /** Closes all sessions after a server crash, and restarts the session IDs from 1. */
    public void forgetAll() {
        connections.forEach(Connection::close);
        connections.clear();
        lastSessionId = 0;
    }

    private void delayAll(final ArrayDeque<Connection.Packet> stream) {
        final List<Connection.Packet> packets = List.copyOf(stream);
        final long delayMs = world.between(300, 4_000);
        stream.clear();
        for (final Connection.Packet packet : packets) {
            stream.add(new Connection.Packet(world.nowNs() + delayMs * NS_PER_MS, packet.frame()));
        }
    }

    private void transmit(final ArrayDeque<Connection.Packet> stream, final byte[] frame) {
        if (fault("frame lost", 8)) {
            world.faults.add("frame lost");
            return;
        }
        enqueue(stream, frame);
        if (fault("frame doubled", 12)) {
            world.faults.add("frame doubled");
            enqueue(stream, world.makes(Mistake.FREE_TWICE) ? withNewCorrelationId(frame) : frame);
        }
    }

    private void enqueue(final ArrayDeque<Connection.Packet> stream, final byte[] frame) {
        final Connection.Packet last = stream.peekLast();
        final long earliest = last == null ? 0 : last.dueNs();
        stream.add(new Connection.Packet(Math.max(earliest, world.nowNs() + delayNs()), frame));
    }

    private long delayNs() {
        if (fault("long delay", 10)) {
            world.faults.add("long delay");
            return world.between(500, 4_000) * NS_PER_MS;
        }
        return world.between(0, world.chance(200) ? 80 : 8) * NS_PER_MS;
    }

    /**
     * Returns a copy of a release command with a different correlation ID, so that it cannot be recognised as a
     * duplicate. Returns other frames unchanged.
     */
    private static byte[] withNewCorrelationId(final byte[] frame) {
        final int templateId = Engine.templateId(new UnsafeBuffer(frame), 0, frame.length);
        if (templateId != FreeForAllocationDecoder.TEMPLATE_ID && templateId != FreeForRepositionDecoder.TEMPLATE_ID) {
            return frame;
        }
        final byte[] another = frame.clone();
        final CommandHeaderDecoder header =
                new CommandHeaderDecoder().wrap(new UnsafeBuffer(frame), MessageHeaderDecoder.ENCODED_LENGTH);
        new CommandHeaderEncoder()
                .wrap(new UnsafeBuffer(another), MessageHeaderDecoder.ENCODED_LENGTH)
                .correlationId(-header.correlationId());
        return another;
    }
}
