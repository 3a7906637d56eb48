package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChallengeDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.codecs.wire.Protocol;
import io.stowage.codecs.wire.Templates;
import io.stowage.server.admin.ServerCounter;
import io.stowage.server.session.Secrets;
import io.stowage.server.standalone.StandaloneServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class HandshakeTest {
    private static final UUID ANY_CLUSTER = new UUID(0, 0);
    private static final byte[] NO_SECRET = new byte[0];
    private static final byte[] EM_SECRET = "the secret of extent managers".getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path directory;

    @Test
    void shouldOpenASessionOverIpc() {
        try (StandaloneServer server = TestServers.launch(directory);
                RawClient client = RawClient.ipc(server)) {
            final SessionEventDecoder event = client.handshake(server.clusterId(), Role.OPERATOR, 0, NO_SECRET);

            assertThat(event.result()).isEqualTo(ResultCode.OK);
            assertThat(event.closed()).isEqualTo(BooleanType.FALSE);
            assertThat(event.sessionId()).isEqualTo(client.sessionId).isPositive();
            assertThat(event.position()).isPositive();
            assertThat((int) event.protocolVersion()).isEqualTo(Protocol.VERSION);
            assertThat(event.leaderMember()).isEqualTo(-1);
            client.awaitUntil(() -> client.counter(ServerCounter.SESSIONS_OPEN) == 1, "the session is not counted");
        }
    }

    @Test
    void shouldOpenASessionOverUdp() {
        try (StandaloneServer server = TestServers.launch(directory);
                RawClient client = RawClient.udp(server).open(server.clusterId())) {
            client.send(client.frames.statusQuery());
            client.await(StatusReplyDecoder.TEMPLATE_ID);
        }
    }

    @Test
    void shouldSendClusterIdToClientThatOmitsIt() {
        final UUID cluster = new UUID(11, 22);
        try (StandaloneServer server =
                        StandaloneServer.launch(TestServers.context(directory).clusterId(cluster));
                RawClient client = RawClient.ipc(server)) {
            final SessionEventDecoder event = client.handshake(ANY_CLUSTER, Role.OPERATOR, 0, NO_SECRET);

            assertThat(event.result()).isEqualTo(ResultCode.OK);
            assertThat(new UUID(event.clusterHigh(), event.clusterLow())).isEqualTo(cluster);
        }
    }

    @Test
    void shouldRefuseAnotherCluster() {
        final UUID cluster = new UUID(11, 22);
        final UUID other = new UUID(33, 44);
        try (StandaloneServer server =
                        StandaloneServer.launch(TestServers.context(directory).clusterId(cluster));
                RawClient client = RawClient.ipc(server)) {
            assertRefused(
                    client.handshake(other, Role.OPERATOR, 0, NO_SECRET),
                    ResultCode.WRONG_CLUSTER,
                    Reason.NONE,
                    "this server belongs to cluster " + cluster + ", not " + other
                            + "; check the address and the configured cluster");
            client.awaitUntil(() -> client.counter(ServerCounter.SESSIONS_REFUSED) == 1, "the refusal is not counted");
        }
    }

    @Test
    void shouldRefuseAnotherMajorProtocolVersion() {
        try (StandaloneServer server = TestServers.launch(directory);
                RawClient client = RawClient.ipc(server)) {
            client.frames.as(server.clusterId(), Role.OPERATOR, 0);
            client.sendConnect((7 << 16) | (8 << 8) | 9);

            assertRefused(
                    RawClient.event(client.await()),
                    ResultCode.MALFORMED,
                    Reason.PROTOCOL_VERSION,
                    "the server uses protocol 0.1.0, the client 7.8.9; use a client of the same major version");
        }
    }

    @Test
    void shouldRefuseARoleThatDoesNotExist() {
        try (StandaloneServer server = TestServers.launch(directory);
                RawClient client = RawClient.ipc(server)) {
            assertRefused(
                    client.handshake(server.clusterId(), Role.NULL_VAL, 0, NO_SECRET),
                    ResultCode.MALFORMED,
                    Reason.UNKNOWN_ROLE,
                    "there is no such role; use a role that the schema defines");
        }
    }

    @Test
    void shouldRefuseAnExtentManagerWithoutAnId() {
        try (StandaloneServer server = TestServers.launch(directory);
                RawClient client = RawClient.ipc(server)) {
            assertRefused(
                    client.handshake(server.clusterId(), Role.EXTENT_MANAGER, 0, NO_SECRET),
                    ResultCode.MALFORMED,
                    Reason.BAD_VALUE,
                    "an extent manager must connect with a non-zero id");
        }
    }

    @Test
    void shouldRefuseMoreSessionsThanItsLimit() {
        final StandaloneServer.Context ctx = TestServers.context(directory);
        ctx.sessions().maxSessions(1);
        try (StandaloneServer server = StandaloneServer.launch(ctx);
                RawClient first = RawClient.ipc(server).open(server.clusterId(), Role.EXTENT_MANAGER, 7, NO_SECRET);
                RawClient second = RawClient.ipc(server)) {
            assertThat(first.sessionId).isPositive();
            assertRefused(
                    second.handshake(server.clusterId(), Role.EXTENT_MANAGER, 8, NO_SECRET),
                    ResultCode.BUSY,
                    Reason.TOO_MANY_SESSIONS,
                    "the server has reached its limit of 1 sessions; close some or raise the limit");
        }
    }

    @Test
    void shouldAdmitOperatorWhenExtentManagersHoldAllSessions() {
        final StandaloneServer.Context ctx = TestServers.context(directory);
        ctx.sessions().maxSessions(1);
        try (StandaloneServer server = StandaloneServer.launch(ctx);
                RawClient manager = RawClient.ipc(server).open(server.clusterId(), Role.EXTENT_MANAGER, 7, NO_SECRET);
                RawClient operator = RawClient.ipc(server).open(server.clusterId())) {
            assertThat(operator.sessionId).isGreaterThan(manager.sessionId);
        }
    }

    /** Requests more sessions than the server lets the media driver open concurrently. */
    @Test
    void shouldChallengeManyConcurrentConnectRequests() {
        final int count = 48;
        final List<RawClient> clients = new ArrayList<>();
        try (StandaloneServer server = TestServers.launch(directory)) {
            try {
                for (int i = 0; i < count; i++) {
                    final RawClient client = RawClient.ipc(server);
                    clients.add(client);
                    client.frames.as(server.clusterId(), Role.OPERATOR, 0);
                    client.sendConnect(Protocol.VERSION);
                }
                for (final RawClient client : clients) {
                    client.await(ChallengeDecoder.TEMPLATE_ID);
                }
            } finally {
                CloseHelper.closeAll(clients);
            }
        }
    }

    @Test
    void shouldOpenASessionWithTheRightSecret() {
        try (StandaloneServer server = withSecrets();
                RawClient client = RawClient.udp(server)) {
            assertThat(client.handshake(server.clusterId(), Role.EXTENT_MANAGER, 7, EM_SECRET)
                            .result())
                    .isEqualTo(ResultCode.OK);
        }
    }

    @Test
    void shouldRefuseAWrongSecret() {
        try (StandaloneServer server = withSecrets();
                RawClient client = RawClient.ipc(server)) {
            assertRefused(
                    client.handshake(server.clusterId(), Role.EXTENT_MANAGER, 7, new byte[] {1, 2, 3}),
                    ResultCode.NOT_AUTHORISED,
                    Reason.CREDENTIALS_WRONG,
                    "the proof does not match the secret of EXTENT_MANAGER; give this client the secret that the server has for"
                            + " it");
        }
    }

    @Test
    void shouldRefuseAClientWithoutASecretWhereOneIsNeeded() {
        try (StandaloneServer server = withSecrets();
                RawClient client = RawClient.ipc(server)) {
            assertThat(client.handshake(server.clusterId(), Role.EXTENT_MANAGER, 7, NO_SECRET)
                            .reason())
                    .isEqualTo(Reason.CREDENTIALS_WRONG);
        }
    }

    @Test
    void shouldRefuseARoleWithoutASecretWhereOthersHaveOne() {
        try (StandaloneServer server = withSecrets();
                RawClient client = RawClient.ipc(server)) {
            assertThat(client.handshake(server.clusterId(), Role.OPERATOR, 0, EM_SECRET)
                            .reason())
                    .isEqualTo(Reason.CREDENTIALS_WRONG);
        }
    }

    @Test
    void shouldListenOnLoopbackOnlyWithoutSecrets() {
        final StandaloneServer.Context ctx = TestServers.context(directory).endpoint("0.0.0.0:0");
        try (StandaloneServer server = StandaloneServer.launch(ctx);
                RawClient client = RawClient.udp(server)) {
            assertThat(server.endpoint()).startsWith("127.0.0.1:");
            client.open(server.clusterId());
        }
    }

    @Test
    void shouldNotSendToAThirdPartyWithoutSecrets() {
        try (StandaloneServer server = TestServers.launch(directory);
                RawClient client = RawClient.ipc(server)) {
            client.frames.as(server.clusterId(), Role.OPERATOR, 0);
            client.sendConnect(Protocol.VERSION, "aeron:udp?endpoint=192.0.2.1:40123");

            client.awaitUntil(() -> client.counter(ServerCounter.DROPPED) == 1, "the request was not dropped");
            assertThat(client.counter(ServerCounter.SESSIONS_OPEN)).isZero();
        }
    }

    @Test
    void shouldDropRequestWithInvalidResponseChannel() {
        try (StandaloneServer server = TestServers.launch(directory);
                RawClient client = RawClient.ipc(server)) {
            client.frames.as(server.clusterId(), Role.OPERATOR, 0);
            client.sendConnect(Protocol.VERSION, "aeron:udp?endpoint=some.host.example:40123");
            client.sendConnect(Protocol.VERSION, "not a channel");
            client.sendConnect(Protocol.VERSION, "");
            client.sendConnect(Protocol.VERSION, "x".repeat(300));

            client.awaitUntil(() -> client.counter(ServerCounter.DROPPED) == 4, "the requests were not dropped");
            client.open(server.clusterId());
        }
    }

    @Test
    void shouldTimeOutUnfinishedHandshake() {
        final StandaloneServer.Context ctx = TestServers.context(directory);
        ctx.sessions().handshakeTimeoutNs(200_000_000L);
        try (StandaloneServer server = StandaloneServer.launch(ctx);
                RawClient client = RawClient.ipc(server)) {
            client.frames.as(server.clusterId(), Role.OPERATOR, 0);
            client.sendConnect(Protocol.VERSION);
            client.await(ChallengeDecoder.TEMPLATE_ID);

            assertRefused(
                    RawClient.event(client.await()),
                    ResultCode.CONFLICT,
                    Reason.NONE,
                    "the handshake took too long; connect again");
        }
    }

    @Test
    void shouldIgnoreAProofOfAnotherSession() {
        try (StandaloneServer server = TestServers.launch(directory);
                RawClient client = RawClient.ipc(server)) {
            client.frames.as(server.clusterId(), Role.OPERATOR, 0);
            client.sendConnect(Protocol.VERSION);
            client.await(ChallengeDecoder.TEMPLATE_ID);
            client.send(client.frames.challengeResponse(4711, new byte[32]));

            client.awaitUntil(() -> client.counter(ServerCounter.DROPPED) == 1, "the proof was not dropped");
            assertThat(client.counter(ServerCounter.SESSIONS_OPEN)).isZero();
        }
    }

    @Test
    void shouldKeepASessionWhoseConnectRequestIsRepeated() {
        try (StandaloneServer server = TestServers.launch(directory);
                RawClient client = RawClient.ipc(server)) {
            client.frames.as(server.clusterId(), Role.OPERATOR, 0);
            final UnsafeBuffer request =
                    client.frames.connect(Protocol.VERSION, client.responseStream, client.responseChannel());
            client.send(request);
            final long sessionId = new ChallengeDecoder()
                    .wrapAndApplyHeader(client.await(ChallengeDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder())
                    .sessionId();
            client.send(client.frames.challengeResponse(sessionId, new byte[32]));
            assertThat(RawClient.event(client.await()).result()).isEqualTo(ResultCode.OK);

            // when: the request is repeated, as by a client that is still waiting for a reply
            client.send(request);
            client.send(client.frames.statusQuery());

            // then: neither a new challenge nor a close event precedes the reply
            assertThat(Templates.isReply(RawClient.templateOf(client.await()))).isTrue();
        }
    }

    private StandaloneServer withSecrets() {
        final Map<Role, byte[]> secrets = new EnumMap<>(Role.class);
        secrets.put(Role.EXTENT_MANAGER, EM_SECRET);
        return StandaloneServer.launch(TestServers.context(directory).secrets(new Secrets(secrets)));
    }

    private static void assertRefused(
            final SessionEventDecoder event, final ResultCode result, final Reason reason, final String detail) {
        assertThat(event.result()).isEqualTo(result);
        assertThat(event.reason()).isEqualTo(reason);
        assertThat(event.closed()).isEqualTo(BooleanType.FALSE);
        assertThat(event.detail()).isEqualTo(detail);
    }
}
