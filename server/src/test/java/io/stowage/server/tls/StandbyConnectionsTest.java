package io.stowage.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkState;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.faults.Authority;
import io.stowage.server.RawTlsClient;
import io.stowage.server.config.Key;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests standby connections to real listeners. The clients' clock stands still, so no backoff or retry can help them. */
@Tag("slow")
class StandbyConnectionsTest {
    private static final int CHUNKS = 4;
    private static final UUID CLUSTER = new UUID(1, 2);
    private static final Secrets SECRETS = Secrets.generate(new SecureRandom());
    private static final byte[] SECRET = Objects.requireNonNull(SECRETS.of(Role.CHUNK));

    private static Authority authority;
    private static Authority.Issued certificate;
    private static TlsFiles anonymous;
    private static TlsFiles certified;

    private final List<String> errors = new ArrayList<>();
    private final List<ChunkClient> chunks = new ArrayList<>();
    private long nowNs;

    enum Failure {
        STOPPED,
        DEPOSED,
        FROZEN
    }

    @BeforeAll
    static void issueCertificates(@TempDir final Path directory) {
        authority = new Authority(directory);
        certificate = authority.server();
        final Authority.Issued agent = authority.client("agent");
        anonymous = new TlsFiles(authority.ca(), null, null);
        certified = new TlsFiles(authority.ca(), agent.certificate(), agent.key());
    }

    @AfterEach
    void closeChunks() {
        CloseHelper.closeAll(chunks);
    }

    @ParameterizedTest
    @EnumSource
    void shouldMoveAllChunksWhenTheNextLeaderAnnouncesItself(final Failure failure) {
        try (ScriptedMember leader = member(0, authority.ca());
                ScriptedMember follower = member(1, authority.ca());
                ScriptedMember successor = member(2, authority.ca())) {
            // given: the standby connections outlive the first chunk
            addChunks(leader, follower, successor);
            advance(4_000);
            await(() -> follower.hasDemand && successor.hasDemand);
            chunks.removeFirst().close();
            // A member that is starting completes no TLS handshake of a chunk.
            successor.isStarting = true;

            // when
            switch (failure) {
                case STOPPED -> CloseHelper.close(leader);
                case DEPOSED -> leader.isLeading = false;
                case FROZEN -> {
                    leader.freeze.lock();
                    await(leader.freeze::hasQueuedThreads);
                    // Too short for a search without an announcement.
                    advance(1_000);
                    advance(100);
                }
            }
            successor.isLeading = true;

            // then
            await(() -> errors.size() == chunks.size() && areAllConnected());
            assertThat(successor.sessions).hasValue(chunks.size());
            closeChunks();
            await(() -> follower.listener.connectionCount() == 0);
        }
    }

    @Test
    void shouldRefuseAWrongSecretAConnectionBeyondTheLimitAndCommands() throws IOException {
        try (ScriptedMember follower = member(1, authority.ca());
                RawTlsClient first = new RawTlsClient(anonymous.read(), follower.listener.port());
                RawTlsClient second = new RawTlsClient(anonymous.read(), follower.listener.port())) {
            assertThat(first.standBy(CLUSTER, Role.CHUNK, new byte[32]).result())
                    .isEqualTo(ResultCode.NOT_AUTHORISED);
            assertThat(first.standBy(CLUSTER, Role.CHUNK, SECRET).detail()).isEqualTo("standby");
            assertThat(second.standBy(CLUSTER, Role.CHUNK, SECRET).result()).isEqualTo(ResultCode.BUSY);

            // A standby stream carries no commands.
            first.send(first.frames.transferLeadership(0));
            assertThat(first.nextEvent().result()).isEqualTo(ResultCode.NOT_READY);
            first.awaitClose();
            assertThat(follower.link.hasRequests()).isFalse();
        }
    }

