package io.stowage.client;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionKeepAliveEncoder;
import io.stowage.codecs.wire.Framing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.ExpandableRingBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The standby connection to one member. Its failures are not reported, because a client works without it. Guarded by
 * the lock of its {@link Standbys}, except that any thread may read the state.
 */
final class Standby {
    enum State {
        /** There is no connection until a pause has passed. */
        DISCONNECTED,
        /** The TLS handshake or the authentication is in progress. */
        CONNECTING,
        /** The member is a follower, and will announce it if that changes. */
        WAITING,
        /** The member has announced that it leads. The connection is kept for the sessions. */
        ANNOUNCED,
        /** The member accepted the latest session, and needs no standby connection. */
        SERVING,
        /** The member ended that session because it lost the leadership. */
        DEPOSED
    }

    private static final long KEEP_ALIVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long MIN_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    final InetSocketAddress name;
    private final UnsafeBuffer keepAlive =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + SessionKeepAliveEncoder.BLOCK_LENGTH]);
    private final ExpandableRingBuffer.MessageConsumer consumer = this::onFrame;
    private volatile State state = State.DISCONNECTED;
    private TlsConnection.@Nullable Stream stream;
    private @Nullable Handshake handshake;
    private Handshake.Received received = Handshake.Received.NOTHING;
    private long pauseNs = MIN_PAUSE_NS;

    /** The end of the pause, the time of the next keepalive, or the deadline of a reply. */
    private long dueNs;

    /** The connection's receive count when the last request or keepalive was sent. */
    private long receiveCountAtSend;

    Standby(final InetSocketAddress name, final long nowNs) {
        this.name = name;
        this.dueNs = nowNs;
    }

    State state() {
        return state;
    }

    boolean isLeading() {
        final State current = state;
        return current == State.ANNOUNCED || current == State.SERVING;
    }

    /** Adds a stream for a session to the connection; returns null if there is none. */
    TlsConnection.@Nullable Stream join() {
        return stream == null ? null : stream.connection().join();
    }

    void connectIfDue(final SessionContext context, final CommandIdentity client, final long nowNs) {
        if (state != State.DISCONNECTED || nowNs - dueNs < 0) {
            return;
        }
        dueNs = nowNs + MIN_PAUSE_NS;
        final var address = AddressCache.shared().address(name.getHostString(), 0);
        if (address == null) {
            return;
        }
        try {
            stream = context.tls()
                    .open(name, new InetSocketAddress(address, name.getPort()), client.role() == Role.CHUNK);
        } catch (final IOException unreachable) {
            return;
        }
        // A copy, because another chunk's thread may continue the handshake.
        final CommandIdentity identity = new CommandIdentity(client.role(), client.sender(), client.incarnation())
                .cluster(client.clusterHigh(), client.clusterLow());
        final SessionKeepAliveEncoder encoder =
                new SessionKeepAliveEncoder().wrapAndApplyHeader(keepAlive, 0, new MessageHeaderEncoder());
        identity.writeTo(encoder.header(), 0);
        handshake = new Handshake(context, identity);
        state = State.CONNECTING;
        expectReply(stream, nowNs);
        stream.offer(handshake.buffer(), 0, handshake.encodeConnectRequest(0, Framing.STANDBY));
    }

    /** Reads the connection and keeps it alive. The context is that of the polling client, and supplies the secret. */
    void poll(final SessionContext context, final long nowNs) {
        while (stream != null && stream.poll(consumer, 1) > 0) {
            onReceived(stream, context, nowNs);
        }
        if (stream != null && stream.loss() != null) {
            onLoss(stream, nowNs);
        } else if (stream != null && nowNs - dueNs >= 0) {
            onDue(stream, nowNs);
        }
    }

    /** Gives up the standby stream. The connection stays open if it carries a session. */
    void close(final State next, final long notBeforeNs) {
        CloseHelper.close(stream);
        stream = null;
        handshake = null;
        dueNs = notBeforeNs;
        state = next;
    }

    private boolean onFrame(final MutableDirectBuffer frame, final int offset, final int length, final int position) {
        received = Objects.requireNonNull(handshake).onFrame(frame, offset, length);
        return true;
    }

    private void onReceived(final TlsConnection.Stream open, final SessionContext context, final long nowNs) {
        final Handshake reply = Objects.requireNonNull(handshake);
        if (received == Handshake.Received.CHALLENGE) {
            open.offer(reply.buffer(), 0, reply.encodeChallengeResponse(context.secret()));
        } else if (received == Handshake.Received.NOTHING) {
            // The echo of a keepalive.
            if (state == State.WAITING) {
                dueNs = nowNs + KEEP_ALIVE_INTERVAL_NS;
            }
        } else if (received == Handshake.Received.REFUSED && reply.detail().equals(Framing.STANDBY)) {
            state = State.WAITING;
            pauseNs = MIN_PAUSE_NS;
            dueNs = nowNs + KEEP_ALIVE_INTERVAL_NS;
        } else if (received == Handshake.Received.OPEN && reply.detail().equals(Framing.LEADER)) {
            state = State.ANNOUNCED;
            dueNs = nowNs + TIMEOUT_NS / 2;
        } else {
            // A member that refuses is full, rejects the credentials, or is too old. None of that changes soon.
            close(State.DISCONNECTED, nowNs + (state == State.CONNECTING ? MAX_PAUSE_NS : MIN_PAUSE_NS));
        }
    }

    private void onDue(final TlsConnection.Stream open, final long nowNs) {
        if (state == State.ANNOUNCED) {
            // No session has moved there, so this may be a second address of the current leader.
            close(State.DISCONNECTED, nowNs + MAX_PAUSE_NS);
        } else if (open.receiveCount() == receiveCountAtSend) {
            open.abort(open.stallReason());
            onLoss(open, nowNs);
        } else if (state == State.WAITING) {
            expectReply(open, nowNs);
            open.offer(keepAlive, 0, keepAlive.capacity());
        } else {
            onLoss(open, nowNs);
        }
    }

    private void onLoss(final TlsConnection.Stream lost, final long nowNs) {
        // A closed port costs nobody a TLS handshake, and a restarted member should be found soon.
        pauseNs = state == State.CONNECTING && lost.hasBegunHandshake()
                ? Math.min(2 * pauseNs, MAX_PAUSE_NS)
                : MIN_PAUSE_NS;
        close(State.DISCONNECTED, nowNs + pauseNs);
    }

    private void expectReply(final TlsConnection.Stream open, final long nowNs) {
        receiveCountAtSend = open.receiveCount();
        dueNs = nowNs + TIMEOUT_NS;
    }
}
