package io.stowage.store.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.client.StowageException;
import io.stowage.client.TlsFiles;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentReply.Status;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.SegmentServer;
import io.stowage.client.keeper.internal.daemon.CopyOrder;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Tier;
import io.stowage.faults.Authority;
import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.store.FileStorage;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class TcpTransportTest {
    private static final String LOOPBACK = "127.0.0.1";
    private static final byte[] NO_DATA = {};

    private final int port = FreePorts.inARow(3) + 1;
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final Queue<Operation> served = new ConcurrentLinkedQueue<>();

    @TempDir
    private Path scratch;

    private Authority authority;

    @BeforeEach
    void createAuthority() {
        authority = new Authority(scratch.resolve("ca"));
    }

    @AfterEach
    void closeAll() {
        CloseHelper.closeAll(opened.reversed());
    }

    @ParameterizedTest
    @ValueSource(strings = {LOOPBACK, "::1"})
    void shouldServeAnExtentManagerWhoseCertificateNamesNoAddress(final String ip) throws IOException {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.ofLiteral(ip)) != null);
        open("agent").listen(ip, port, this::echo);
        final byte[] data = new byte[5 << 20];
        data[data.length - 1] = 1;

        assertThat(open("extent-manager")
                        .send(chunk(ip, 1), request(Operation.WRITE, 0, data))
                        .join()
                        .data())
                .isEqualTo(data);
    }

    @Test
    void shouldLetADaemonOnlyRead() throws IOException {
        open("agent").listen(LOOPBACK, port, this::echo);
        final TcpTransport peer = open("agent");

        for (final Operation operation : Operation.values()) {
            final CompletableFuture<SegmentReply> reply = peer.send(chunk(LOOPBACK, 1), request(operation, 0, NO_DATA));
            if (operation == Operation.READ) {
                assertThat(reply.join().status()).isEqualTo(Status.OK);
            } else {
                assertFails(reply, "may only read");
            }
        }
        assertThat(served).containsExactly(Operation.READ);
    }

    @Test
    void shouldRefuseAnotherAuthorityAnotherRoleAndPlainTcp() throws IOException {
        open("agent").listen(LOOPBACK, port, this::echo);
        final Path foreign = directory(new Authority(scratch.resolve("other")), "extent-manager");
        final Path operator = directory(authority, "operator");
        final Path renewed = directory(authority, "extent-manager");
        final TcpTransport impostor = closeLater(TcpTransport.open(foreign));

        assertFails(read(impostor), "the connection to 127.0.0.1:" + port + " has failed");
        assertFails(read(closeLater(TcpTransport.insecure())), "the connection to");
        assertThatThrownBy(() -> TcpTransport.open(operator))
                .hasMessageContaining("does not have the role extent-manager or agent");
        // A peer need not check its own certificate, so the daemon must.
        try (Socket socket = TlsFiles.in(operator).read().getSocketFactory().createSocket(LOOPBACK, port)) {
            assertThatIOException().isThrownBy(() -> socket.getInputStream().read());
        }

        assertThat(served).isEmpty();
        assertThat(read(closeLater(TcpTransport.open(renewed))).join().status()).isEqualTo(Status.OK);
    }

    @Test
    @Tag("slow")
    void shouldServeNewConnectionsWhileTheCertificatesDiskHangs() throws Exception {
        final Path directory = directory(authority, "agent");
        closeLater(TcpTransport.open(directory)).listen(LOOPBACK, port, this::echo);
        final Path certificate = directory.resolve("client.crt");
        final Path pipe = directory.resolve("pipe");
        Subprocess.of("mkfifo", pipe.toString()).runChecked();
        Files.move(pipe, certificate, StandardCopyOption.ATOMIC_MOVE);

        // Opening the pipe waits until the daemon reads it. That read then hangs until the pipe is closed.
        try (OutputStream _ = Files.newOutputStream(certificate)) {
            assertThat(read(open("extent-manager")).join().status()).isEqualTo(Status.OK);
        }
    }

    @Test
    @Tag("slow")
    void shouldCloseAConnectionWhenItsCertificateExpires() throws IOException {
        open("agent").listen(LOOPBACK, port, this::echo);
        final Authority.Issued issued = authority.clientUntil(Instant.now().plusSeconds(10), "extent-manager");

        try (Socket socket = new TlsFiles(authority.ca(), issued.certificate(), issued.key())
                .read()
                .getSocketFactory()
                .createSocket(LOOPBACK, port)) {
            socket.setSoTimeout(60_000);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void shouldNameTheRemedyWithoutCertificates() {
        assertThatThrownBy(() -> TcpTransport.open(scratch))
                .isInstanceOf(StowageException.class)
                .hasMessageContainingAll("stowage init", "insecure()");
        assertThatThrownBy(() -> open("extent-manager").listen(LOOPBACK, port, this::echo))
                .hasMessageContaining("does not have the role agent");
    }

    @Test
    void shouldPassOnADaemonsFailureAndKeepTheConnection() throws IOException {
        final TcpTransport transport = closeLater(TcpTransport.insecure());
        transport.listen(LOOPBACK, port, request -> {
            if (request.operation() == Operation.WRITE) {
                throw new IOException("no space left");
            }
            return echo(request);
        });

        assertFails(transport.send(chunk(LOOPBACK, 1), request(Operation.WRITE, 0, NO_DATA)), "no space left");
        assertFails(
                transport.send(chunk(LOOPBACK, 1), request(Operation.READ, (64 << 20) + 1, NO_DATA)),
                "may carry 67108864 bytes");
        assertThat(read(transport).join().status()).isEqualTo(Status.OK);
    }

    @Test
    void shouldCloseAConnectionThatAnnouncesTooLongAFrame() throws IOException {
        closeLater(TcpTransport.insecure()).listen(LOOPBACK, port, this::echo);

        try (Socket socket = new Socket(InetAddress.ofLiteral(LOOPBACK), port)) {
            socket.getOutputStream().write(new byte[] {0, 0, 0, 0x7F});

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void shouldAnswerBesideAHungRequestAndRefuseWhenTooManyHang() throws IOException {
        final CompletableFuture<Boolean> disk = new CompletableFuture<>();
        final TcpTransport transport = closeLater(TcpTransport.insecure());
        transport.listen(LOOPBACK, port, request -> {
            if (request.length() > 0) {
                disk.join();
            }
            return echo(request);
        });
        opened.add(() -> disk.complete(true));
        final CompletableFuture<SegmentReply> hung =
                transport.send(chunk(LOOPBACK, 1), request(Operation.READ, 1, NO_DATA));

        assertThat(read(transport).join().status()).isEqualTo(Status.OK);
        final CompletableFuture<?>[] large = Stream.generate(() -> closeLater(TcpTransport.insecure()))
                .limit(3)
                .map(other -> other.send(chunk(LOOPBACK, 1), request(Operation.READ, 64 << 20, NO_DATA)))
                .toArray(CompletableFuture<?>[]::new);
        assertFails(CompletableFuture.anyOf(large), "128 MiB of unfinished requests");

        disk.complete(true);
        assertThat(hung.join().status()).isEqualTo(Status.OK);
    }

    @Test
    void shouldKeepAConnectionWhoseDaemonWaitsForTheSourceOfACopy() throws IOException {
        final CompletableFuture<Boolean> disks = new CompletableFuture<>();
        final CompletableFuture<Boolean> isWriting = new CompletableFuture<>();
        final TcpTransport transport = closeLater(TcpTransport.insecure());
        for (final int each : List.of(port, port + 1)) {
            transport.listen(LOOPBACK, each, request -> {
                if (request.operation() == Operation.WRITE) {
                    isWriting.complete(true);
                }
                disks.join();
                return echo(request);
            });
        }
        opened.add(() -> disks.complete(true));
        final byte[] order = new CopyOrder(chunk(LOOPBACK, 2), Tier.CAPACITY, 1, false).encode();
        final CompletableFuture<SegmentReply> copy =
                transport.send(chunk(LOOPBACK, 1), request(Operation.COPY, 1, order));
        final CompletableFuture<SegmentReply> write =
                transport.send(chunk(LOOPBACK, 1), request(Operation.WRITE, 0, NO_DATA));
        isWriting.join();

        copy.cancel(true);
        disks.complete(true);

        assertThat(write.join().status()).isEqualTo(Status.OK);
    }

    @Test
    void shouldConnectAgainAfterADaemonsRestart() throws IOException {
        final TcpTransport transport = closeLater(TcpTransport.insecure());
        try (Closeable _ = transport.listen(LOOPBACK, port, this::echo)) {
            assertThat(read(transport).join().status()).isEqualTo(Status.OK);
        }
        assertFails(read(transport), "the connection to");

        transport.listen(LOOPBACK, port, this::echo);

        assertThat(read(transport).join().status()).isEqualTo(Status.OK);
    }

    @Test
    void shouldCopyFromDaemonToDaemonOnlyWhatIsCurrentAndNotFenced() throws IOException {
        final Chunk source = startDaemon(1);
        final Chunk destination = startDaemon(2);
        final TcpTransport manager = open("extent-manager");
        final byte[] data = {1, 2, 3};
        assertThat(send(manager, source, Operation.CREATE, 5, 7, data).status()).isEqualTo(Status.OK);
        assertThat(send(manager, destination, Operation.CREATE, 5, 0, NO_DATA).status())
                .isEqualTo(Status.OK);

        assertThat(copy(manager, source, destination, 6)).isEqualTo(Status.OTHER_GENERATION);
        assertThat(copy(manager, source, destination, 7)).isEqualTo(Status.OK);
        assertThat(send(manager, source, Operation.FENCE, 6, 0, NO_DATA).status())
                .isEqualTo(Status.OK);
        assertThat(copy(manager, source, destination, 7)).isNotEqualTo(Status.OK);

        assertThat(send(manager, destination, Operation.WRITE, 5, 7, NO_DATA).status())
                .isEqualTo(Status.OK);
        assertThat(send(manager, destination, Operation.READ, 5, 0, NO_DATA).data())
                .isEqualTo(data);
    }

    private static Status copy(
            final TcpTransport manager, final Chunk source, final Chunk destination, final long generation) {
        return send(
                        manager,
                        destination,
                        Operation.COPY,
                        5,
                        0,
                        new CopyOrder(source, Tier.CAPACITY, generation, false).encode())
                .status();
    }

    private static SegmentReply send(
            final TcpTransport manager,
            final Chunk chunk,
            final Operation operation,
            final long epoch,
            final long generation,
            final byte[] data) {
        final long length = operation == Operation.READ || operation == Operation.COPY ? 1 << 20 : 0;
        return manager.send(
                        chunk,
                        new SegmentRequest(
                                operation,
                                1,
                                chunk.id(),
                                Tier.CAPACITY,
                                1,
                                new FencingToken(epoch, 1),
                                0,
                                generation,
                                0,
                                length,
                                data))
                .join();
    }

    private Chunk startDaemon(final int id) throws IOException {
        final Chunk chunk = chunk(LOOPBACK, id);
        final Path directory = Files.createDirectory(scratch.resolve("disk-" + id));
        new ChunkIdentity(new UUID(1, 1), id, chunk.ip(), chunk.port()).write(directory);
        final FileStorage storage = closeLater(FileStorage.open(directory));
        open("agent")
                .listen(
                        chunk.ip(),
                        chunk.port(),
                        SegmentServer.open(directory, 1, Map.of(Tier.CAPACITY, storage))::serve);
        return chunk;
    }

    private SegmentReply echo(final SegmentRequest request) {
        served.add(request.operation());
        return new SegmentReply(Status.OK, 1, 1, request.data(), List.of());
    }

    private CompletableFuture<SegmentReply> read(final TcpTransport transport) {
        return transport.send(chunk(LOOPBACK, 1), request(Operation.READ, 0, NO_DATA));
    }

    private static void assertFails(final CompletableFuture<?> reply, final String message) {
        assertThatThrownBy(reply::join).cause().isInstanceOf(IOException.class).hasMessageContaining(message);
    }

    private static SegmentRequest request(final Operation operation, final long length, final byte[] data) {
        return new SegmentRequest(operation, 1, 1, Tier.CAPACITY, 1, new FencingToken(1, 1), 0, 0, 0, length, data);
    }

    private Chunk chunk(final String ip, final int id) {
        return new Chunk(id, ip, port + id - 1, Health.HEALTHY, AdminState.IN_USE, Isolation.NONE);
    }

    private TcpTransport open(final String role) throws IOException {
        return closeLater(TcpTransport.open(directory(authority, role)));
    }

    /** Returns a client directory that trusts this test's CA, whoever has issued its certificate. */
    private Path directory(final Authority issuer, final String role) throws IOException {
        final Path directory = Files.createTempDirectory(scratch, role);
        final Authority.Issued issued = issuer.client(role);
        Files.copy(authority.ca(), directory.resolve("ca.crt"));
        Files.copy(issued.certificate(), directory.resolve("client.crt"));
        Files.copy(issued.key(), directory.resolve("client.key"));
        return directory;
    }

    private <T extends AutoCloseable> T closeLater(final T resource) {
        opened.add(resource);
        return resource;
    }
}
