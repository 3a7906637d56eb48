package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ChallengeResponseEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import io.stowage.codecs.wire.SessionProof;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests the order of the admission checks. A client starts with several faults, and each successive assertion corrects
 * one.
 */
class AdmissionTest {
    private static final int VERSION = Protocol.VERSION;
    private static final int OTHER_VERSION = Protocol.VERSION + (1 << 16);
    private static final long OURS = 2;
    private static final long THEIRS = 3;
    private static final int SENDER = 7;
    private static final byte[] RIGHT = filled(Secrets.GENERATED_LENGTH, 1);
    private static final byte[] WRONG = filled(Secrets.GENERATED_LENGTH, 2);
    private static final byte[] NONCE = filled(SessionProof.NONCE_LENGTH, 3);
    private static final FixedSessionCount EMPTY = new FixedSessionCount(0);
    private static final FixedSessionCount FULL = new FixedSessionCount(1_000_000);
    private static final String NO_DETAIL = ", no words";

    private final Admission withSecrets = admission(new Secrets(Map.of(Role.CHUNK, RIGHT)));
    private final Admission withoutSecrets = admission(Secrets.NONE);

    private record FixedSessionCount(int openCount) implements Admission.OpenSessions {
        @Override
        public int openCount(final Role role) {
            return openCount;
        }
    }

    private record Authenticated(Role role, int sender) implements SessionIdentity {}

    @Test
    void shouldCheckVersionClusterRoleOriginAndSessionLimitInOrder() {
        assertThat(request(claim(OTHER_VERSION, THEIRS, Role.NULL_VAL), false, FULL))
                .isEqualTo("MALFORMED PROTOCOL_VERSION");
        assertThat(request(claim(VERSION, THEIRS, Role.NULL_VAL), false, FULL)).isEqualTo("WRONG_CLUSTER NONE");
        assertThat(request(claim(VERSION, OURS, Role.NULL_VAL), false, FULL)).isEqualTo("MALFORMED UNKNOWN_ROLE");
        assertThat(request(claim(VERSION, OURS, Role.CHUNK), false, FULL))
                .isEqualTo("NOT_AUTHORISED CREDENTIALS_NEEDED");
        assertThat(request(claim(VERSION, OURS, Role.CHUNK), true, FULL)).isEqualTo("BUSY TOO_MANY_SESSIONS");
        assertThat(request(claim(VERSION, OURS, Role.CHUNK), true, EMPTY)).isEqualTo("in");
    }

    @Test
    void shouldRecheckSessionLimitAfterProof() {
        assertThat(proof(WRONG, FULL)).isEqualTo("NOT_AUTHORISED CREDENTIALS_WRONG");
        assertThat(proof(RIGHT, FULL)).isEqualTo("BUSY TOO_MANY_SESSIONS");
        assertThat(proof(RIGHT, EMPTY)).isEqualTo("in");
    }

    @Test
    void shouldDecideLoggedRequestIndependentlyOfLocalSecrets() {
        for (final Admission member : new Admission[] {withSecrets, withoutSecrets}) {
            assertThat(logged(member, claim(OTHER_VERSION, THEIRS, Role.NULL_VAL)))
                    .isEqualTo("MALFORMED PROTOCOL_VERSION");
            assertThat(logged(member, claim(VERSION, THEIRS, Role.NULL_VAL))).isEqualTo("WRONG_CLUSTER NONE");
            assertThat(logged(member, claim(VERSION, OURS, Role.NULL_VAL))).isEqualTo("MALFORMED UNKNOWN_ROLE");
            assertThat(logged(member, claim(VERSION, OURS, Role.OPERATOR))).isEqualTo("NOT_AUTHORISED SENDER_MISMATCH");
            assertThat(logged(member, claim(VERSION, OURS, Role.CHUNK))).isEqualTo("in");
        }
    }

