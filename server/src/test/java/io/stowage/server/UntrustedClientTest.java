package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.admin.ServerCounter;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.server.session.SessionAdapter;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the server's protection against untrusted clients: handshake limits, per-role session quotas, secret rotation
 * and authorisation.
 */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("slow")
class UntrustedClientTest {
    private static final byte[] NO_SECRET = {};
    private static final int SMALL_TERM = 64 << 10;

    /** More unfinished handshakes than a server keeps, whatever its session limit. */
    private static final int STALLED_HANDSHAKES = 1_100;

    private final Secrets secrets = Secrets.generate(new SecureRandom());

    @TempDir
    private Path directory;

    @Test
    void shouldNotReassembleFramesWithoutSession() {
        try (StandaloneServer server = TestServers.launch(directory);
                RawClient unauthenticated = RawClient.ipc(server)) {
            // when
            unauthenticated.send(new UnsafeBuffer(new byte[60 << 10]));

            // then: each fragment is dropped on arrival, without reassembly
            unauthenticated.awaitUntil(
                    () -> unauthenticated.counter(ServerCounter.DROPPED) > 1, "the pieces were kept");
        }
    }

    @Test
    void shouldEvictStalledHandshakes() {
        // given: handshakes do not time out during the test
        final StandaloneServer.Context ctx = TestServers.context(directory);
        ctx.sessions()
                .maxSessions(1)
                .responseTermBufferLength(SMALL_TERM)
                .handshakeTimeoutNs(TimeUnit.HOURS.toNanos(1));
        ctx.media().termBufferLength(SMALL_TERM);
        try (StandaloneServer server = StandaloneServer.launch(ctx);
                Aeron aeron = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(server.aeronDirectoryName())
                        .driverTimeoutMs(60_000));
                RawClient client = RawClient.ipc(server)) {
            final List<ExclusivePublication> stalled = new ArrayList<>();
            for (int i = 0; i < STALLED_HANDSHAKES; i++) {
                final ExclusivePublication publication =
                        aeron.addExclusivePublication(Protocol.IPC_CHANNEL, Protocol.INGRESS_STREAM_ID);
                stalled.add(publication);
                final UnsafeBuffer request = client.frames
                        .as(server.clusterId(), Role.EXTENT_MANAGER, 7)
                        .connect(Protocol.VERSION, 4_711, Protocol.IPC_CHANNEL);
                client.awaitUntil(() -> publication.offer(request) > 0, "the request was not taken");
            }

            // then
            client.awaitUntil(() -> getsConnectReply(server), "stalled clients block all others");
            CloseHelper.closeAll(stalled);
        }
    }

    /**
     * Returns whether a new connect request gets a reply. A request may be dropped, so the caller retries, as real
     * clients do.
     */
    private static boolean getsConnectReply(final StandaloneServer server) {
        try (RawClient client = RawClient.ipc(server)) {
            client.frames.as(server.clusterId(), Role.OPERATOR, 0);
            client.sendConnect(Protocol.VERSION);
            return client.receivesWithin(TimeUnit.SECONDS.toNanos(2));
        }
    }

    @Test
    void shouldReserveSessionsForEachRole() {
        final StandaloneServer.Context ctx = TestServers.context(directory);
        ctx.sessions().maxSessions(16);
        final List<RawClient> clients = new ArrayList<>();
        try (StandaloneServer server = StandaloneServer.launch(ctx)) {
            // given: chunks use up their session quota
            ResultCode result = ResultCode.OK;
            while (result == ResultCode.OK && clients.size() <= 17) {
                final RawClient chunk = RawClient.ipc(server);
                clients.add(chunk);
                result = chunk.handshake(server.clusterId(), Role.CHUNK, clients.size(), NO_SECRET)
                        .result();
            }
            assertThat(result).isEqualTo(ResultCode.BUSY);
            assertThat(clients).as("16, and the one that was refused").hasSize(17);

            // then
            for (final Role role : List.of(Role.EXTENT_MANAGER, Role.SERVICE_MANAGER)) {
                final RawClient other = RawClient.ipc(server);
                clients.add(other);
                assertThat(other.handshake(server.clusterId(), role, 7, NO_SECRET)
                                .result())
                        .as("%s", role)
                        .isEqualTo(ResultCode.OK);
            }
            CloseHelper.closeAll(clients);
        }
    }

    /**
     * The driver repeatedly sends setup frames to a response address. An unauthenticated request must cause only a few,
     * because it can name any address.
     */
    @Test
    void shouldLimitPacketsToUnverifiedResponseAddress() throws IOException {
        final Optional<InetAddress> address = nonLoopbackAddress();
        assumeTrue(address.isPresent(), "this machine has no address but loopback, which the server trusts");
        final StandaloneServer.Context ctx = TestServers.context(directory).secrets(secrets);
        ctx.sessions().handshakeTimeoutNs(TimeUnit.HOURS.toNanos(1));
        try (StandaloneServer server = StandaloneServer.launch(ctx);
                RawClient client = RawClient.udp(server);
                DatagramSocket victim = new DatagramSocket(new InetSocketAddress(address.get(), 0))) {
            client.frames.as(server.clusterId(), Role.OPERATOR, 0);
            client.sendConnect(
                    Protocol.VERSION,
                    "aeron:udp?endpoint=" + address.get().getHostAddress() + ':' + victim.getLocalPort());

            victim.setSoTimeout(60_000);
            int received = 0;
            while (received < 100) {
                try {
                    victim.receive(new DatagramPacket(new byte[2_048], 2_048));
                    victim.setSoTimeout(3_000);
                    received++;
                } catch (final SocketTimeoutException timeout) {
                    break;
                }
            }
            assertThat(received).isBetween(1, 99);
        }
    }

    private static Optional<InetAddress> nonLoopbackAddress() throws IOException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .findFirst();
    }

    @Test
    void shouldRotateSecretsWithoutRestart() throws IOException {
        // given
        final Path file = directory.resolve("secrets");
        SecretsFile.write(file, secrets);
        final Secrets next = Secrets.generate(new SecureRandom());
        final Path nextFile = directory.resolve("next");
        SecretsFile.write(nextFile, next);
        final StandaloneServer.Context ctx = TestServers.context(directory.resolve("server"));
        ctx.sessions().secretsFile(file);
        try (StandaloneServer server = StandaloneServer.launch(ctx);
                RawClient waiting = RawClient.ipc(server)) {
            assertThat(isAccepted(server, secrets)).isTrue();
            assertThat(isAccepted(server, next)).isFalse();

            // when: the file holds both the old and the new secrets
            Files.writeString(nextFile, Files.readString(nextFile) + Files.readString(file));
            Files.move(nextFile, file, StandardCopyOption.REPLACE_EXISTING);
            waiting.awaitUntil(() -> isAccepted(server, next), "the new secrets do not count");
            assertThat(isAccepted(server, secrets)).isTrue();

            // when: the old secrets are removed
            SecretsFile.write(nextFile, next);
            Files.move(nextFile, file, StandardCopyOption.REPLACE_EXISTING);
            waiting.awaitUntil(() -> !isAccepted(server, secrets), "the old secrets still count");
            assertThat(isAccepted(server, next)).isTrue();

            // when: the file is invalid, the current secrets stay in effect
            Files.writeString(file, "CHUNK=0");
            assertThat(isAccepted(server, next)).isTrue();
        }
    }

    private static boolean isAccepted(final StandaloneServer server, final Secrets secrets) {
        try (RawClient client = RawClient.ipc(server)) {
            return client.handshake(
                                    server.clusterId(),
                                    Role.EXTENT_MANAGER,
                                    7,
                                    Objects.requireNonNull(secrets.of(Role.EXTENT_MANAGER)))
                            .result()
                    == ResultCode.OK;
        }
    }

    /** Tries every other role and every message template with the chunks' secret. */
    @Test
    void shouldAllowOnlyChunkCommandsWithChunkSecret() {
        try (StandaloneServer server =
                        StandaloneServer.launch(TestServers.context(directory).secrets(secrets.only(Role.CHUNK)));
                RawClient chunk = RawClient.ipc(server)) {
            final byte[] secret = Objects.requireNonNull(secrets.of(Role.CHUNK));
            for (final Role role : List.of(Role.EXTENT_MANAGER, Role.SERVICE_MANAGER, Role.OPERATOR, Role.MEMBER)) {
                try (RawClient other = RawClient.ipc(server)) {
                    assertThat(other.handshake(server.clusterId(), role, 7, secret)
                                    .reason())
                            .as("%s", role)
                            .isEqualTo(Reason.CREDENTIALS_WRONG);
                }
            }
            chunk.open(server.clusterId(), Role.CHUNK, 7, secret);

            final List<Integer> accepted = new ArrayList<>();
            for (int templateId = 0; templateId < 400; templateId++) {
                if (SessionAdapter.handles(templateId)) {
                    continue;
                }
                chunk.send(chunk.frames.headerOnly(templateId, MessageHeaderDecoder.SCHEMA_ID, 64, 72));
                final UnsafeBuffer replyFrame = chunk.await();
                final CommandReplyDecoder reply = new CommandReplyDecoder();
                final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(replyFrame, 0);
                reply.wrap(replyFrame, MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
                final boolean isRefused = reply.header().result() == ResultCode.NOT_AUTHORISED
                        || reply.header().reason() == Reason.UNKNOWN_TEMPLATE;
                if (!isRefused) {
                    accepted.add(templateId);
                }
            }
            assertThat(accepted).containsExactly(20, 24, 32, 34, 35);
        }
    }
}
