package io.stowage.server.cluster.session;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.engine.Engine;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.encryption.MemberStreams;
import io.stowage.server.host.CredentialStatus;
import io.stowage.server.session.Secrets;
import java.net.Inet6Address;
import java.net.InetAddress;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A member's client session with its own cluster, connected to the current leader. Non-blocking and not thread-safe.
 */
public final class MemberSession implements EgressListener, AutoCloseable {
    /** The connection state. */
    public enum State {
        /** Aeron Cluster is finding the leader and authenticating. */
        CONNECTING,
        /** The connect request to the service is pending. */
        HANDSHAKING,
        /** Messages can be sent. */
        OPEN,
        /** The session was refused or has ended. */
        LOST
    }

    private final MemberFrames frames;
    private final LoggedLimits ownLimits;
    private final AeronCluster.AsyncConnect attempt;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandReplyDecoder reply = new CommandReplyDecoder();
    private @Nullable AeronCluster cluster;
    private State state = State.CONNECTING;
    private boolean isConnectSent;
    private long correlationId;
    private long answeredId;
    private String lossText = "";
    private String closingText = "";

    /**
     * Starts to connect to the leader.
     *
     * @param own this member's IP address, because a {@link ResponseChannel} cannot have a host name.
     * @param aeron the Aeron client, which this session does not close.
     * @param lastId the correlation ID after which this session's IDs start.
     */
    public MemberSession(
            final ClusterMemberContext ctx,
            final InetAddress own,
            final String ingressEndpoints,
            final Aeron aeron,
            final long timeoutNs,
            final long lastId) {
        correlationId = lastId;
        answeredId = lastId;
        ownLimits = ctx.configuredLimits();
        frames = new MemberFrames(ctx.clusterId(), Secrets.senderOf(ctx.memberId()));
        attempt = AeronCluster.asyncConnect(new AeronCluster.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .clientName("stowage-member-" + ctx.memberId())
                .ingressChannel("aeron:udp?term-length=" + termLength(ctx))
                .ingressEndpoints(ingressEndpoints)
                .isIngressExclusive(true)
                .egressChannel("aeron:udp?endpoint=" + literal(own) + ":0")
                .egressStreamId(MemberStreams.EGRESS)
                .messageTimeoutNs(timeoutNs)
                .credentialsSupplier(new MemberCredentials(ctx.clusterId(), ctx.memberId(), ctx.sessions()))
                .egressListener(this)
                .errorHandler(alsoThrown -> {}));
    }

    /**
     * Returns the maximum message length for {@link #offer} in bytes, which follows from the media driver's term
     * length.
     */
    public static int maxMessageLength(final ClusterMemberContext ctx) {
        return FrameDescriptor.computeMaxMessageLength(termLength(ctx)) - AeronCluster.SESSION_HEADER_LENGTH;
    }

    /** Returns a term length that is just enough for batches of keepalives, which in time touch all its pages. */
    private static int termLength(final ClusterMemberContext ctx) {
        return Math.min(ctx.media().termBufferLength(), 512 << 10);
    }

    private static String literal(final InetAddress address) {
        return address instanceof Inet6Address ? '[' + address.getHostAddress() + ']' : address.getHostAddress();
    }

    /** Advances the connection, reads replies, and returns the resulting state. */
    public State poll() {
        try {
            final AeronCluster found = cluster;
            if (found == null) {
                cluster = attempt.poll();
                state = cluster == null ? State.CONNECTING : State.HANDSHAKING;
            } else if (found.isClosed()) {
                lose("the cluster closed the session" + closingText);
            } else {
                if (state == State.HANDSHAKING && !isConnectSent) {
                    isConnectSent = found.offer(frames.buffer(), 0, frames.connect(++correlationId)) > 0;
                }
                found.pollEgress();
            }
        } catch (final AeronException failed) {
            lose(String.valueOf(failed.getMessage()));
        }
        return state;
    }

    public State state() {
        return state;
    }

    /**
     * Returns whether this session's last known leader is another member than {@code member}; false until it has
     * connected.
     */
    public boolean isLedByOtherThan(final int member) {
        return cluster != null && cluster.leaderMemberId() != member;
    }