    @Test
    void shouldRequireSecretOrCertificateFromRemoteTlsClients() {
        final ClientClaim chunk = claim(VERSION, OURS, Role.CHUNK);
        assertThat(outcome(withoutSecrets.onTlsRequest(chunk, false))).isEqualTo("NOT_AUTHORISED CREDENTIALS_NEEDED");
        assertThat(outcome(withoutSecrets.onTlsRequest(chunk, true))).isEqualTo("in");
        assertThat(outcome(withoutSecrets.onTlsProof(chunk, false, NONCE, proofFrame(OURS, Role.CHUNK, WRONG))))
                .isEqualTo("NOT_AUTHORISED CREDENTIALS_WRONG");
        assertThat(outcome(withoutSecrets.onTlsProof(chunk, true, NONCE, proofFrame(OURS, Role.CHUNK, WRONG))))
                .isEqualTo("in");
        assertThat(outcome(withSecrets.onTlsProof(chunk, true, NONCE, proofFrame(OURS, Role.CHUNK, WRONG))))
                .isEqualTo("NOT_AUTHORISED CREDENTIALS_WRONG");
        assertThat(outcome(withSecrets.onTlsProof(chunk, false, NONCE, proofFrame(OURS, Role.CHUNK, RIGHT))))
                .isEqualTo("in");
    }

    @Test
    void shouldRevealNoDetailToUnauthenticatedDatagramClient() {
        assertThat(outcome(withSecrets.onDatagramRequest(claim(OTHER_VERSION, THEIRS, Role.CHUNK), false)))
                .isEqualTo("MALFORMED PROTOCOL_VERSION" + NO_DETAIL);
        assertThat(outcome(withSecrets.onDatagramRequest(claim(VERSION, THEIRS, Role.CHUNK), true)))
                .isEqualTo("in");

        assertThat(datagram(withoutSecrets, proofFrame(THEIRS, Role.OPERATOR, WRONG), false, 1))
                .isEqualTo("NOT_AUTHORISED NONE" + NO_DETAIL);
        assertThat(datagram(withoutSecrets, proofFrame(THEIRS, Role.CHUNK, WRONG), false, 1))
                .isEqualTo("NOT_AUTHORISED CREDENTIALS_NEEDED" + NO_DETAIL);
        assertThat(datagram(withSecrets, proofFrame(THEIRS, Role.CHUNK, WRONG), false, 1))
                .isEqualTo("NOT_AUTHORISED CREDENTIALS_WRONG" + NO_DETAIL);
        assertThat(datagram(withSecrets, proofFrame(THEIRS, Role.CHUNK, RIGHT), false, 1))
                .isEqualTo("WRONG_CLUSTER NONE");
        assertThat(datagram(withSecrets, proofFrame(OURS, Role.CHUNK, RIGHT), false, 1))
                .isEqualTo("NOT_LEADER NONE" + NO_DETAIL);
        assertThat(datagram(withSecrets, proofFrame(OURS, Role.CHUNK, RIGHT), true, 1))
                .isEqualTo("BUSY TOO_MANY_SESSIONS");
        assertThat(datagram(withSecrets, proofFrame(OURS, Role.CHUNK, RIGHT), true, 0))
                .isEqualTo("in");
    }

    @Test
    void shouldRequireProofFromLocalClientsOnlyWithSecrets() {
        final ProofFrame proofFrame = proofFrame(OURS, Role.CHUNK, WRONG);
        assertThat(outcome(withoutSecrets.onDatagramProof(true, NONCE, proofFrame, true, 0, 1)))
                .isEqualTo("in");
        assertThat(outcome(withSecrets.onDatagramProof(true, NONCE, proofFrame, true, 0, 1)))
                .isEqualTo("NOT_AUTHORISED CREDENTIALS_WRONG" + NO_DETAIL);

        final ClientClaim operator = claim(VERSION, OURS, Role.OPERATOR);
        assertThat(outcome(withoutSecrets.onProof(operator, true, NONCE, proofFrame, EMPTY)))
                .isEqualTo("in");
        assertThat(withoutSecrets.onCredentials(operator, true)).isEqualTo(Admission.Step.ACCEPT);
        assertThat(withSecrets.onCredentials(operator, true)).isEqualTo(Admission.Step.REJECT);
    }

