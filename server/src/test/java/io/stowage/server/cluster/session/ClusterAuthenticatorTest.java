package io.stowage.server.cluster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.security.SessionProxy;
import io.stowage.codecs.ChallengeDecoder;
import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import io.stowage.codecs.wire.SessionProof;
import io.stowage.server.FrameBuilder;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.session.ClientOrigin;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.server.session.SessionContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterAuthenticatorTest {
    private static final UUID CLUSTER = new UUID(1, 2);
    private static final long RULES = 3;
    private static final long SESSION = 7;
    private static final int EM = 5;
    private static final long NOW_MS = 1_000;
    private static final long MUCH_LATER_MS = NOW_MS + 3_600_000;

    private final Secrets secrets = Secrets.generate(new SecureRandom());
    private final Secrets memberSecrets =
            Secrets.generate(new SecureRandom()).withMembers(new SecureRandom(), List.of(0, 1));
    private final FrameBuilder frames = new FrameBuilder().as(CLUSTER, Role.EXTENT_MANAGER, EM);
    private final Proxy proxy = new Proxy();

    @Test
    void shouldAuthenticateValidProof() {
        final ClusterAuthenticator authenticator = authenticator(secrets, false);

        connect(authenticator);
        respondToChallenge(authenticator, SESSION, secretOf(Role.EXTENT_MANAGER));

        final Principal principal = Objects.requireNonNull(proxy.principal());
        assertThat(principal.role()).isEqualTo(Role.EXTENT_MANAGER);
        assertThat(principal.sender()).isEqualTo(EM);
        assertThat(principal.rulesHash()).isEqualTo(RULES);
        assertThat(new UUID(principal.clusterHigh(), principal.clusterLow())).isEqualTo(CLUSTER);
    }

    @Test
    void shouldRejectTheSecretOfAnotherRole() {
        final ClusterAuthenticator authenticator = authenticator(secrets, false);

        connect(authenticator);
        respondToChallenge(authenticator, SESSION, secretOf(Role.OPERATOR));

        assertThat(proxy.isRejected).isTrue();
        assertThat(proxy.principal()).isNull();
    }

    @Test
    void shouldRejectARoleSecretIfRemoteClientsNeedTls() {
        final SessionContext settings =
                new SessionContext(new HostConfig().set(Key.SESSION_REMOTE_WITHOUT_TLS, false)).secrets(secrets);
        final ClusterAuthenticator authenticator =
                new ClusterAuthenticator(CLUSTER, RULES, settings, false, () -> true);

        connect(authenticator);
        respondToChallenge(authenticator, SESSION, secretOf(Role.EXTENT_MANAGER));

        assertThat(proxy.principal()).isNull();
        assertThat(settings.refusals().drainLogLines())
                .singleElement()
                .asString()
                .contains("must use TLS");

        // The TLS listener opens its clients' sessions through the same port.
        connect(authenticator);
        respondToChallenge(authenticator, SESSION, settings.access().relaySecret());

        assertThat(proxy.principal()).isNotNull();
    }

    @Test
    void shouldRejectAProofForAnotherSession() {
        final ClusterAuthenticator authenticator = authenticator(secrets, false);

        connect(authenticator);
        respondToChallenge(authenticator, SESSION + 1, secretOf(Role.EXTENT_MANAGER));

        assertThat(proxy.isRejected).isTrue();
    }

    /** During secret rotation, this member and the connecting one may have only one secret in common. */
    @Test
    void shouldAcceptAMemberByAnyOfItsSecrets(@TempDir final Path directory) throws IOException {
        final Secrets next = Secrets.generate(new SecureRandom()).withMembers(new SecureRandom(), List.of(1));
        SecretsFile.write(directory.resolve("secrets"), next);
        SecretsFile.write(directory.resolve("old"), memberSecrets);
        Files.writeString(
                directory.resolve("secrets"), Files.readString(directory.resolve("old")), StandardOpenOption.APPEND);
        final SessionContext connecting = new SessionContext().secretsFile(directory.resolve("secrets"));
        for (final Secrets known : List.of(next, memberSecrets)) {
            final ClusterAuthenticator authenticator = authenticator(known, false);
            final MemberCredentials credentials = new MemberCredentials(CLUSTER, 1, connecting);
            authenticator.onConnectRequest(SESSION, credentials.encodedCredentials(), NOW_MS);
            authenticator.onConnectedSession(proxy, NOW_MS);
            authenticator.onChallengeResponse(
                    SESSION, credentials.onChallenge(Objects.requireNonNull(proxy.challenge)), NOW_MS);
            authenticator.onChallengedSession(proxy, NOW_MS);

            assertThat(Objects.requireNonNull(proxy.principal()).sender()).isEqualTo(Secrets.senderOf(1));
        }
    }

    @Test
    void shouldRejectAMemberThatClaimsToBeAnotherOne() {
        final ClusterAuthenticator authenticator = authenticator(memberSecrets, false);
        final MemberCredentials credentials = new MemberCredentials(
                CLUSTER,
                0,
                new SessionContext()
                        .secrets(Secrets.generate(new SecureRandom()).withMembers(new SecureRandom(), List.of(0))));

        authenticator.onConnectRequest(SESSION, credentials.encodedCredentials(), NOW_MS);
        authenticator.onConnectedSession(proxy, NOW_MS);
        authenticator.onChallengeResponse(
                SESSION, credentials.onChallenge(Objects.requireNonNull(proxy.challenge)), NOW_MS);
        authenticator.onChallengedSession(proxy, NOW_MS);

        assertThat(proxy.isRejected).isTrue();
    }

    @Test
    void shouldRejectARoleWithoutASecret() {
        final Secrets operatorSecrets = new Secrets(Map.of(Role.OPERATOR, secretOf(Role.OPERATOR)));

        connect(authenticator(operatorSecrets, true));

        assertThat(proxy.isRejected).isTrue();
    }

    @Test
    void shouldAcceptAnyClientOnLoopbackWithoutSecrets() {
        connect(authenticator(Secrets.NONE, true));

        assertThat(Objects.requireNonNull(proxy.principal()).sender()).isEqualTo(EM);
        assertThat(proxy.challenge).isNull();
    }

    @Test
    void shouldRejectAllClientsOffLoopbackWithoutSecrets() {
        connect(authenticator(Secrets.NONE, false));

        assertThat(proxy.isRejected).isTrue();
    }

    @Test
    void shouldRejectTruncatedCredentials() {
        final byte[] connect = frames.connect(Protocol.VERSION, 0, "").byteArray();
        final ClusterAuthenticator authenticator = authenticator(secrets, true);
        for (int length = 0; length < connect.length; length++) {
            final byte[] cut = new byte[length];
            System.arraycopy(connect, 0, cut, 0, length);
            proxy.isRejected = false;

            authenticator.onConnectRequest(SESSION, cut, NOW_MS);
            authenticator.onConnectedSession(proxy, NOW_MS);

            assertThat(proxy.isRejected).as("%d bytes", length).isTrue();
        }
    }

    @Test
    void shouldRejectTruncatedChallengeResponse() {
        final byte[] response =
                frames.challengeResponse(SESSION, new byte[SessionProof.LENGTH]).byteArray();
        final ClusterAuthenticator authenticator = authenticator(secrets, true);
        for (int length = 0; length < response.length; length++) {
            final byte[] cut = new byte[length];
            System.arraycopy(response, 0, cut, 0, length);
            proxy.isRejected = false;
            connect(authenticator);

            authenticator.onChallengeResponse(SESSION, cut, NOW_MS);
            authenticator.onChallengedSession(proxy, NOW_MS);

            assertThat(proxy.isRejected).as("%d bytes", length).isTrue();
        }
    }

    @Test
    void shouldTimeOutUnansweredChallenge() {
        final ClusterAuthenticator authenticator = authenticator(secrets, false);
        connect(authenticator);

        authenticator.onChallengedSession(proxy, NOW_MS);
        assertThat(proxy.isRejected).isFalse();

        authenticator.onChallengedSession(proxy, MUCH_LATER_MS);
        assertThat(proxy.isRejected).isTrue();
    }

    @Test
    void shouldRejectExcessHandshakesUntilOldOnesExpire() {
        final ClusterAuthenticator authenticator = authenticator(secrets, false);
        final byte[] connect = frames.connect(Protocol.VERSION, 0, "").byteArray();
        for (int i = 1; i <= authenticator.maxHandshakes(); i++) {
            authenticator.onConnectRequest(SESSION + i, connect, NOW_MS);
        }

        connect(authenticator);
        assertThat(proxy.isRejected).isTrue();

        proxy.isRejected = false;
        authenticator.onConnectRequest(SESSION, connect, MUCH_LATER_MS);
        authenticator.onConnectedSession(proxy, MUCH_LATER_MS);
        assertThat(proxy.isRejected).isFalse();
        assertThat(proxy.challenge).isNotNull();
    }

    @Test
    void shouldAllowOnlyOperatorsToRequestSnapshots() {
        final ClusterAuthorisation authorisation = new ClusterAuthorisation();

        assertThat(authorisation.isAuthorised(0, 0, null, principalOf(Role.OPERATOR)))
                .isTrue();
        assertThat(authorisation.isAuthorised(0, 0, null, principalOf(Role.EXTENT_MANAGER)))
                .isFalse();
        assertThat(authorisation.isAuthorised(0, 0, null, new byte[0])).isFalse();
    }

    private void connect(final ClusterAuthenticator authenticator) {
        authenticator.onConnectRequest(
                SESSION, frames.connect(Protocol.VERSION, 0, "").byteArray(), NOW_MS);
        authenticator.onConnectedSession(proxy, NOW_MS);
    }

    private void respondToChallenge(
            final ClusterAuthenticator authenticator, final long sessionId, final byte[] secret) {
        final ChallengeDecoder challenge = new ChallengeDecoder()
                .wrapAndApplyHeader(
                        new UnsafeBuffer(Objects.requireNonNull(proxy.challenge)), 0, new MessageHeaderDecoder());
        assertThat(challenge.sessionId()).isEqualTo(SESSION);
        final byte[] nonce = new byte[SessionProof.NONCE_LENGTH];
        challenge.getNonce(nonce, 0, nonce.length);
        final byte[] proof = SessionProof.compute(secret, nonce, sessionId, Role.EXTENT_MANAGER.value(), EM);
        authenticator.onChallengeResponse(
                SESSION, frames.challengeResponse(sessionId, proof).byteArray(), NOW_MS);
        authenticator.onChallengedSession(proxy, NOW_MS);
    }

    private byte[] secretOf(final Role role) {
        return Objects.requireNonNull(secrets.of(role));
    }

    private static byte[] principalOf(final Role role) {
        return new Principal(1, 2, 3, 4, role, 5, true, CredentialKind.ROLE_SECRET, 6, ClientOrigin.UNKNOWN, null)
                .encode();
    }

    private static ClusterAuthenticator authenticator(final Secrets secrets, final boolean isLocal) {
        return new ClusterAuthenticator(CLUSTER, RULES, new SessionContext().secrets(secrets), isLocal, () -> true);
    }

    /** Records the challenge, principal or rejection that the authenticator passes to Aeron Cluster. */
    private static final class Proxy implements SessionProxy {
        private byte @Nullable [] challenge;
        private byte @Nullable [] principal;
        private boolean isRejected;

        private @Nullable Principal principal() {
            return principal == null ? null : Principal.decode(principal);
        }

        @Override
        public long sessionId() {
            return SESSION;
        }

        @Override
        public boolean challenge(final byte[] encodedChallenge) {
            challenge = encodedChallenge;
            return true;
        }

        @Override
        public boolean authenticate(final byte[] encodedPrincipal) {
            principal = encodedPrincipal;
            return true;
        }

        @Override
        public void reject() {
            isRejected = true;
        }
    }
}
