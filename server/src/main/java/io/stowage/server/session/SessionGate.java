package io.stowage.server.session;

import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.Reason;
import io.stowage.codecs.wire.SessionProof;
import org.jspecify.annotations.Nullable;

/**
 * Runs a standalone server's handshakes: request, challenge and proof. {@link Admission} decides, and the result is
 * sent on the client's response channel. Confined to the server thread.
 */
final class SessionGate {
    private final Admission admission;
    private final SessionContext settings;
    private final ReplyBufferPool memory;
    private final SessionTable table;
    private final HandshakeLimiter limiter;
    private final SessionSupervisor supervisor;

    SessionGate(
            final Admission admission,
            final SessionContext settings,
            final SessionTable table,
            final SessionSupervisor supervisor) {
        this.admission = admission;
        this.settings = settings;
        this.memory = new ReplyBufferPool(settings.replyQueueBytes());
        this.table = table;
        this.limiter = new HandshakeLimiter(table, supervisor);
        this.supervisor = supervisor;
    }

    /**
     * Starts a handshake, which replaces any earlier session of the same stream, or continues it if the request is a
     * retransmission. Returns false if the request is dropped because its response address is not allowed or a
     * handshake limit is reached; otherwise true, even if it will be refused.
     */
    boolean onConnect(final Origin origin, final ConnectAttempt attempt, final long nowNs) {
        final Session before = origin.sessionOf(attempt.aeronSessionId());
        if (before != null
                && before.attempt().claim().correlationId() == attempt.claim().correlationId()) {
            // A retransmitted request: continue the existing handshake.
            before.onFrameReceived(nowNs);
            if (before.state() == SessionState.CHALLENGED) {
                supervisor.challenge(before);
            }
            return true;
        }
        if (before != null) {
            supervisor.end(before, EndReason.SUPERSEDED, nowNs);
        }
        if (!admission.mayAnswer(attempt) || !limiter.mayBegin(attempt, nowNs)) {
            return false;
        }
        final Refusal refusal = admission.onRequest(attempt.claim(), attempt.isLocal(), table);
        final Session session = new Session(table.nextId(), origin, attempt, memory);
        // The credential is not known yet, and nothing is evicted before the proof.
        if (refusal != null && victimFor(attempt, CredentialKind.NONE, refusal) == null) {
            settings.refusals().note(attempt.claim(), attempt.source(), refusal);
            session.refuse(refusal);
        }
        final byte[] nonce = new byte[SessionProof.NONCE_LENGTH];
        settings.random().nextBytes(nonce);
        session.nonce(nonce);
        supervisor.connect(session, nowNs);
        return true;
    }

    /**
     * Opens a challenged session, or refuses it if the response is wrong or the client's role has no sessions left.
     * Ignores sessions in other states.
     */
    void onProof(final Session session, final ProofFrame answer, final long nowNs) {
        if (session.state() != SessionState.CHALLENGED) {
            return;
        }
        final ConnectAttempt attempt = session.attempt();
        Refusal refusal = admission.onProof(attempt.claim(), attempt.isLocal(), session.nonce(), answer, table);
        final Session victim =
                refusal == null ? null : victimFor(attempt, answer.identity().kind(), refusal);
        if (victim != null) {
            supervisor.end(victim, EndReason.EVICTED, nowNs);
            refusal = null;
        }
        settings.refusals().note(attempt.claim(), attempt.source(), refusal);
        if (refusal == null) {
            session.onFrameReceived(nowNs);
            session.client(settings.access()
                    .clients()
                    .add(
                            answer.identity(),
                            session.role(),
                            attempt.source(),
                            attempt.claim().schemaVersion()));
            session.clientOrigin(originOf(attempt, answer.identity().kind()));
            supervisor.open(session);
        } else {
            supervisor.refuse(session, refusal, nowNs);
        }
    }

    private ClientOrigin originOf(final ConnectAttempt attempt, final CredentialKind credential) {
        return settings.relayedOrigins()
                .of(attempt.claim().incarnation(), credential)
                .orAeron(attempt.source());
    }

    /** Returns the session whose eviction would avoid a refusal, or null. */
    private @Nullable Session victimFor(final ConnectAttempt attempt, final CredentialKind kind, final Refusal why) {
        if (why.reason() != Reason.TOO_MANY_SESSIONS) {
            return null;
        }
        final ClientClaim claim = attempt.claim();
        final Share share = new Share(claim.role(), originOf(attempt, kind), claim.sender());
        return SessionQuotas.victimFor(share, settings.maxSessions(), table.open(), Session::share);
    }
}
