package io.stowage.client.internal.direct;

import io.aeron.ControlledFragmentAssembler;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.aeron.SessionAeron;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.transport.Handshake;
import io.stowage.client.internal.transport.RestartProbe;
import io.stowage.client.internal.transport.Transport;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.SessionCloseEncoder;
import io.stowage.codecs.SessionKeepAliveEncoder;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The transport for a session with a standalone server: an Aeron publication for requests and a subscription for
 * replies.
 *
 * <p>A restarted server receives the publication's frames, but does not know where to reply. To detect this, a client
 * that is waiting for a reply resends its original connect request. The server that holds the session ignores the
 * duplicate, however late it arrives; a restarted server starts a new handshake.
 */
final class DirectTransport implements Transport {
    private static final int FRAGMENT_LIMIT = 16;
    private static final int STANDALONE = -1;
    private static final ControlledFragmentHandler NO_HANDLER =
            (buffer, offset, length, header) -> ControlledFragmentHandler.Action.ABORT;

    private final SessionSettings settings;
    private final SessionAeron aeron;
    private final CommandIdentity identity;
    private final ExclusivePublication publication;
    private final Subscription subscription;
    private final Handshake handshake;
    private final DirectBuffer connectRequest;
    private final int replyImageId;
    private final RestartProbe restartProbe = new RestartProbe();
    private final long sessionId;
    private final int maxCommandLength;
    private final ControlledFragmentAssembler assembler = new ControlledFragmentAssembler(this::onFragment);
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SessionKeepAliveEncoder keepAlive = new SessionKeepAliveEncoder();
    private final SessionCloseEncoder sessionClose = new SessionCloseEncoder();

    private ControlledFragmentHandler frames = NO_HANDLER;
    private @Nullable String loss;

    /**
     * Creates the transport for a session whose handshake has succeeded.
     *
     * @param connectRequest the frame that began the handshake.
     * @param replyImageId Aeron's session id of the stream on which the server replied.
     */
    DirectTransport(
            final SessionSettings settings,
            final SessionAeron aeron,
            final CommandIdentity identity,
            final ExclusivePublication publication,
            final Subscription subscription,
            final Handshake handshake,
            final DirectBuffer connectRequest,
            final int replyImageId) {
        this.settings = settings;
        this.aeron = aeron;
        this.identity = identity;
        this.publication = publication;
        this.subscription = subscription;
        this.handshake = handshake;
        this.connectRequest = connectRequest;
        this.replyImageId = replyImageId;
        sessionId = handshake.sessionId();
        maxCommandLength = handshake.maxCommandLength();
    }

    @Override
    public long sessionId() {
        return sessionId;
    }

    @Override
    public int leaderMember() {
        return STANDALONE;
    }

    @Override
    public int maxFrameLength() {
        return Math.min(publication.maxMessageLength(), maxCommandLength);
    }

    @Override
    public long offer(final DirectBuffer frame, final int offset, final int length) {
        restartProbe.onRequest();
        return send(frame, offset, length);
    }

    private long send(final DirectBuffer frame, final int offset, final int length) {
        final long result = publication.offer(frame, offset, length);
        // Aeron reports NOT_CONNECTED after a few seconds without traffic, and reconnects by itself. Only the reply
        // stream shows whether the server is gone.
        if (result > 0
                || result == OfferCode.BACK_PRESSURED
                || result == OfferCode.ADMIN_ACTION
                || result == OfferCode.NOT_CONNECTED) {
            return result;
        }
        if (result != Publication.CLOSED) {
            loss = "the server is gone (" + OfferCode.text(result) + ")";
            return result;
        }
        // Don't return CLOSED: the caller would conclude that its own client is closed and that it must not retry.
        loss = aeron.closedText();
        return OfferCode.NOT_CONNECTED;
    }

    @Override
    public int poll(final ControlledFragmentHandler handler) {
        frames = handler;
        return subscription.controlledPoll(assembler, FRAGMENT_LIMIT);
    }

    @Override
    public boolean keepAlive() {
        keepAlive.wrapAndApplyHeader(buffer, 0, messageHeader);
        identity.writeTo(keepAlive.header(), identity.nextCorrelationId());
        keepAlive.sessionId(sessionId);
        return send(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + keepAlive.encodedLength()) > 0;
    }

    @Override
    public void probe(final long nowNs) {
        if (restartProbe.tryStartProbe(nowNs)) {
            send(connectRequest, 0, connectRequest.capacity());
            aeron.closeIfDriverReplaced();
        }
    }

    @Override
    public @Nullable String loss() {
        if (loss == null && aeron.isClosed()) {
            loss = aeron.closedText();
        } else if (loss == null && subscription.hasNoImages()) {
            loss = "the server's end of the session is gone; check that it is running";
        }
        return loss;
    }

    @Override
    public boolean takeLeaderChange() {
        return false;
    }

    @Override
    public void endSession() {
        end(sessionId);
    }

    private void end(final long id) {
        if (!aeron.isClosed()) {
            sessionClose.wrapAndApplyHeader(buffer, 0, messageHeader);
            identity.writeTo(sessionClose.header(), identity.nextCorrelationId());
            sessionClose.sessionId(id);
            publication.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + sessionClose.encodedLength());
        }
    }

    @Override
    public void close() {
        CloseHelper.close(settings.errorHandler(), publication);
        CloseHelper.close(settings.errorHandler(), subscription);
    }

    private ControlledFragmentHandler.Action onFragment(
            final DirectBuffer frame, final int offset, final int length, final Header header) {
        if (header.sessionId() == replyImageId) {
            restartProbe.onReceived();
        } else if (handshake.onFrame(frame, offset, length) != Handshake.Received.NOTHING) {
            // Release the server's slot for the handshake that the probe started.
            end(handshake.sessionId());
            loss = "the server does not know this session: it restarted, or timed the session out";
            return ControlledFragmentHandler.Action.BREAK;
        }
        return frames.onFragment(frame, offset, length, header);
    }
}
