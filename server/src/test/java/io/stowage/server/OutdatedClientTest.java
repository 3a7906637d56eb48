package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.TlsFiles;
import io.stowage.codecs.ChallengeDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.TroublesReplyDecoder;
import io.stowage.codecs.wire.Protocol;
import io.stowage.codecs.wire.SessionProof;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.faults.Authority;
import io.stowage.server.config.Key;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.journal.MarkFile;
import io.stowage.server.session.Secrets;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how each listener of a standalone server treats a client older than 0.8, below and at feature level 9. */
@Timeout(300)
@Tag("slow")
class OutdatedClientTest {
    private final Secrets secrets = Secrets.generate(new SecureRandom());

    @TempDir
    private Path directory;

    private Authority authority;
    private Authority.Issued certificate;

    @BeforeEach
    void writeDirectoryWithAChunkBelowLevel9() {
        authority = new Authority(directory.resolve("ca"));
        certificate = authority.server();
        try (StandaloneServer server = StandaloneServer.launch(context().upgradePolicy(UpgradePolicy.HOLD));
                DatagramChunks chunks = new DatagramChunks()) {
            chunks.add("datagram:localhost:" + server.datagramPort(), secret(Role.CHUNK));
            chunks.awaitAcks();
        }
    }

    @Test
    void shouldAdmitAndNameOutdatedClientsAfterARestart() throws IOException {
        try (StandaloneServer server = StandaloneServer.launch(context());
                RawClient operator = operator(server)) {
            assertThat(connectToEachListener(server, 7)).allMatch(event -> event.result() == ResultCode.OK);

            operator.awaitUntil(() -> outdated(operator).size() == 3, "not every outdated client is reported");
            assertThat(outdated(operator))
                    .containsExactlyInAnyOrder("EXTENT_MANAGER 7", "OPERATOR 7 at 127.0.0.1", "CHUNK 7 at 127.0.0.1");
            assertThat(level(operator)).isEqualTo(FeatureLevel.V0_8);
        }
    }

    @Test
    void shouldRaiseTheLevelWhileServingAndThenRefuseOutdatedClients() throws IOException {
        final StandaloneServer.Context impatient = context();
        impatient.sessions().sessionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(200));
        try (StandaloneServer server = StandaloneServer.launch(impatient);
                RawClient idle = RawClient.ipc(server)) {
            idle.awaitUntil(
                    () -> Objects.requireNonNull(MarkFile.read(directory.resolve("data")))
                                    .level()
                            == FeatureLevel.NEWEST,
                    "the level does not rise");
        }

        try (StandaloneServer server = StandaloneServer.launch(context().upgradePolicy(UpgradePolicy.HOLD));
                RawClient operator = operator(server)) {
            assertThat(level(operator)).as("the level is in the journal").isEqualTo(FeatureLevel.NEWEST);
            assertThat(connectToEachListener(server, 8)).allMatch(event -> event.result() == ResultCode.OK);
            assertThat(connectToEachListener(server, 7)).allSatisfy(event -> {
                assertThat(event.reason()).isEqualTo(Reason.PROTOCOL_VERSION);
                assertThat(event.detail()).contains("this client is of Stowage 0.7", "install a newer Stowage");
            });
        }
    }

    private List<SessionEventDecoder> connectToEachListener(final StandaloneServer server, final int version)
            throws IOException {
        try (RawClient aeron = RawClient.ipc(server);
                RawTlsClient tls = new RawTlsClient(new TlsFiles(authority.ca(), null, null).read(), server.tlsPort());
                DatagramSocket socket = new DatagramSocket()) {
            aeron.frames.schemaVersion(version);
            tls.frames.schemaVersion(version);
            socket.connect(InetAddress.getLoopbackAddress(), server.datagramPort());
            return List.of(
                    aeron.handshake(server.clusterId(), Role.EXTENT_MANAGER, 1, secret(Role.EXTENT_MANAGER)),
                    tls.open(server.clusterId(), Role.OPERATOR, 0, secret(Role.OPERATOR)),
                    handshake(socket, new FrameBuilder().schemaVersion(version).as(server.clusterId(), Role.CHUNK, 0)));
        }
    }

    private SessionEventDecoder handshake(final DatagramSocket socket, final FrameBuilder frames) throws IOException {
        final ChallengeDecoder challenge = new ChallengeDecoder()
                .wrapAndApplyHeader(
                        exchange(socket, frames.connect(Protocol.VERSION, 0, "")), 0, new MessageHeaderDecoder());
        final byte[] nonce = new byte[SessionProof.NONCE_LENGTH];
        challenge.getNonce(nonce, 0, nonce.length);
        final byte[] proof =
                SessionProof.compute(secret(Role.CHUNK), nonce, challenge.sessionId(), Role.CHUNK.value(), 0);
        return RawClient.event(
                exchange(socket, frames.repeatingCorrelationId().challengeResponse(challenge.sessionId(), proof)));
    }

    private static UnsafeBuffer exchange(final DatagramSocket socket, final UnsafeBuffer frame) throws IOException {
        socket.setSoTimeout(60_000);
        socket.send(new DatagramPacket(frame.byteArray(), frame.capacity()));
        final DatagramPacket reply = new DatagramPacket(new byte[1_024], 1_024);
        socket.receive(reply);
        return new UnsafeBuffer(reply.getData());
    }

    private static List<String> outdated(final RawClient operator) {
        operator.send(operator.frames.troublesQuery());
        final List<String> clients = new ArrayList<>();
        new TroublesReplyDecoder()
                .wrapAndApplyHeader(operator.await(TroublesReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder())
                .rows()
                .forEach(row -> {
                    if (row.kind() == TroubleKind.CLIENT_OUTDATED) {
                        clients.add(
                                (Role.get((short) row.expected()) + " " + row.subject() + " " + row.text()).strip());
                    }
                });
        return clients;
    }

    private static int level(final RawClient operator) {
        operator.send(operator.frames.statusQuery());
        return new StatusReplyDecoder()
                .wrapAndApplyHeader(operator.await(StatusReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder())
                .level();
    }

    private RawClient operator(final StandaloneServer server) {
        return RawClient.ipc(server).open(server.clusterId(), Role.OPERATOR, 0, secret(Role.OPERATOR));
    }

    private byte[] secret(final Role role) {
        return Objects.requireNonNull(secrets.of(role));
    }

    private StandaloneServer.Context context() {
        final StandaloneServer.Context ctx =
                TestServers.context(directory.resolve("data")).secrets(secrets).datagramPort(0);
        ctx.config()
                .set(Key.TLS_ENDPOINT, "localhost:0")
                .set(Key.TLS_CERTIFICATE, certificate.certificate().toString())
                .set(Key.TLS_KEY, certificate.key().toString());
        return ctx;
    }
}
