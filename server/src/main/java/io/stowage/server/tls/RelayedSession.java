package io.stowage.server.tls;

import io.stowage.client.StowageClient;
import io.stowage.client.StowageException;
import io.stowage.client.frame.FrameHandler;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.access.AsyncConnect;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Templates;
import io.stowage.engine.Engine;
import io.stowage.server.ingress.RequestValidator;
import io.stowage.server.relay.ClientRelay;
import io.stowage.server.session.ClientClaim;
import io.stowage.server.session.ClientOrigin;
import io.stowage.server.session.Refusal;
import java.util.Objects;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Relays a TLS client's session through an internal SDK session with this host. Frames pass unchanged, and so does back
 * pressure: replies that the connection cannot take stay in the host's bounded queue, whose overflow ends the session
 * as for any slow client. A member at feature level 7 uses a {@link BatchedSession} instead.
 */
final class RelayedSession implements TlsClientSession.Upstream, FrameHandler {
    /**
     * Replies are polled after this many requests. One read may bring thousands, and the host would otherwise close the
     * session as too slow.
     */
    private static final int DRAIN_INTERVAL = 8;

    /** Further queries wait in the client's socket, where they delay no other client. */
    private static final int MAX_QUERIES = 512;

    private final TlsClientSession session;
    private final ListenerHost host;
    private final long ticket;
    private final AsyncConnect connect;
    private @Nullable StowageClient client;
    private int unanswered;
    private int queries;
    private boolean hasOffered;
    private boolean isClosed;

    RelayedSession(final TlsClientSession session, final ListenerHost host) {
        final ClientClaim claim = session.claim;
        this.session = session;
        this.host = host;
        this.ticket = host.context()
                .sessions()
                .relayedOrigins()
                .register(ClientOrigin.ofTls(Objects.requireNonNull(session.client)));
        host.awaitsEngine(true);
        // This incarnation does not reach the engine: each command carries the client's own.
        try {
            this.connect = new AsyncConnect(
                    host.newSession(claim.role()).senderId(claim.sender()).incarnation(ticket));
        } catch (final RuntimeException e) {
            releaseTicket();
            throw e;
        }
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Returns whether the session is waiting to connect or for a reply. */
    boolean isAwaiting() {
        return client == null || unanswered > 0;
    }

    /** Returns whether a frame was offered since the last call. */
    boolean takeOffered() {
        final boolean result = hasOffered;
        hasOffered = false;
        return result;
    }

    int poll() {
        final StowageClient open = client;
        if (open == null) {
            host.context().media().wakeups().onControlActivity();
            return pollConnect();
        }
        final int work = open.poll(this);
        if (!isClosed && open.state() != StowageClient.State.OPEN) {
            session.connection.end(session, new Refusal(ResultCode.BUSY, Reason.NONE, open.lossText()));
        }
        return work;
    }

    private int pollConnect() {
        try {
            final StowageClient opened = connect.poll();
            if (opened == null) {
                return 0;
            }
            client = opened;
            host.awaitsEngine(false);
            releaseTicket();
            session.connection.open(session, opened.maxFrameLength());
        } catch (final StowageException refused) {
            session.connection.end(session, refusalOf(refused));
        }
        return 1;
    }

    /**
     * Converts a failure to open the internal session into a refusal for the client, with the same message. It keeps
     * the server's result code if there is one, and otherwise uses BUSY.
     */
    static Refusal refusalOf(final StowageException refused) {
        // The client is authenticated. If the relay is not, it was redirected to a new leader, and the client must
        // retry.
        final boolean isOfHost =
                refused.result() != ResultCode.NULL_VAL && refused.result() != ResultCode.NOT_AUTHORISED;
        return new Refusal(
                isOfHost ? refused.result() : ResultCode.BUSY,
                isOfHost ? refused.reason() : Reason.NONE,
                String.valueOf(refused.getMessage()).replace("the server refused the session: ", ""));
    }

    @Override
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length) {
        if (isClosed || !session.connection.isWritable()) {
            return false;
        }
        if (unanswered > 0 && Templates.isReply(Engine.templateId(buffer, offset, length))) {
            unanswered--;
            queries = Math.max(0, queries - 1);
            host.awaitsEngine(false);
        }
        session.connection.send(session.stream, buffer, offset, length);
        return true;
    }

    @Override
    public boolean offer(final DirectBuffer buffer, final int offset, final int length) {
        if (client != null && !host.maySubmit(client, session.beganNs)) {
            session.connection.end(session, ClientRelay.LEADERSHIP_LOST);
            return true;
        }
        final boolean isQuery = Templates.isQuery(Engine.templateId(buffer, offset, length));
        // A client that does not read is not held back, so that its reply queue overflows.
        if (isQuery && queries >= MAX_QUERIES && session.connection.isWritable()) {
            return false;
        }
        final long result = client == null ? OfferCode.NOT_CONNECTED : client.offer(buffer, offset, length);
        hasOffered = true;
        queries += isQuery && result > 0 && length >= RequestValidator.ANSWERABLE_LENGTH ? 1 : 0;

        if (result > 0 && ++unanswered % DRAIN_INTERVAL == 0) {
            poll();
        }
        return result > 0;
    }

    @Override
    public void close() {
        isClosed = true;
        releaseTicket();
        CloseHelper.quietCloseAll(client, connect);
    }

    private void releaseTicket() {
        host.context().sessions().relayedOrigins().release(ticket);
    }
}
