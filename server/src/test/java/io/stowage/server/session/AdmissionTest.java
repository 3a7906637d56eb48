package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ChallengeResponseEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import io.stowage.codecs.wire.SessionProof;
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
    private static final Open EMPTY = new Open(0);
    private static final Open FULL = new Open(1_000_000);
    private static final String NO_WORDS = ", no words";

    private final Admission withSecrets = admission(new Secrets(Map.of(Role.CHUNK, RIGHT)));
    private final Admission withoutSecrets = admission(Secrets.NONE);

    private record Open(int openCount) implements Admission.OpenSessions {
        @Override
        public int openCount(final Role role) {
            return openCount;
        }
    }

    private record Proved(Role role, int sender) implements Speaker {}

    @Test
    void shouldCheckVersionClusterRolePlaceAndRoomOfARequest() {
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
    void shouldCheckTheProofAndThenTheRoomAgain() {
        assertThat(proof(WRONG, FULL)).isEqualTo("NOT_AUTHORISED CREDENTIALS_WRONG");
        assertThat(proof(RIGHT, FULL)).isEqualTo("BUSY TOO_MANY_SESSIONS");
        assertThat(proof(RIGHT, EMPTY)).isEqualTo("in");
    }

    @Test
    void shouldDecideALoggedRequestAlikeWhateverAMemberIsConfiguredWith() {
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
    void shouldAskOtherMachinesOverTlsForASecretOrACertificate() {
        final ClientClaim chunk = claim(VERSION, OURS, Role.CHUNK);
        assertThat(told(withoutSecrets.onTlsRequest(chunk, false))).isEqualTo("NOT_AUTHORISED CREDENTIALS_NEEDED");
        assertThat(told(withoutSecrets.onTlsRequest(chunk, true))).isEqualTo("in");
        assertThat(told(withoutSecrets.onTlsProof(chunk, false, NONCE, answer(OURS, Role.CHUNK, WRONG))))
                .isEqualTo("NOT_AUTHORISED CREDENTIALS_WRONG");
        assertThat(told(withoutSecrets.onTlsProof(chunk, true, NONCE, answer(OURS, Role.CHUNK, WRONG))))
                .isEqualTo("in");
        assertThat(told(withSecrets.onTlsProof(chunk, true, NONCE, answer(OURS, Role.CHUNK, WRONG))))
                .isEqualTo("NOT_AUTHORISED CREDENTIALS_WRONG");
        assertThat(told(withSecrets.onTlsProof(chunk, false, NONCE, answer(OURS, Role.CHUNK, RIGHT))))
                .isEqualTo("in");
    }

    @Test
    void shouldTellADatagramNothingBeforeItsProof() {
        assertThat(told(withSecrets.onDatagramRequest(claim(OTHER_VERSION, THEIRS, Role.CHUNK), false)))
                .isEqualTo("MALFORMED PROTOCOL_VERSION" + NO_WORDS);
        assertThat(told(withSecrets.onDatagramRequest(claim(VERSION, THEIRS, Role.CHUNK), true)))
                .isEqualTo("in");

        assertThat(datagram(withoutSecrets, answer(THEIRS, Role.OPERATOR, WRONG), false, 1))
                .isEqualTo("NOT_AUTHORISED NONE" + NO_WORDS);
        assertThat(datagram(withoutSecrets, answer(THEIRS, Role.CHUNK, WRONG), false, 1))
                .isEqualTo("NOT_AUTHORISED CREDENTIALS_NEEDED" + NO_WORDS);
        assertThat(datagram(withSecrets, answer(THEIRS, Role.CHUNK, WRONG), false, 1))
                .isEqualTo("NOT_AUTHORISED CREDENTIALS_WRONG" + NO_WORDS);
        assertThat(datagram(withSecrets, answer(THEIRS, Role.CHUNK, RIGHT), false, 1))
                .isEqualTo("WRONG_CLUSTER NONE");
        assertThat(datagram(withSecrets, answer(OURS, Role.CHUNK, RIGHT), false, 1))
                .isEqualTo("NOT_LEADER NONE" + NO_WORDS);
        assertThat(datagram(withSecrets, answer(OURS, Role.CHUNK, RIGHT), true, 1))
                .isEqualTo("BUSY TOO_MANY_SESSIONS");
        assertThat(datagram(withSecrets, answer(OURS, Role.CHUNK, RIGHT), true, 0))
                .isEqualTo("in");
    }

    @Test
    void shouldAskThisMachineForAProofOnlyWhereThereAreSecrets() {
        final ProofFrame answer = answer(OURS, Role.CHUNK, WRONG);
        assertThat(told(withoutSecrets.onDatagramProof(true, NONCE, answer, true, 0, 1)))
                .isEqualTo("in");
        assertThat(told(withSecrets.onDatagramProof(true, NONCE, answer, true, 0, 1)))
                .isEqualTo("NOT_AUTHORISED CREDENTIALS_WRONG" + NO_WORDS);

        final ClientClaim operator = claim(VERSION, OURS, Role.OPERATOR);
        assertThat(told(withoutSecrets.onProof(operator, true, NONCE, answer, EMPTY)))
                .isEqualTo("in");
        assertThat(withoutSecrets.onCredentials(operator, true)).isEqualTo(Admission.Step.ACCEPT);
        assertThat(withSecrets.onCredentials(operator, true)).isEqualTo(Admission.Step.REJECT);
    }

    private String request(final ClientClaim claim, final boolean isLocal, final Open open) {
        return told(withoutSecrets.onRequest(claim, isLocal, open));
    }

    private String proof(final byte[] secret, final Open open) {
        final ProofFrame answer = answer(OURS, Role.CHUNK, secret);
        return told(withSecrets.onProof(answer.claim(), true, NONCE, answer, open));
    }

    private static String logged(final Admission member, final ClientClaim claim) {
        return told(member.onLoggedRequest(claim, new Proved(Role.CHUNK, SENDER)));
    }

    /** Returns the outcome of a datagram proof from a remote machine, with a session limit of 1. */
    private static String datagram(
            final Admission door, final ProofFrame answer, final boolean isLeading, final int openCount) {
        return told(door.onDatagramProof(false, NONCE, answer, isLeading, openCount, 1));
    }

    private static String told(final @Nullable Refusal refusal) {
        return refusal == null
                ? "in"
                : refusal.result() + " " + refusal.reason() + (refusal.detail().isEmpty() ? NO_WORDS : "");
    }

    private static Admission admission(final Secrets secrets) {
        return new Admission(new UUID(1, OURS), new SessionContext().secrets(secrets));
    }

    private static ClientClaim claim(final int version, final long clusterLow, final Role role) {
        return new ClientClaim(version, 1, clusterLow, role, SENDER, 1);
    }

    private static ProofFrame answer(final long clusterLow, final Role role, final byte[] secret) {
        final UnsafeBuffer frame =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + ChallengeResponseEncoder.BLOCK_LENGTH]);
        final ChallengeResponseEncoder response =
                new ChallengeResponseEncoder().wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder());
        response.header().clusterHigh(1).clusterLow(clusterLow).role(role).sender(SENDER);
        response.sessionId(5)
                .putProof(SessionProof.compute(secret, NONCE, 5, role.value(), SENDER), 0, SessionProof.LENGTH);
        final ProofFrame answer = new ProofFrame();
        assertThat(answer.wrap(frame, 0, frame.capacity() - 1)).as("cut off").isFalse();
        assertThat(answer.wrap(frame, 0, frame.capacity())).isTrue();
        return answer;
    }

    private static byte[] filled(final int length, final int value) {
        final byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }
}