    @Test
    void shouldAcceptOnlyLocalClientsWithoutTlsIfSoConfigured() {
        final Admission admission = new Admission(
                new UUID(1, OURS),
                new SessionContext(new HostConfig().set(Key.SESSION_REMOTE_WITHOUT_TLS, false))
                        .secrets(new Secrets(Map.of(Role.CHUNK, RIGHT))));
        final ProofFrame proof = proofFrame(OURS, Role.CHUNK, RIGHT);

        assertThat(Arrays.asList(
                        admission.onProof(proof.claim(), false, NONCE, proof, EMPTY),
                        admission.onDatagramProof(false, NONCE, proof, true, 0, 1)))
                .allMatch(refusal -> refusal != null && refusal.detail().contains("must use TLS"));
        assertThat(Arrays.asList(
                        admission.onProof(proof.claim(), true, NONCE, proof, EMPTY),
                        admission.onDatagramProof(true, NONCE, proof, true, 0, 1),
                        admission.onTlsProof(proof.claim(), false, NONCE, proof),
                        withSecrets.onProof(proof.claim(), false, NONCE, proof, EMPTY)))
                .containsOnlyNulls();
    }

    private String request(final ClientClaim claim, final boolean isLocal, final FixedSessionCount open) {
        return outcome(withoutSecrets.onRequest(claim, isLocal, open));
    }

    private String proof(final byte[] secret, final FixedSessionCount open) {
        final ProofFrame proofFrame = proofFrame(OURS, Role.CHUNK, secret);
        return outcome(withSecrets.onProof(proofFrame.claim(), true, NONCE, proofFrame, open));
    }

    private static String logged(final Admission member, final ClientClaim claim) {
        return outcome(member.onLoggedRequest(claim, new Authenticated(Role.CHUNK, SENDER), FeatureLevel.NEWEST));
    }

    /** Returns the outcome of a datagram proof from a remote machine, with a session limit of 1. */
    private static String datagram(
            final Admission admission, final ProofFrame proofFrame, final boolean isLeading, final int openCount) {
        return outcome(admission.onDatagramProof(false, NONCE, proofFrame, isLeading, openCount, 1));
    }

    private static String outcome(final @Nullable Refusal refusal) {
        return refusal == null
                ? "in"
                : refusal.result() + " " + refusal.reason() + (refusal.detail().isEmpty() ? NO_DETAIL : "");
    }

    private static Admission admission(final Secrets secrets) {
        return new Admission(new UUID(1, OURS), new SessionContext().secrets(secrets));
    }

    private static ClientClaim claim(final int version, final long clusterLow, final Role role) {
        return new ClientClaim(version, 1, clusterLow, role, SENDER, 1);
    }

    private static ProofFrame proofFrame(final long clusterLow, final Role role, final byte[] secret) {
        final UnsafeBuffer frame =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + ChallengeResponseEncoder.BLOCK_LENGTH]);
        final ChallengeResponseEncoder response =
                new ChallengeResponseEncoder().wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder());
        response.header().clusterHigh(1).clusterLow(clusterLow).role(role).sender(SENDER);
        response.sessionId(5)
                .putProof(SessionProof.compute(secret, NONCE, 5, role.value(), SENDER), 0, SessionProof.LENGTH);
        final ProofFrame proofFrame = new ProofFrame();
        assertThat(proofFrame.wrap(frame, 0, frame.capacity() - 1))
                .as("cut off")
                .isFalse();
        assertThat(proofFrame.wrap(frame, 0, frame.capacity())).isTrue();
        return proofFrame;
    }

    private static byte[] filled(final int length, final int value) {
        final byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }
}
