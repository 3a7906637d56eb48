package io.stowage.server.session;

import io.aeron.Image;
import io.stowage.codecs.ChallengeResponseDecoder;
import io.stowage.codecs.ConnectRequestDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.SessionCloseDecoder;
import io.stowage.codecs.SessionKeepAliveDecoder;
import io.stowage.codecs.wire.FirstBlock;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes and dispatches the messages with which clients open, keep alive and close sessions. Confined to the server
 * thread.
 */
public final class SessionAdapter {
    /** The length of the fields that all versions have, because clients may be older than this server. */
    private static final int MIN_KEEP_ALIVE_LENGTH = FirstBlock.length(SessionKeepAliveDecoder.class);

    private static final int MIN_CLOSE_LENGTH = FirstBlock.length(SessionCloseDecoder.class);

    private final SessionGate gate;
    private final SessionSupervisor supervisor;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ConnectFrame connect = new ConnectFrame();
    private final ProofFrame answer = new ProofFrame();
    private final SessionKeepAliveDecoder keepAlive = new SessionKeepAliveDecoder();
    private final SessionCloseDecoder close = new SessionCloseDecoder();

    public SessionAdapter(
            final long clusterHigh,
            final long clusterLow,
            final SessionContext settings,
            final SessionTable table,
            final SessionSupervisor supervisor) {
        final Admission admission = new Admission(new UUID(clusterHigh, clusterLow), settings);
        this.gate = new SessionGate(admission, settings, table, supervisor);
        this.supervisor = supervisor;
    }

    /** Returns whether a message type is a session message, to be passed to {@link #onFrame}. */
    public static boolean handles(final int templateId) {
        return templateId == ConnectRequestDecoder.TEMPLATE_ID
                || templateId == ChallengeResponseDecoder.TEMPLATE_ID
                || templateId == SessionKeepAliveDecoder.TEMPLATE_ID
                || templateId == SessionCloseDecoder.TEMPLATE_ID;
    }

    /**
     * Handles a connect request, challenge response, session keepalive or close, whose schema and template the caller
     * has checked.
     *
     * @param origin maps the subscription's streams to sessions.
     * @param session the existing session of the client's stream, {@code image}, or null.
     * @return false if the message was dropped as malformed, unexpected or over a limit.
     */
    public boolean onFrame(
            final Origin origin,
            final Image image,
            final @Nullable Session session,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long nowNs) {
        header.wrap(buffer, offset);
        final int end = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        if (length < end) {
            return false;
        }
        return switch (header.templateId()) {
            case ConnectRequestDecoder.TEMPLATE_ID -> onConnect(origin, image, session, buffer, offset, length, nowNs);
            case ChallengeResponseDecoder.TEMPLATE_ID -> onResponse(session, buffer, offset, length, nowNs);
            case SessionKeepAliveDecoder.TEMPLATE_ID -> onKeepAlive(session, buffer, offset, nowNs);
            case SessionCloseDecoder.TEMPLATE_ID -> onClose(session, buffer, offset, nowNs);
            default -> false;
        };
    }

    private boolean onConnect(
            final Origin origin,
            final Image image,
            final @Nullable Session session,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long nowNs) {
        if (!connect.wrap(buffer, offset, length)) {
            return false;
        }
        if (session != null
                && session.isOpen()
                && session.attempt().claim().correlationId() == connect.correlationId()) {
            // Waiting clients repeat their connect request to detect a restart. On a slow server all do so at once, so
            // do not allocate.
            session.onFrameReceived(nowNs);
            return true;
        }
        final ResponseChannel channel = ResponseChannel.parse(connect.responseChannel());
        if (channel == null) {
            return false;
        }
        final ConnectAttempt attempt = new ConnectAttempt(
                image.sessionId(), connect.claim(), channel, connect.responseStreamId(), Origin.hostOf(image));
        return gate.onConnect(origin, attempt, nowNs);
    }

    private boolean onResponse(
            final @Nullable Session session,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long nowNs) {
        if (session == null || !answer.wrap(buffer, offset, length) || answer.sessionId() != session.id()) {
            return false;
        }
        gate.onProof(session, answer, nowNs);
        return true;
    }

    private boolean onKeepAlive(
            final @Nullable Session session, final DirectBuffer buffer, final int offset, final long nowNs) {
        if (session == null || header.blockLength() < MIN_KEEP_ALIVE_LENGTH) {
            return false;
        }
        keepAlive.wrapAndApplyHeader(buffer, offset, header);
        if (keepAlive.sessionId() != session.id()) {
            return false;
        }
        session.onFrameReceived(nowNs);
        return true;
    }

    private boolean onClose(
            final @Nullable Session session, final DirectBuffer buffer, final int offset, final long nowNs) {
        if (session == null || header.blockLength() < MIN_CLOSE_LENGTH) {
            return false;
        }
        close.wrapAndApplyHeader(buffer, offset, header);
        if (close.sessionId() != session.id()) {
            return false;
        }
        supervisor.end(session, EndReason.CLOSED_BY_CLIENT, nowNs);
        return true;
    }
}
