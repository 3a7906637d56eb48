package io.stowage.server.tls;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Framing;
import io.stowage.codecs.wire.SessionProof;
import io.stowage.server.relay.ClientRelay;
import io.stowage.server.session.Admission;
import io.stowage.server.session.ClientClaim;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.ConnectFrame;
import io.stowage.server.session.ProofFrame;
import io.stowage.server.session.Refusal;
import io.stowage.server.session.SessionContext;
import io.stowage.server.session.SessionEventFrame;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the session handshakes of the binary protocol over TLS: request, challenge, proof and result. {@link Admission}
 * decides, and a client certificate for the role replaces the proof.
 */
final class FrameHandshakes {
    /** The limit on concurrent handshakes per connection, enough for the chunks of a large node. */
    static final int MAX_PENDING_HANDSHAKES = 256;

    private static final Refusal TOO_MANY = new Refusal(
            ResultCode.BUSY,
            Reason.TOO_MANY_SESSIONS,
            "this connection has " + MAX_PENDING_HANDSHAKES + " handshakes under way; connect again");
    private static final Refusal TABLE_FULL =
            new Refusal(ResultCode.BUSY, Reason.TOO_MANY_SESSIONS, "tls.max-connections are open");

    private final ListenerHost host;
    private final FrameServer server;
    private final SessionContext settings;
    private final Admission admission;
    private final ConnectFrame request = new ConnectFrame();
    private final ProofFrame answer = new ProofFrame();
    private long lastId;

    FrameHandshakes(final ListenerHost host, final FrameServer server) {
        this.host = host;
        this.server = server;
        this.settings = host.context().sessions();
        this.admission = new Admission(host.clusterId(), settings);
    }

    /**
     * Handles a connect request for the session numbered {@code stream} on a connection: refuses it, redirects it to
     * the leader, accepts it by its client certificate, or sends a challenge. Returns false only if the request is
     * malformed.
     */
    boolean onRequest(
            final FrameConnection connection,
            final int stream,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (!request.wrap(buffer, offset, length)) {
            return false;
        }
        final ClientClaim claim = request.claim();
        final Caller caller = connection.caller();
        final boolean isCertified = caller.certified().contains(claim.role());
        final TlsClientSession session = new TlsClientSession(connection, stream, ++lastId, claim, server.nowNs());
        session.isStandby = request.responseChannel().equals(Framing.STANDBY);
        connection.begin(session);
        Refusal refusal = admission.onTlsRequest(claim, isCertified || isLocal(caller));
        if (refusal == null && connection.pendingHandshakes() > MAX_PENDING_HANDSHAKES) {
            refusal = TOO_MANY;
        }
        if (refusal == null && (session.isStandby || host.isLeading())) {
            // A follower's revocations may be outdated, and the refusal of a session is final.
            refusal = isCertified
                    ? checkCertificate(caller.certificate(), claim)
                    : settings.access().refusalOfCertificate(caller.certificate());
        } else if (refusal == null) {
            redirectToLeader(session);
            return true;
        }
        if (refusal != null || isCertified) {
            decide(session, caller.certificate(), refusal);
        } else {
            final byte[] nonce = new byte[SessionProof.NONCE_LENGTH];
            settings.random().nextBytes(nonce);
            session.nonce = nonce;
            final DirectBuffer challenge = ProofFrame.challenge(claim.correlationId(), session.id, nonce);
            connection.send(stream, challenge, 0, challenge.capacity());
        }
        return true;
    }

    /**
     * Checks a challenge response, and connects, refuses or redirects the session. Returns false only if the response
     * is malformed or matches no outstanding challenge; a wrong proof returns true.
     */
    boolean onProof(final TlsClientSession session, final DirectBuffer buffer, final int offset, final int length) {
        final byte[] nonce = session.nonce;
        if (nonce == null || !answer.wrap(buffer, offset, length) || answer.sessionId() != session.id) {
            return false;
        }
        session.nonce = null;
        final Refusal refusal =
                admission.onTlsProof(session.claim, isLocal(session.connection.caller()), nonce, answer);
        decide(session, answer.identity(), refusal);
        return true;
    }

    private @Nullable Refusal checkCertificate(final ClientIdentity certificate, final ClientClaim claim) {
        if (claim.role() == Role.EXTENT_MANAGER && !certificate.scope().allowsExtentManager(claim.sender())) {
            return new Refusal(
                    ResultCode.NOT_AUTHORISED,
                    Reason.OUT_OF_SCOPE,
                    "the certificate of '" + certificate.name() + "' is not for extent manager "
                            + Integer.toUnsignedString(claim.sender()) + "; issue one with that --em");
        }
        return settings.access().refusalOf(certificate);
    }

    private void decide(
            final TlsClientSession session, final ClientIdentity identity, final @Nullable Refusal refusal) {
        final FrameConnection connection = session.connection;
        settings.refusals().note(session.claim, connection.caller().address().getHostAddress(), refusal);
        if (refusal != null) {
            connection.end(session, refusal);
        } else if (session.isStandby) {
            session.standbyIdentity = identity;
            connectIfAdmitted(session, connection.caller().admitStandby());
        } else if (!host.isLeading()) {
            redirectToLeader(session);
        } else {
            session.client = settings.access()
                    .clients()
                    .add(
                            identity,
                            session.claim.role(),
                            connection.caller().address().getHostAddress(),
                            session.claim.schemaVersion());
            connectIfAdmitted(session, connection.caller().admit(session.client, session.claim.sender(), false));
        }
    }

    private void connectIfAdmitted(final TlsClientSession session, final boolean isAdmitted) {
        if (isAdmitted) {
            session.connection.markAuthenticated();
            server.connect(session);
        } else {
            session.connection.close(TABLE_FULL);
        }
    }

    private void redirectToLeader(final TlsClientSession session) {
        // Clients read any detail as the leader's endpoint.
        final Reason reason = host.lacksMajority() ? Reason.NO_MAJORITY : Reason.NONE;
        session.connection.end(
                session, new Refusal(ResultCode.NOT_LEADER, reason, host.tlsEndpointOf(host.leaderMember())));
    }

    private static boolean isLocal(final Caller caller) {
        return caller.address().isLoopbackAddress();
    }

    /**
     * Notifies the client that a session is open, refused or closed.
     *
     * @param session the session, or null for the whole connection.
     * @param why the reason, or null if the session is open.
     */
    void sendSessionEvent(
            final FrameConnection connection, final @Nullable TlsClientSession session, final @Nullable Refusal why) {
        final int leader = host.leaderMember();
        final String offer = leader < 0 ? "" : Framing.STANDBY;
        final SessionEventFrame event = new SessionEventFrame(
                host.clusterId().getMostSignificantBits(),
                host.clusterId().getLeastSignificantBits(),
                leader,
                session == null ? 0 : session.maxFrameLength);
        final DirectBuffer frame = event.encode(
                session == null ? 0 : session.claim.correlationId(),
                session == null ? 0 : session.id,
                0,
                why == null ? ResultCode.OK : why.result(),
                why == null ? Reason.NONE : why.reason(),
                why != null && (session == null || session.isOpen()) ? BooleanType.TRUE : BooleanType.FALSE,
                why == null ? offer : detailOf(session, why));
        connection.send(session == null ? 0 : session.stream, frame, 0, event.length());
    }

    /** A client without a session reads the detail of {@code NOT_LEADER} as an endpoint, so it gets no explanation. */
    private static String detailOf(final @Nullable TlsClientSession session, final Refusal why) {
        return why.equals(ClientRelay.LEADERSHIP_LOST) && session != null && !session.isOpen() ? "" : why.detail();
    }
}