    @Test
    void shouldAnnounceOnlyToClientsThatAskedForIt() throws IOException {
        try (ScriptedMember member = member(1, authority.ca());
                RawTlsClient older = new RawTlsClient(certified.read(), member.listener.port());
                RawTlsClient standby = new RawTlsClient(certified.read(), member.listener.port())) {
            assertThat(older.open(CLUSTER, Role.CHUNK, 1, SECRET).result()).isEqualTo(ResultCode.NOT_LEADER);
            assertThat(standby.standBy(CLUSTER, Role.CHUNK, SECRET).detail()).isEqualTo("standby");

            member.isLeading = true;

            assertThat(standby.nextEvent().detail()).isEqualTo("leader");
            assertThat(member.sessions).hasValue(0);
            // Its next frame opens the session, which takes the only place in the connection table.
            assertThat(older.open(CLUSTER, Role.CHUNK, 1, SECRET).maxCommandLength())
                    .isEqualTo(member.maxCommandLength());
            standby.awaitClose();
        }
    }

    @Test
    void shouldAnnounceToChunksAfterTheOtherClients() throws IOException {
        try (ScriptedMember member =
                        new ScriptedMember(1, certificate, ctx -> ctx.sessions().secrets(SECRETS));
                RawTlsClient chunk = new RawTlsClient(anonymous.read(), member.listener.port());
                RawTlsClient manager = new RawTlsClient(anonymous.read(), member.listener.port())) {
            chunk.standBy(CLUSTER, Role.CHUNK, SECRET);
            final long beforeElectionNs = System.nanoTime();
            manager.standBy(CLUSTER, Role.EXTENT_MANAGER, Objects.requireNonNull(SECRETS.of(Role.EXTENT_MANAGER)));

            member.isLeading = true;

            assertThat(manager.nextEvent().detail()).isEqualTo("leader");
            assertThat(chunk.nextEvent().detail()).isEqualTo("leader");
            assertThat(System.nanoTime() - beforeElectionNs).isGreaterThanOrEqualTo(StandbyStreams.CHUNK_DELAY_NS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"NAME=client", "SHARED="})
    void shouldCloseAndRefuseARevokedClient(final String revocation, @TempDir final Path directory) throws IOException {
        final SSLContext tls = (revocation.startsWith("NAME") ? certified : anonymous).read();
        try (ScriptedMember member = member(1, authority.ca());
                RawTlsClient client = new RawTlsClient(tls, member.listener.port())) {
            assertThat(client.standBy(CLUSTER, Role.CHUNK, SECRET).detail()).isEqualTo("standby");

            member.ctx
                    .sessions()
                    .access()
                    .persistIn(Files.writeString(directory.resolve("revocations"), "1\n" + revocation));

            assertThat(client.nextEvent().reason()).isEqualTo(Reason.CREDENTIALS_REVOKED);
            client.awaitClose();
            try (RawTlsClient resumed = new RawTlsClient(tls, member.listener.port())) {
                assertThat(resumed.standBy(CLUSTER, Role.CHUNK, SECRET).reason())
                        .isEqualTo(Reason.CREDENTIALS_REVOKED);
            }
        }
    }

    @Test
    void shouldHonourNeitherAConnectionNorATicketAfterItsCaWasRemoved(@TempDir final Path directory)
            throws IOException {
        final Path clientCa = Files.copy(authority.ca(), directory.resolve("clients.crt"));
        final SSLContext tls = certified.read();
        try (ScriptedMember member = member(1, clientCa);
                RawTlsClient client = new RawTlsClient(tls, member.listener.port())) {
            assertThat(client.standBy(CLUSTER, Role.CHUNK, new byte[32]).detail())
                    .isEqualTo("standby");

            Files.move(new Authority(directory.resolve("new")).ca(), clientCa, StandardCopyOption.ATOMIC_MOVE);

            assertThat(client.awaitClose()).isZero();
            try (RawTlsClient again = new RawTlsClient(tls, member.listener.port())) {
                assertThat(again.standBy(CLUSTER, Role.CHUNK, new byte[32]).result())
                        .isEqualTo(ResultCode.NOT_AUTHORISED);
            }
        }
    }

    @Test
    void shouldResumeTlsSessionsUntilTheFilesChange(@TempDir final Path directory) throws Exception {
        final Path ca = Files.copy(authority.ca(), directory.resolve("ca.crt"));
        final TlsConnector connector = new TlsConnector(new TlsFiles(ca, null, null));
        final SSLContext tls = new TlsFiles(null, certificate.certificate(), certificate.key()).read();
        try (SSLServerSocket server = (SSLServerSocket)
                tls.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final long firstMs = creationTimeOfNextSession(server, connector);
            awaitNextReadOfFiles();
            assertThat(creationTimeOfNextSession(server, connector)).isEqualTo(firstMs);

            Files.writeString(ca, Files.readString(ca) + "\n");
            awaitNextReadOfFiles();
            assertThat(creationTimeOfNextSession(server, connector)).isNotEqualTo(firstMs);
        }
    }

    /** A connector reads its files at most once a second. */
    private void awaitNextReadOfFiles() {
        final long begunNs = System.nanoTime();
        await(() -> System.nanoTime() - begunNs > TimeUnit.SECONDS.toNanos(1));
    }

    /** A resumed TLS session has the creation time of the original. */
    private long creationTimeOfNextSession(final SSLServerSocket server, final TlsConnector connector)
            throws Exception {
        final FutureTask<Long> accepted = new FutureTask<>(() -> {
            try (SSLSocket socket = (SSLSocket) server.accept()) {
                assertThat(socket.getInputStream().read()).isNotNegative();
                return socket.getSession().getCreationTime();
            }
        });
        Thread.ofPlatform().daemon().start(accepted);
        assertThatThrownBy(() -> StowageClient.connect(new SessionContext()
                        .channel("tls:localhost:" + server.getLocalPort())
                        .nanoClock(() -> nowNs)
                        .tls(connector)))
                .hasMessageContaining("closed the connection");
        return accepted.get();
    }

    /** Starts a member that allows one connection. */
    private static ScriptedMember member(final int id, final Path clientCa) {
        return new ScriptedMember(id, certificate, ctx -> {
            ctx.config().set(Key.TLS_CLIENT_CA, clientCa.toString()).set(Key.TLS_MAX_CONNECTIONS, 1);
            ctx.sessions().secrets(SECRETS);
        });
    }

    private void addChunks(final ScriptedMember... members) {
        final TlsConnector node = new TlsConnector(anonymous);
        final String channel = Stream.of(members)
                .map(member -> "localhost:" + member.listener.port())
                .collect(Collectors.joining(",", "tls:", ""));
        for (int i = 0; i < CHUNKS; i++) {
            chunks.add(ChunkClient.asyncConnect(new ChunkClient.Context()
                    .withoutStoredId()
                    .session(new SessionContext()
                            .channel(channel)
                            .tls(node)
                            .secretSupplier(SECRET::clone)
                            .incarnation(1)
                            .nanoClock(() -> nowNs)
                            .errorHandler(error -> errors.add(error.toString())))
                    .registration(ChunkRegistration.of("n1", "10.0.0.1", 10_201 + i))));
        }
        await(this::areAllConnected);
    }

    private boolean areAllConnected() {
        return chunks.stream().noneMatch(chunk -> chunk.state() == ChunkState.DISCONNECTED);
    }

    private void advance(final int durationMs) {
        chunks.forEach(ChunkClient::poll);
        nowNs += TimeUnit.MILLISECONDS.toNanos(durationMs);
        chunks.forEach(ChunkClient::poll);
    }

    private void await(final BooleanSupplier condition) {
        final long begunNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - begunNs).as("errors: %s", errors).isLessThan(TimeUnit.SECONDS.toNanos(45));
            advance(0);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }
}