    /** Returns why the session was lost, or an empty string if it was not. */
    public String lossText() {
        return lossText;
    }

    /**
     * Sends a member's state hash at a log position, or returns false if it cannot be sent now. Use {@link #isAnswered}
     * to wait for the reply.
     *
     * @param rulesHash the hash of the settings that must match on all members.
     * @param agreedLevel the highest feature level that the member accepts.
     */
    public boolean sendHash(
            final int member, final long position, final long hash, final long rulesHash, final int agreedLevel) {
        return offerFrame(frames.stateHash(++correlationId, member, position, hash, rulesHash, agreedLevel, ownLimits));
    }

    /** Sends the status of this member's certificates and secrets, or returns false if it cannot be sent now. */
    public boolean reportCredentials(final CredentialStatus status) {
        return offerFrame(frames.credentialStatus(++correlationId, status));
    }

    /** Sends the request to raise the feature level or the limits, or returns false if it cannot be sent now. */
    public boolean raiseLevel(final int level, final LoggedLimits limits) {
        return offerFrame(frames.raiseLevel(++correlationId, level, limits));
    }

    /**
     * Sends a message without tracking a reply, or returns false if it cannot be sent now. If the channel is closed or
     * has reached its maximum position, the next {@link #poll} finds a new leader or reports the session lost.
     *
     * @param length at most {@link #maxMessageLength}.
     */
    public boolean offer(final DirectBuffer message, final int length) {
        final AeronCluster found = cluster;
        try {
            return found != null && state == State.OPEN && found.offer(message, 0, length) > 0;
        } catch (final AeronException failed) {
            // Aeron Cluster closes a disconnected channel here, which throws if the driver does not respond.
            lose(String.valueOf(failed.getMessage()));
            return false;
        }
    }

    /** Sends a keepalive, so that the cluster does not time the session out. */
    public void keepAlive() {
        try {
            if (cluster != null && state == State.OPEN) {
                cluster.sendKeepAlive();
            }
        } catch (final AeronException failed) {
            // As in offer; it also throws if the channel has reached its maximum position.
            lose(String.valueOf(failed.getMessage()));
        }
    }

    private boolean offerFrame(final int length) {
        return offer(frames.buffer(), length);
    }

    /**
     * Returns whether the last state hash, credential status or feature level request has received a reply, even a
     * refusal.
     */
    public boolean isAnswered() {
        return answeredId == correlationId;
    }

    @Override
    public void onMessage(
            final long clusterSessionId,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header aeronHeader) {
        switch (Engine.templateId(buffer, offset, length)) {
            case SessionEventDecoder.TEMPLATE_ID -> onSessionEvent(buffer, offset);
            case CommandReplyDecoder.TEMPLATE_ID -> {
                reply.wrapAndApplyHeader(buffer, offset, header);
                answeredId = reply.header().correlationId();
                if (reply.header().result() != ResultCode.OK) {
                    lose("the cluster answered " + reply.header().result() + " / "
                            + reply.header().reason());
                }
            }
            default -> {}
        }
    }

    /**
     * Keeps the code and detail of an Aeron Cluster session event other than OK, so that {@link #lossText} can give the
     * reason if the session is then closed.
     */
    @Override
    public void onSessionEvent(
            final long aeronCorrelationId,
            final long clusterSessionId,
            final long leadershipTermId,
            final int leaderMemberId,
            final EventCode code,
            final String detail) {
        if (code != EventCode.OK) {
            closingText = ": " + code + ' ' + detail;
        }
    }

    private void onSessionEvent(final DirectBuffer buffer, final int offset) {
        final SessionEventDecoder event = new SessionEventDecoder().wrapAndApplyHeader(buffer, offset, header);
        if (event.result() == ResultCode.OK) {
            state = State.OPEN;
        } else {
            lose(event.detail());
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(cluster == null ? attempt : cluster);
    }

    private void lose(final String why) {
        state = State.LOST;
        lossText = why;
    }
}
