package io.stowage.server.cluster.session;

import io.aeron.Aeron;
import io.aeron.security.Authenticator;
import io.aeron.security.SessionProxy;
import io.stowage.codecs.wire.SessionProof;
import io.stowage.server.session.Admission;
import io.stowage.server.session.ClientClaim;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.ConnectFrame;
import io.stowage.server.session.ProofFrame;
import io.stowage.server.session.Refusal;
import io.stowage.server.session.SessionContext;
import java.util.LinkedHashMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates clients for Aeron Cluster, using {@link Admission}. It checks only credentials; the service reports
 * other problems with a connect request, because it can give a reason. Runs on the consensus module's thread. The
 * leader authenticates sessions, and any member authenticates requests to copy the log. Those requests share one
 * session ID, so if two arrive at once, one is rejected and retries.
 *
 * <p>The messages are those of a standalone server: {@code ConnectRequest}, {@code Challenge} and
 * {@code ChallengeResponse}. The client's address is not available here. Without secrets, all clients are therefore
 * accepted if all members are on loopback, and none otherwise. For the same reason, every client counts as remote
 * unless all members are on loopback.
 */
public final class ClusterAuthenticator implements Authenticator {
    /**
     * The number of handshakes allowed in addition to the session limit. Aeron Cluster counts handshakes as sessions
     * before authentication and never evicts them, so with a tight limit, stalled connections would lock out all
     * clients. A tight limit would not save resources either: a rejected connection holds a response channel just as
     * long. The service enforces the real session limits, by role.
     */
    public static final int SPARE_HANDSHAKES = 1 << 16;

    /** The limit on proofs in one challenge response, because each takes time to verify. */
    private static final int MAX_PROOFS = 4;

    private static final String NO_ADDRESS = "";

    private final UUID clusterId;
    private final long rulesHash;
    private final SessionContext settings;
    private final Admission admission;
    private final boolean isLocal;
    private final BooleanSupplier isStarted;
    private final long timeoutMs;
    private final int maxHandshakes;
    private final LinkedHashMap<Long, Handshake> handshakes = new LinkedHashMap<>();
    private final ConnectFrame connect = new ConnectFrame();
    private final ProofFrame answer = new ProofFrame();
    private Supplier<@Nullable InitialRules> initialRules = () -> null;

    /** The state of a handshake in progress. */
    private static final class Handshake {
        private final ClientClaim claim;
        private final long deadlineMs;
        private final byte[] nonce = new byte[SessionProof.NONCE_LENGTH];
        private boolean isAnswered;
        private boolean isProved;
        private ClientIdentity identity = ClientIdentity.NONE;

        private Handshake(final ClientClaim claim, final long deadlineMs) {
            this.claim = claim;
            this.deadlineMs = deadlineMs;
        }
    }

    public ClusterAuthenticator(
            final UUID clusterId,
            final long rulesHash,
            final SessionContext settings,
            final boolean isLocal,
            final BooleanSupplier isStarted) {
        this.isStarted = isStarted;
        this.clusterId = clusterId;
        this.rulesHash = rulesHash;
        this.settings = settings;
        this.admission = new Admission(clusterId, settings);
        this.isLocal = isLocal;
        this.maxHandshakes = settings.maxSessions() + SPARE_HANDSHAKES;
        this.timeoutMs = TimeUnit.NANOSECONDS.toMillis(settings.handshakeTimeoutNs());
    }

    /** Sets the source of the limits that sessions carry while the cluster has no state. */
    public void initialRules(final Supplier<@Nullable InitialRules> source) {
        initialRules = source;
    }

    /** Returns the limit on concurrent handshakes, above which connections are rejected. */
    int maxHandshakes() {
        return maxHandshakes;
    }

    @Override
    public void onConnectRequest(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        // Aeron does not report abandoned handshakes, so expire them here, oldest first.
        while (!handshakes.isEmpty() && nowMs - handshakes.firstEntry().getValue().deadlineMs > 0) {
            handshakes.pollFirstEntry();
        }
        handshakes.remove(sessionId);
        if (handshakes.size() < maxHandshakes
                && connect.wrap(new UnsafeBuffer(encodedCredentials), 0, encodedCredentials.length)) {
            handshakes.put(sessionId, new Handshake(connect.claim(), nowMs + timeoutMs));
        }
    }

