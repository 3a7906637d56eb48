package io.stowage.server;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.StowageException;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.internal.access.AsyncConnect;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.Tier;
import io.stowage.faults.Authority;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.Key;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.session.ConnectFrame;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SessionEventFrame;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.server.tls.TlsListener;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the TLS listener of a standalone server, with the SDK and with misbehaving clients. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class TlsListenerTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(90);
    private static final int MAX_COMMAND_BYTES = 64 << 10;

    private final Secrets secrets = Secrets.generate(new SecureRandom());
    private Path scratch;
    private Authority authority;
    private Authority other;
    private Authority.Issued serverCertificate;
    private TlsFiles caOnly;
    private SSLContext tls;
    private StandaloneServer server;

    @BeforeAll
    void launch(@TempDir final Path directory) {
        scratch = directory;
        authority = new Authority(directory.resolve("ours"));
        other = new Authority(directory.resolve("theirs"));
        serverCertificate = authority.server();
        caOnly = new TlsFiles(authority.ca(), null, null);
        tls = caOnly.read();
        server = StandaloneServer.launch(context("data", serverCertificate));
    }

    @AfterAll
    void stop() {
        CloseHelper.close(server);
    }

    @Test
    void shouldServeAnExtentManagerAndChunksThatShareOneConnection() {
        try (StandaloneServer dedicated = StandaloneServer.launch(context("sdk", serverCertificate));
                DatagramChunks chunks = new DatagramChunks()) {
            // given
            final TlsConnector node = new TlsConnector(caOnly);
            for (int i = 0; i < 24; i++) {
                chunks.add(session(dedicated, Role.CHUNK).tls(node));
            }
            chunks.awaitAcks();
            assertThat(chunks.ids()).doesNotHaveDuplicates().doesNotContain(0);
            chunks.await(() -> listenerOf(dedicated).connectionCount() == 1);

            // when: a reply spans many TLS records
            final int extents = 2_000;
            final int[] granted = {0};
            try (ExtentManagerClient em = ExtentManagerClient.asyncConnect(new ExtentManagerClient.Context()
                            .withoutTableIdentity()
                            .session(session(dedicated, Role.EXTENT_MANAGER).senderId(1))
                            .listener((correlationId, version, reply) -> {
                                reply.items().forEach(item -> granted[0] += (int) item.extents());
                                return ReserveAction.ACCEPT;
                            }));
                    BlockingOperator operator = operator(session(dedicated, Role.OPERATOR))) {
                chunks.await(() ->
                        em.poll() >= 0 && em.isReady() && operator.status().healthy() == 24);
                final int thick = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
                assertThat(em.reserveForAllocation(thick, Purpose.NEW, 3, extents, 1 << 20))
                        .isPositive();
                chunks.await(() -> em.poll() >= 0 && granted[0] > 0);
                em.reportSpace();

                // then
                chunks.await(() -> em.poll() >= 0
                        && operator.space().stream().mapToLong(SpaceRow::thick).sum() == (3L * extents) << 20);
                assertThat(granted[0]).isEqualTo(extents);
            }
        }
    }

    /** A client of a cluster connects to several members, and abandons the other attempts when one succeeds. */
    @Test
    void shouldCountARejectedCertificateButNoAbandonedHandshakeAsRefused() {
        try (StandaloneServer dedicated = StandaloneServer.launch(context("abandoned", serverCertificate))) {
            final TlsListener listener = listenerOf(dedicated);
            for (int polls = 1; polls <= 20; polls++) {
                try (var connect = new AsyncConnect(session(dedicated, Role.OPERATOR))) {
                    StowageClient client = null;
                    for (int i = 0; i < polls && client == null; i++) {
                        client = connect.poll();
                    }
                    CloseHelper.close(client);
                }
            }
            // This handshake queues behind the abandoned ones.
            operator(session(dedicated, Role.OPERATOR)).close();
            await(() -> listener.connectionCount() == 0);
            assertThat(listener.refusedCount()).isZero();

            assertRefused(dedicated, new TlsFiles(other.ca(), null, null), "certificate");
            await(() -> listener.refusedCount() == 1);
        }
    }

    @Test
    void shouldRefuseWrongSecretAndRecordLockout() {
        assertThatThrownBy(() -> operator(session(server, Role.OPERATOR).secretSupplier(secret(Role.CHUNK)::clone)))
                .isInstanceOfSatisfying(
                        StowageException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Reason.CREDENTIALS_WRONG));
        assertThat(server.context().sessions().refusals().lockouts())
                .anySatisfy(lockout -> assertThat(lockout.address()).isEqualTo("127.0.0.1"));
    }

    @Test
    void shouldGrantOnlyTheRolesInTheCertificate() throws IOException {
        final SSLContext certified = withClientCertificate(authority.client("Extent_Manager", "agent", "member"))
                .read();
        for (final Role role : List.of(Role.EXTENT_MANAGER, Role.CHUNK, Role.OPERATOR, Role.SERVICE_MANAGER)) {
            try (RawTlsClient client = new RawTlsClient(certified, server.tlsPort())) {
                assertThat(client.open(server.clusterId(), role, 7, new byte[32])
                                .result())
                        .as("%s", role)
                        .isEqualTo(
                                role == Role.EXTENT_MANAGER || role == Role.CHUNK
                                        ? ResultCode.OK
                                        : ResultCode.NOT_AUTHORISED);
            }
        }
        try (RawTlsClient client = new RawTlsClient(certified, server.tlsPort())) {
            assertThat(client.open(server.clusterId(), Role.MEMBER, 1, secret(Role.MEMBER))
                            .detail())
                    .isEqualTo("members cannot connect over TLS");
        }
    }

    @Test
    void shouldEnforceSessionRoleAndSenderId() throws IOException {
        for (final Role role : List.of(Role.EXTENT_MANAGER, Role.CHUNK)) {
            try (RawTlsClient client = open(role, 5)) {
                client.send(client.frames.removeNode(1));
                assertThat(resultOf(client.next())).isEqualTo(ResultCode.NOT_AUTHORISED);
                client.send(
                        client.frames.as(server.clusterId(), Role.OPERATOR, 0).removeNode(1));
                assertThat(resultOf(client.next())).isEqualTo(ResultCode.NOT_AUTHORISED);
                client.frames.as(server.clusterId(), role, 6);
                client.send(role == Role.CHUNK ? client.frames.keepAlive(6) : client.frames.connectEm());
                assertThat(resultOf(client.next())).isEqualTo(ResultCode.NOT_AUTHORISED);
            }
        }
    }

    @Test
    void shouldExplainCertificateErrors() {
        assertRefused(server, new TlsFiles(other.ca(), null, null), "not signed by a CA that this client trusts");
        assertRefused(
                server,
                withClientCertificate(authority.issue("old", "/OU=operator", "DNS:client", 0)),
                "does not accept this client's certificate");
        // The JDK presents only a certificate from a CA that the server requested, so this client would need a secret.
        assertThatThrownBy(() -> operator(new SessionContext()
                        .channel(channel(server))
                        .connectTimeoutNs(TIMEOUT_NS)
                        .tls(new TlsConnector(withClientCertificate(other.client("operator"))))))
                .hasMessageContaining("the proof does not match");
    }

    @Test
    void shouldRejectCertificateFromOtherCaWithSameName() {
        final Authority sameNameCa = new Authority(scratch.resolve("forged/ours"));
        assertRefused(
                server,
                withClientCertificate(sameNameCa.client("operator")),
                "does not accept this client's certificate");
    }

    @Test
    void shouldReloadCertificatesWithoutRestart() throws IOException {
        final Authority.Issued files = authority.issue("changing", "/CN=a", "DNS:elsewhere", 30);
        try (StandaloneServer changing = StandaloneServer.launch(context("changing", files));
                RawTlsClient before = new RawTlsClient(tls, changing.tlsPort())) {
            before.open(changing.clusterId(), Role.OPERATOR, 0, secret(Role.OPERATOR));
            assertRefused(changing, caOnly, "not match this host name");
            final Instant end = listenerOf(changing).expiry();

            // when
            final Authority.Issued next = authority.issue("next", "/CN=b", "DNS:localhost", 20);
            Files.copy(next.key(), files.key(), REPLACE_EXISTING);
            Files.copy(next.certificate(), files.certificate(), REPLACE_EXISTING);
            await(() -> listenerOf(changing).expiry().isBefore(end));

            // then
            operator(session(changing, Role.OPERATOR)).close();
            before.send(before.frames.statusQuery());
            assertThat(resultOf(before.next())).isEqualTo(ResultCode.OK);
        }
    }

    @Test
    void shouldNotStartWithAKeyOfAnotherCertificate() {
        final Authority.Issued mixed = new Authority.Issued(
                serverCertificate.certificate(), authority.client("operator").key());
        assertThatThrownBy(() -> StandaloneServer.launch(context("mixed", mixed)))
                .isInstanceOf(ServerException.class)
                .hasMessageContaining("does not match the first certificate");
    }

    @Test
    void shouldRejectTls12() throws IOException {
        try (SSLSocket old = (SSLSocket) tls.getSocketFactory().createSocket("localhost", server.tlsPort())) {
            old.setEnabledProtocols(new String[] {"TLSv1.2"});
            assertThatThrownBy(old::startHandshake).hasMessageContaining("protocol_version");
        }
    }

    @Test
    void shouldReassembleSplitFrameAndDiscardTruncatedOne() throws IOException {
        try (RawTlsClient client = open(Role.OPERATOR, 0)) {
            for (final byte next : RawTlsClient.framed(client.frames.registerNode("10.9.0.1", "whole"))) {
                client.send(new byte[] {next});
            }
            assertThat(resultOf(client.next())).isEqualTo(ResultCode.OK);
            final byte[] cut = RawTlsClient.framed(client.frames.registerNode("10.9.0.2", "cut"));
            client.send(Arrays.copyOf(cut, cut.length - 1));
        }
        await(() -> listenerOf(server).connectionCount() == 0);
        try (BlockingOperator operator = operator(session(server, Role.OPERATOR))) {
            assertThat(operator.nodes())
                    .extracting(NodeRow::name)
                    .contains("whole")
                    .doesNotContain("cut");
        }
    }

    @Test
    void shouldRefuseOversizedFrameFromItsHeader() throws IOException {
        try (RawTlsClient client = open(Role.OPERATOR, 0)) {
            client.send(RawTlsClient.header(-100));
            assertThat(client.nextEvent().detail()).contains("is too long: a frame may have " + MAX_COMMAND_BYTES);
            assertThat(client.awaitClose()).isZero();
        }
        try (RawTlsClient unauthenticated = new RawTlsClient(tls, server.tlsPort())) {
            unauthenticated.send(RawTlsClient.header(2_000));
            assertThat(unauthenticated.nextEvent().detail()).endsWith("1024 before a session is open");
            assertThat(unauthenticated.awaitClose()).isZero();
        }
    }

    @Test
    void shouldRefuseUnframedInputAndRequestsWithoutSession() throws IOException {
        try (RawTlsClient client = new RawTlsClient(tls, server.tlsPort())) {
            client.send("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(client.nextEvent().detail()).contains("Simple Open Framing Header");
            assertThat(client.awaitClose()).isZero();
        }
        try (RawTlsClient client = new RawTlsClient(tls, server.tlsPort())) {
            client.send(client.frames.as(server.clusterId(), Role.OPERATOR, 0).statusQuery());
            assertThat(RawTlsClient.templateOf(client.next())).isEqualTo(SessionEventDecoder.TEMPLATE_ID);
            assertThat(client.awaitClose()).isZero();
        }
    }

    @Test
    void shouldDisconnectClientThatDoesNotRead() throws IOException {
        for (final boolean isQuery : List.of(true, false)) {
            try (RawTlsClient nonReader = open(Role.OPERATOR, 0)) {
                final byte[] one = RawTlsClient.framed(
                        isQuery ? nonReader.frames.statusQuery() : nonReader.frames.sessionKeepAlive(1));
                final ByteBuffer many = ByteBuffer.allocate(one.length * 256);
                while (many.hasRemaining()) {
                    many.put(one);
                }
                assertThatThrownBy(() -> {
                            // Far more than all buffers between client and server can hold.
                            for (long sent = 0; sent < 1L << 30; sent += many.capacity()) {
                                nonReader.send(many.array());
                            }
                        })
                        .isInstanceOf(IOException.class);
            }
            operator(session(server, Role.OPERATOR)).close();
        }
    }

    @Test
    void shouldReplyToPipelinedRequestsInOrder() {
        try (StowageClient client = StowageClient.connect(session(server, Role.OPERATOR))) {
            final FrameBuilder frames = new FrameBuilder().as(server.clusterId(), Role.OPERATOR, 0);
            final IdleStrategy idle = IdleStrategyKind.BACKOFF.create();
            final long[] answered = {0};
            UnsafeBuffer next = frames.statusQuery();
            while (answered[0] < 5_000) {
                while (frames.lastCorrelationId() - answered[0] < 1_000 && client.offer(next, 0, next.capacity()) > 0) {
                    next = frames.statusQuery();
                }
                final int work = client.poll((buffer, offset, length) -> {
                    assertThat(new ReplyHeaderDecoder()
                                    .wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH)
                                    .correlationId())
                            .isEqualTo(++answered[0]);
                    return true;
                });
                assertThat(client.lossText()).isEmpty();
                idle.idle(work);
            }
        }
    }

    @Test
    void shouldNotTreatPollingClientAsSlowOnLargeReply() throws Exception {
        // given: a fake server that sends the end of a long reply and the next reply in one TLS record, as a real one
        // may with larger term buffers
        final List<Integer> lengths = List.of((2 << 20) + 100, 100);
        final SSLContext serving = new TlsFiles(null, serverCertificate.certificate(), serverCertificate.key()).read();
        try (ServerSocket fakeServer =
                        serving.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ExecutorService thread = Executors.newSingleThreadExecutor()) {
            final Future<Socket> served = thread.submit(() -> openAndSend(fakeServer.accept(), lengths));

            // when
            final List<Integer> received = new ArrayList<>();
            try (StowageClient client = StowageClient.connect(
                    session(server, Role.OPERATOR).channel("tls:localhost:" + fakeServer.getLocalPort()))) {
                await(() -> client.poll((frame, offset, length) -> received.add(length)) >= 0
                        && (received.size() == lengths.size() || client.state() != StowageClient.State.OPEN));

                // then
                assertThat(client.lossText()).isEmpty();
                assertThat(received).isEqualTo(lengths);
            }
            served.get().close();
        }
    }

    /** Accepts the client's session request, then sends zero-filled frames of the given lengths. */
    private static Socket openAndSend(final Socket socket, final List<Integer> lengths) throws IOException {
        final DataInputStream in = new DataInputStream(socket.getInputStream());
        final byte[] requestBytes = in.readNBytes(in.readInt() - Integer.BYTES);
        final ConnectFrame request = new ConnectFrame();
        assertThat(request.wrap(new UnsafeBuffer(requestBytes), Short.BYTES, requestBytes.length - Short.BYTES))
                .isTrue();
        final SessionEventFrame event = new SessionEventFrame(1, 2, -1, MAX_COMMAND_BYTES);
        final DirectBuffer opened =
                event.encode(request.correlationId(), 1, 0, ResultCode.OK, Reason.NONE, BooleanType.FALSE, "");
        final ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(RawTlsClient.framed(new UnsafeBuffer(opened, 0, event.length())));
        lengths.forEach(length -> all.writeBytes(RawTlsClient.framed(new UnsafeBuffer(new byte[length]))));
        all.writeTo(socket.getOutputStream());
        return socket;
    }

    @Test
    @Tag("sized")
    void shouldEvictIdleUnauthenticatedConnections() throws IOException {
        final List<Socket> idle = new ArrayList<>();
        try {
            for (int i = 0; i < (Boolean.getBoolean("tests.long") ? 10_000 : 1_500); i++) {
                final Socket socket = new Socket();
                idle.add(socket);
                socket.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.1." + (1 + i % 20)), 0));
                socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.tlsPort()));
            }
            await(() -> listenerOf(server).connectionCount() > 1_000);
            assertThat(listenerOf(server).connectionCount()).isLessThanOrEqualTo(1_024 + 8);
            operator(session(server, Role.OPERATOR)).close();
        } finally {
            CloseHelper.closeAll(idle);
        }
    }

    @Test
    void shouldEvictASessionOfTheClientThatHasTheMost() {
        final StandaloneServer.Context ctx = context("shares", serverCertificate);
        ctx.sessions().maxSessions(2);
        try (StandaloneServer full = StandaloneServer.launch(ctx);
                StowageClient oldest =
                        StowageClient.connect(session(full, Role.EXTENT_MANAGER).senderId(1));
                StowageClient _ =
                        StowageClient.connect(session(full, Role.EXTENT_MANAGER).senderId(1));
                StowageClient _ =
                        StowageClient.connect(session(full, Role.EXTENT_MANAGER).senderId(2))) {
            assertThat(awaitDisconnectReason(oldest)).contains("this client had the most");
            assertThatThrownBy(() -> StowageClient.connect(
                            session(full, Role.EXTENT_MANAGER).senderId(1)))
                    .hasMessageContaining("limit of 2 sessions");
        }
    }

    @Test
    void shouldTimeOutIdleClientsAndAnnounceShutdown() throws IOException {
        final StandaloneServer.Context ctx = context("impatient", serverCertificate);
        ctx.sessions().sessionTimeoutNs(TimeUnit.SECONDS.toNanos(4)).handshakeTimeoutNs(TimeUnit.SECONDS.toNanos(2));
        final StandaloneServer shortTimeoutServer = StandaloneServer.launch(ctx);
        try (shortTimeoutServer;
                Socket idleSocket = new Socket(InetAddress.getLoopbackAddress(), shortTimeoutServer.tlsPort());
                StowageClient polled = StowageClient.connect(session(shortTimeoutServer, Role.OPERATOR));
                StowageClient unpolled = StowageClient.connect(session(shortTimeoutServer, Role.OPERATOR))) {
            await(() -> polled.poll((frame, offset, length) -> true) >= 0
                    && listenerOf(shortTimeoutServer).connectionCount() == 3);
            await(() -> polled.poll((frame, offset, length) -> true) >= 0
                    && listenerOf(shortTimeoutServer).connectionCount() == 1);
            assertThat(idleSocket.getInputStream().readAllBytes()).hasSizeLessThan(100);
            assertThat(awaitDisconnectReason(unpolled)).contains("the session timed out");
            assertThat(polled.lossText()).isEmpty();

            shortTimeoutServer.close();
            assertThat(awaitDisconnectReason(polled)).contains("the server is stopping");
        }
    }

    @Test
    void shouldStartNoThreadsIfTlsIsDisabled() {
        final long before = listenerThreadCount();
        try (StandaloneServer plain = TestServers.launch(scratch.resolve("plain"))) {
            assertThat(plain.tlsPort()).isEqualTo(-1);
            assertThat(listenerThreadCount()).isPositive().isLessThanOrEqualTo(before);
        }
    }

    private static long listenerThreadCount() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("stowage-tls"))
                .count();
    }

    private static String awaitDisconnectReason(final StowageClient client) {
        await(() -> client.poll((frame, offset, length) -> true) >= 0 && client.state() != StowageClient.State.OPEN);
        return client.lossText();
    }

    private StandaloneServer.Context context(final String name, final Authority.Issued files) {
        final StandaloneServer.Context ctx =
                TestServers.context(scratch.resolve(name)).secrets(secrets).maxCommandBytes(MAX_COMMAND_BYTES);
        ctx.config()
                .set(Key.TLS_ENDPOINT, "localhost:0")
                .set(Key.TLS_CERTIFICATE, files.certificate().toString())
                .set(Key.TLS_KEY, files.key().toString())
                .set(Key.TLS_CLIENT_CA, authority.ca().toString());
        ctx.sessions().responseTermBufferLength(1 << 20);
        return ctx;
    }

    private static TlsListener listenerOf(final StandaloneServer of) {
        return Objects.requireNonNull(of.tls());
    }

    private TlsFiles withClientCertificate(final Authority.Issued files) {
        return new TlsFiles(authority.ca(), files.certificate(), files.key());
    }

    private static String channel(final StandaloneServer of) {
        return "tls:localhost:" + of.tlsPort();
    }

    private SessionContext session(final StandaloneServer of, final Role role) {
        return new SessionContext()
                .channel(channel(of))
                .tls(new TlsConnector(caOnly))
                .role(role)
                .incarnation(1)
                .secretSupplier(secret(role)::clone)
                .connectTimeoutNs(TIMEOUT_NS);
    }

    private static BlockingOperator operator(final SessionContext session) {
        return BlockingOperator.connect(session, TIMEOUT_NS);
    }

    private void assertRefused(final StandaloneServer by, final TlsFiles files, final String expectedMessage) {
        assertThatThrownBy(() -> operator(session(by, Role.OPERATOR).tls(new TlsConnector(files))))
                .isInstanceOf(StowageException.class)
                .hasMessageContaining(expectedMessage);
    }

    private RawTlsClient open(final Role role, final int sender) throws IOException {
        final RawTlsClient client = new RawTlsClient(tls, server.tlsPort());
        assertThat(client.open(server.clusterId(), role, sender, secret(role)).result())
                .isEqualTo(ResultCode.OK);
        return client;
    }

    private byte[] secret(final Role role) {
        return Objects.requireNonNull(secrets.of(role));
    }

    private static ResultCode resultOf(final DirectBuffer reply) {
        return new ReplyHeaderDecoder()
                .wrap(reply, MessageHeaderDecoder.ENCODED_LENGTH)
                .result();
    }

    private static void await(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        final IdleStrategy idle = IdleStrategyKind.SLEEP.create();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadlineNs).as("late").isNegative();
            idle.idle();
        }
    }
}
