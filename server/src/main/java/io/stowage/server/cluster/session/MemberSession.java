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
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.host.CredentialStatus;
import io.stowage.server.session.Secrets;
import java.net.Inet6Address;
import java.net.InetAddress;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A session of a member with its own cluster, whoever leads it.
 * Single-threaded; nothing blocks.
 */
public final class MemberSession implements EgressListener, AutoCloseable {
    /** How far it has come. */
    public enum State {
        /** Aeron Cluster looks for the leader, which judges the credentials. */
        CONNECTING,
        /** The service is asked to take it. */
        GREETING,
        /** Messages are taken. */
        OPEN,
        /** It was refused, or is gone. */
        LOST
    }

    private final MemberFrames frames;
    private final AeronCluster.AsyncConnect attempt;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandReplyDecoder reply = new CommandReplyDecoder();
    private @Nullable AeronCluster cluster;
    private State state = State.CONNECTING;
    private boolean isGreeted;
    private long correlationId;
    private long answeredId;
    private String lossText = "";
    private String closingText = "";

    /**
     * Begins to look for the leader.
     *
     * @param own    address of this member: no name is taken as the place to answer a session at ({@link ResponseChannel}).
     * @param aeron  client; stays open.
     * @param lastId number of the last message before its first.
     */
    public MemberSession(
            final ClusterMemberContext ctx,
            final InetAddress own,
            final Aeron aeron,
            final long timeoutNs,
            final long lastId) {
        correlationId = lastId;
        answeredId = lastId;
        frames = new MemberFrames(ctx.clusterId(), Secrets.senderOf(ctx.memberId()));
        attempt = AeronCluster.asyncConnect(new AeronCluster.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .clientName("stowage-member-" + ctx.memberId())
                .ingressChannel("aeron:udp")
                .ingressEndpoints(ctx.members().ingressEndpoints())
                .isIngressExclusive(true)
                .egressChannel("aeron:udp?endpoint=" + literal(own) + ":0")
                .messageTimeoutNs(timeoutNs)
                .credentialsSupplier(new MemberCredentials(ctx.clusterId(), ctx.memberId(), ctx.sessions()))
                .egressListener(this)
                .errorHandler(toldByTheCall -> {}));
    }

    /** Longest message that {@link #offer} takes, bytes: the session's channel has the terms of the member's media driver. */
    public static int maxMessageLength(final ClusterMemberContext ctx) {
        return FrameDescriptor.computeMaxMessageLength(ctx.media().termBufferLength())
                - AeronCluster.SESSION_HEADER_LENGTH;
    }

    private static String literal(final InetAddress address) {
        return address instanceof Inet6Address ? '[' + address.getHostAddress() + ']' : address.getHostAddress();
    }

    /** One step; gives the state that it has led to. */
    public State poll() {
        try {
            final AeronCluster found = cluster;
            if (found == null) {
                cluster = attempt.poll();
                state = cluster == null ? State.CONNECTING : State.GREETING;
            } else if (found.isClosed()) {
                lose("the cluster closed the session" + closingText);
            } else {
                if (state == State.GREETING && !isGreeted) {
                    isGreeted = found.offer(frames.buffer(), 0, frames.connect(++correlationId)) > 0;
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

    /** Whether it has found a leader other than the given member. */
    public boolean isLedByOtherThan(final int member) {
        return cluster != null && cluster.leaderMemberId() != member;
    }

    /** Why it was lost; empty before. */
    public String lossText() {
        return lossText;
    }

    /** Tells the hash of this member's state; false where it is not taken now. Once it is, {@link #isAnswered} tells more. */
    public boolean tellHash(
            final int member, final long position, final long hash, final long rulesHash, final int agreedLevel) {
        return isOffered(frames.stateHash(++correlationId, member, position, hash, rulesHash, agreedLevel));
    }

    /** Reports this member's certificates and secrets; otherwise as {@link #tellHash}. */
    public boolean reportCredentials(final CredentialStatus status) {
        return isOffered(frames.credentialStatus(++correlationId, status));
    }

    /** Has the level of the rules raised; otherwise as {@link #tellHash}. */
    public boolean raiseLevel(final int level) {
        return isOffered(frames.raiseLevel(++correlationId, level));
    }

    /**
     * Offers a message that nobody answers; false where it is not taken now. Where the channel is closed or used up, the next
     * {@link #poll} finds another leader, or the session lost.
     *
     * @param length at most {@link #maxMessageLength}.
     */
    public boolean offer(final DirectBuffer message, final int length) {
        final AeronCluster found = cluster;
        try {
            return found != null && state == State.OPEN && found.offer(message, 0, length) > 0;
        } catch (final AeronException failed) {
            // Aeron Cluster closes a channel that is not connected, which fails where the driver does not answer.
            lose(String.valueOf(failed.getMessage()));
            return false;
        }
    }

    /** So that the cluster does not take it for dead. */
    public void keepAlive() {
        try {
            if (cluster != null && state == State.OPEN) {
                cluster.sendKeepAlive();
            }
        } catch (final AeronException failed) {
            // As for an offer; this also throws where the channel is used up.
            lose(String.valueOf(failed.getMessage()));
        }
    }

    private boolean isOffered(final int length) {
        return offer(frames.buffer(), length);
    }

    /** Whether the last message was answered. */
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

    /** What Aeron Cluster says about the session. */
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
