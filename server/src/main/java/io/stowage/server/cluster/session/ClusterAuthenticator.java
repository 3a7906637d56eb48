package io.stowage.server.cluster.session;

import io.aeron.security.Authenticator;
import io.aeron.security.SessionProxy;
import io.stowage.codecs.wire.SessionProof;
import io.stowage.server.session.Admission;
import io.stowage.server.session.ClientClaim;
import io.stowage.server.session.ConnectFrame;
import io.stowage.server.session.ProofFrame;
import io.stowage.server.session.SessionContext;
import java.util.LinkedHashMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Has {@link Admission} judge the credentials of who wants a session, and nothing else: whatever else is wrong with a connect request is told by the
 * service, which can say what it is. Runs on the consensus module's thread. Only the leader decides on sessions; on who wants to copy
 * the log, each member that is asked. Those who want to copy have no session yet and share one number: of two who ask at the same moment
 * one is rejected, and tries again.
 *
 * <p>The credentials are a {@code ConnectRequest}, the challenge is a {@code Challenge}, its answer a {@code ChallengeResponse}, as
 * a standalone server would exchange them. Without secrets, everybody is accepted where all members are on loopback, and nobody
 * elsewhere: where a client is, cannot be seen here.
 */
public final class ClusterAuthenticator implements Authenticator {
    /**
     * Handshakes that may be under way beside all sessions. Aeron Cluster counts them with the sessions before it shows their credentials,
     * and has none give way, so a tight limit lets connects that hang shut everybody out. It would save nothing either: a connect beyond
     * the limit holds a response channel as long as one within it. Sessions are limited by the service, by their roles.
     */
    public static final int SPARE_HANDSHAKES = 1 << 16;

    /** Each costs the check of a proof, or of some. */
    private static final int MOST_ANSWERS = 4;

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

    /** What is known of a client that has no session yet. */
    private static final class Handshake {
        private final ClientClaim claim;
        private final long deadlineMs;
        private final byte[] nonce = new byte[SessionProof.NONCE_LENGTH];
        private boolean isAnswered;
        private boolean isProved;

        private Handshake(final ClientClaim claim, final long deadlineMs) {
            this.claim = claim;
            this.deadlineMs = deadlineMs;
        }
    }

    /** An authenticator of one member. */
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

    /** Handshakes under way at the same time; more are rejected. */
    int maxHandshakes() {
        return maxHandshakes;
    }

    @Override
    public void onConnectRequest(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        // Nobody is told of a client that gave up: its handshake is found here by its age, the oldest first.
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
                noteRefusal(handshake.claim);
                reject(sessionProxy);
            }
            case CHALLENGE -> {
                settings.random().nextBytes(handshake.nonce);
                final UnsafeBuffer challenge = ProofFrame.challenge(
                        handshake.claim.correlationId(), sessionProxy.sessionId(), handshake.nonce);
                // Where it cannot be sent now, this is called again.
                sessionProxy.challenge(challenge.byteArray());
            }
        }
    }

    @Override
    public void onChallengeResponse(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        final Handshake handshake = handshakes.get(sessionId);
        if (handshake != null) {
            handshake.isAnswered = true;
            handshake.isProved = isProof(sessionId, handshake, encodedCredentials);
            if (!handshake.isProved && isAnswerOf(handshake.claim, encodedCredentials)) {
                noteRefusal(handshake.claim);
            }
        }
    }

    /** Where two share a number, the answer of one meets the challenge of the other: that says nothing of their secrets. */
    private boolean isAnswerOf(final ClientClaim claim, final byte[] answers) {
        return answer.wrap(new UnsafeBuffer(answers), 0, answers.length)
                && answer.claim().role() == claim.role()
                && answer.claim().sender() == claim.sender();
    }

    private void noteRefusal(final ClientClaim claim) {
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
                isStarted.getAsBoolean());
        if (sessionProxy.authenticate(principal.encode())) {
            settings.refusals().note(handshake.claim, NO_ADDRESS, null);
            handshakes.remove(sessionProxy.sessionId());
        }
    }

    private void reject(final SessionProxy sessionProxy) {
        handshakes.remove(sessionProxy.sessionId());
        sessionProxy.reject();
    }

    /** Answers may follow one another, each by another secret of the client; one that is right is enough. */
    private boolean isProof(final long sessionId, final Handshake handshake, final byte[] answers) {
        final UnsafeBuffer buffer = new UnsafeBuffer(answers);
        int offset = 0;
        for (int i = 0; i < MOST_ANSWERS && answer.wrap(buffer, offset, answers.length - offset); i++) {
            if (answer.sessionId() == sessionId
                    && admission.onCredentialsProof(handshake.claim, handshake.nonce, answer)) {
                return true;
            }
            offset += answer.length();
        }
        return false;
    }
}