    @Override
    public void onConnectedSession(final SessionProxy sessionProxy, final long nowMs) {
        final Handshake handshake = handshakes.get(sessionProxy.sessionId());
        if (handshake == null) {
            reject(sessionProxy);
            return;
        }
        switch (admission.onCredentials(handshake.claim, isLocal)) {
            case ACCEPT -> authenticate(sessionProxy, handshake);
            case REJECT -> {
                recordRefusal(handshake.claim);
                reject(sessionProxy);
            }
            case CHALLENGE -> {
                settings.random().nextBytes(handshake.nonce);
                final UnsafeBuffer challenge = ProofFrame.challenge(
                        handshake.claim.correlationId(), sessionProxy.sessionId(), handshake.nonce);
                // If the challenge cannot be sent now, Aeron calls this method again.
                sessionProxy.challenge(challenge.byteArray());
            }
        }
    }

    @Override
    public void onChallengeResponse(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        final Handshake handshake = handshakes.get(sessionId);
        if (handshake != null) {
            handshake.isAnswered = true;
            handshake.isProved = hasValidProof(sessionId, handshake, encodedCredentials);
            if (!handshake.isProved && isResponseFrom(handshake.claim, encodedCredentials)) {
                recordRefusal(handshake.claim);
            }
            // A request to copy the log opens no session, and the members' encryption covers it.
            if (handshake.isProved && sessionId != Aeron.NULL_VALUE) {
                final Refusal refusal = admission.withoutTls(isLocal, handshake.identity);
                if (refusal != null) {
                    handshake.isProved = false;
                    settings.refusals().note(handshake.claim, NO_ADDRESS, refusal);
                }
            }
        }
    }

    /**
     * Returns whether the challenge response {@code answers} names the same role and sender as the connect request's
     * {@code claim}. If not, two clients may be sharing a session ID, and a failed proof does not mean a wrong secret.
     */
    private boolean isResponseFrom(final ClientClaim claim, final byte[] answers) {
        return answer.wrap(new UnsafeBuffer(answers), 0, answers.length)
                && answer.claim().role() == claim.role()
                && answer.claim().sender() == claim.sender();
    }

    private void recordRefusal(final ClientClaim claim) {
        settings.refusals().note(claim, NO_ADDRESS, admission.whyRejected(claim));
    }

    @Override
    public void onChallengedSession(final SessionProxy sessionProxy, final long nowMs) {
        final Handshake handshake = handshakes.get(sessionProxy.sessionId());
        if (handshake == null || (handshake.isAnswered && !handshake.isProved) || nowMs - handshake.deadlineMs > 0) {
            reject(sessionProxy);
        } else if (handshake.isProved) {
            authenticate(sessionProxy, handshake);
        }
    }

    private void authenticate(final SessionProxy sessionProxy, final Handshake handshake) {
        final Principal principal = new Principal(
                clusterId.getMostSignificantBits(),
                clusterId.getLeastSignificantBits(),
                settings.random().nextLong(),
                rulesHash,
                handshake.claim.role(),
                handshake.claim.sender(),
                isStarted.getAsBoolean(),
                handshake.identity.kind(),
                handshake.identity.secretId(),
                settings.relayedOrigins().of(handshake.claim.incarnation(), handshake.identity.kind()),
                isStarted.getAsBoolean() ? null : initialRules.get());
        if (sessionProxy.authenticate(principal.encode())) {
            settings.refusals().note(handshake.claim, NO_ADDRESS, null);
            handshakes.remove(sessionProxy.sessionId());
        }
    }

    private void reject(final SessionProxy sessionProxy) {
        handshakes.remove(sessionProxy.sessionId());
        sessionProxy.reject();
    }

    /**
     * Returns whether a challenge response proves knowledge of an accepted secret. A client may send one proof for each
     * of its secrets; the first four are checked.
     */
    private boolean hasValidProof(final long sessionId, final Handshake handshake, final byte[] answers) {
        final UnsafeBuffer buffer = new UnsafeBuffer(answers);
        int offset = 0;
        for (int i = 0; i < MAX_PROOFS && answer.wrap(buffer, offset, answers.length - offset); i++) {
            if (answer.sessionId() == sessionId
                    && admission.onCredentialsProof(handshake.claim, handshake.nonce, answer)) {
                handshake.identity = answer.identity();
                return true;
            }
            offset += answer.length();
        }
        return false;
    }
}
