package io.stowage.client.internal.tls;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.address.NameCache;
import io.stowage.client.internal.connection.TlsConnection;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.transport.Handshake;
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

    /** What has become of the last keepalive. The member's acceptance counts as the first echo. */
    private enum Echo {
        RECEIVED,
        AWAITED,
        /** The connection may be broken, so sessions avoid it. It is kept, because the member may only be slow. */
        OVERDUE
    }

    /** During a failover, keepalives are this many times the patience apart. */
    private static final int PROBE_INTERVAL_FACTOR = 4;

    private static final long KEEP_ALIVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long MIN_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    final InetSocketAddress name;
    private final long patienceNs;
    private final UnsafeBuffer keepAlive =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + SessionKeepAliveEncoder.BLOCK_LENGTH]);
    private final ExpandableRingBuffer.MessageConsumer consumer = this::onFrame;
    private volatile State state = State.DISCONNECTED;
    private volatile Echo echo = Echo.RECEIVED;
    private TlsConnection.@Nullable Stream stream;
    private @Nullable Handshake handshake;
    private Handshake.Received received = Handshake.Received.NOTHING;
    private long pauseNs = MIN_PAUSE_NS;

    /** The end of the pause, the time of the next keepalive, or the deadline of a reply. */
    private long dueNs;

    private long probedNs;

    /** Creates a standby whose echoes are overdue after {@code patienceNs}. */
    Standby(final InetSocketAddress name, final long patienceNs, final long nowNs) {
        this.name = name;
        this.patienceNs = patienceNs;
        this.dueNs = nowNs;
    }

    State state() {
        return state;
    }

    boolean isLeading() {
        final State current = state;
        return current == State.ANNOUNCED || current == State.SERVING;
    }

    /** Returns whether the member has accepted the connection, and no echo is overdue. */
    boolean isUsable() {
        final State current = state;
        return (current == State.WAITING || current == State.ANNOUNCED) && echo != Echo.OVERDUE;
    }

    /** Adds a stream for a session to the connection; returns null if it is not usable. */
    TlsConnection.@Nullable Stream join() {
        return stream != null && isUsable() ? stream.connection().join() : null;
    }

    void connectIfDue(final SessionSettings settings, final CommandIdentity client, final long nowNs) {
        if (state != State.DISCONNECTED || nowNs - dueNs < 0) {
            return;
        }
        dueNs = nowNs + MIN_PAUSE_NS;
        final var address = NameCache.shared().address(name.getHostString(), 0);
        if (address == null) {
            return;
        }
        try {
            stream = settings.tls()
                    .openStandby(name, new InetSocketAddress(address, name.getPort()), client.role() == Role.CHUNK);
        } catch (final IOException unreachable) {
            return;
        }
        // A copy, because another chunk's thread may continue the handshake.
        final CommandIdentity identity = new CommandIdentity(client.role(), client.sender(), client.incarnation())
                .cluster(client.clusterHigh(), client.clusterLow());
        final SessionKeepAliveEncoder encoder =
                new SessionKeepAliveEncoder().wrapAndApplyHeader(keepAlive, 0, new MessageHeaderEncoder());
        identity.writeTo(encoder.header(), 0);
        handshake = new Handshake(settings, identity);
        state = State.CONNECTING;
        dueNs = nowNs + TIMEOUT_NS;
        stream.offer(handshake.buffer(), 0, handshake.encodeConnectRequest(0, Framing.STANDBY));
    }

    /** Reads the connection and keeps it alive. The settings are those of the polling client, and supply the secret. */
    void poll(final SessionSettings settings, final long nowNs) {
        while (stream != null && stream.poll(consumer, 1) > 0) {
            onReceived(stream, settings, nowNs);
        }
        if (stream != null && stream.loss() != null) {
            onLoss(stream, nowNs);
        } else if (stream != null && nowNs - dueNs >= 0) {
            onDue(stream, nowNs);
        } else if (stream != null && isUsable() && echo == Echo.AWAITED && nowNs - probedNs >= patienceNs) {
            echo = Echo.OVERDUE;
            stream.connection().use(TlsConnection.Use.WITHHELD);
        }
    }

    /** Sends a keepalive, unless one is unanswered. */
    void probe(final long nowNs) {
        if (stream != null && isUsable() && echo == Echo.RECEIVED) {
            echo = Echo.AWAITED;
            probedNs = nowNs;
            if (state == State.WAITING) {
                dueNs = nowNs + TIMEOUT_NS;
            }
            stream.offer(keepAlive, 0, keepAlive.capacity());
        }
    }

    /** Finds a connection that breaks during an election. A new leader is not probed again, because it is busy. */
    void probeAgainIfDue(final long nowNs) {
        if (state == State.WAITING && nowNs - probedNs >= PROBE_INTERVAL_FACTOR * patienceNs) {
            probe(nowNs);
        }
    }

    /** Gives up a connection that was made with the previous certificates, and ends a pause that they have caused. */
    void onFilesChanged(final long nowNs) {
        if (stream != null) {
            stream.connection().use(TlsConnection.Use.WITHHELD);
        }
        if (state != State.SERVING && state != State.DEPOSED) {
            pauseNs = MIN_PAUSE_NS;
            close(State.DISCONNECTED, nowNs);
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

    private void onReceived(final TlsConnection.Stream open, final SessionSettings settings, final long nowNs) {
        final Handshake reply = Objects.requireNonNull(handshake);
        if (received == Handshake.Received.CHALLENGE) {
            open.offer(reply.buffer(), 0, reply.encodeChallengeResponse(settings.secret()));
        } else if (received == Handshake.Received.NOTHING) {
            onEcho(open, nowNs);
        } else if (received == Handshake.Received.REFUSED && reply.detail().equals(Framing.STANDBY)) {
            state = State.WAITING;
            pauseNs = MIN_PAUSE_NS;
            probedNs = nowNs;
            onEcho(open, nowNs);
        } else if (received == Handshake.Received.OPEN && reply.detail().equals(Framing.LEADER)) {
            state = State.ANNOUNCED;
            dueNs = nowNs + TIMEOUT_NS / 2;
        } else {
            // A member that refuses is full, or rejects the credentials. Neither changes soon.
            close(State.DISCONNECTED, nowNs + (state == State.CONNECTING ? MAX_PAUSE_NS : MIN_PAUSE_NS));
        }
    }

    private void onEcho(final TlsConnection.Stream open, final long nowNs) {
        open.connection().use(TlsConnection.Use.STANDBY);
        echo = Echo.RECEIVED;
        if (state == State.WAITING) {
            dueNs = nowNs + KEEP_ALIVE_INTERVAL_NS;
        }
    }

    private void onDue(final TlsConnection.Stream open, final long nowNs) {
        if (state == State.ANNOUNCED) {
            // No session has moved there, so this may be a second address of the current leader.
            close(State.DISCONNECTED, nowNs + MAX_PAUSE_NS);
        } else if (state == State.WAITING && echo == Echo.RECEIVED) {
            probe(nowNs);
        } else {
            open.abort(open.stallReason());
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
}
