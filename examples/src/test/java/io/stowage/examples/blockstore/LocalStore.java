package io.stowage.examples.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.SegmentStorage;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.examples.SmallServer;
import io.stowage.faults.FreePorts;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.store.tcp.TcpTransport;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * Runs a server, storage daemons and the volumes in the test's process. No thread polls the keeper between requests.
 */
final class LocalStore implements AutoCloseable {
    /** Behind the header and the first checksums in a file of {@code FileStorage}. */
    private static final int FIRST_DATA_POSITION = 36 << 10;

    final Path directory;
    final int port = FreePorts.inARow(10) + 1;

    private final StandaloneServer server;
    private final TcpTransport transport = TcpTransport.insecure();
    private final List<StorageDaemon> daemons = new ArrayList<>();
    private final List<Future<?>> daemonLoops = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private long clockMs = 1_000;
    private Volumes volumes;

    /**
     * Starts a server, {@code disks} storage daemons of capacity {@code size} each, and the volumes. Disk N becomes
     * chunk N on node N.
     */
    LocalStore(final Path directory, final int disks, final String size) throws IOException {
        this(directory, disks, size, "");
    }

    /** Also gives each disk a fast tier, unless {@code fastSize} is empty. */
    LocalStore(final Path directory, final int disks, final String size, final String fastSize) throws IOException {
        this.directory = directory;
        final Secrets secrets = Secrets.generate(new SecureRandom());
        SecretsFile.write(secretsFile(Role.CHUNK), secrets.only(Role.CHUNK));
        SecretsFile.write(secretsFile(Role.EXTENT_MANAGER), secrets.only(Role.EXTENT_MANAGER));
        SecretsFile.write(secretsFile(Role.OPERATOR), secrets.only(Role.OPERATOR));
        server = SmallServer.launch(directory.resolve("server"), secrets);
        for (int n = 1; n <= disks; n++) {
            final StorageDaemon daemon = new StorageDaemon(
                    fastSize,
                    "datagram:localhost:" + server.datagramPort(),
                    secretsFile(Role.CHUNK).toString(),
                    disk(n).toString(),
                    size,
                    "node" + n,
                    "127.0.0." + n,
                    String.valueOf(portOf(disk(n))));
            daemons.add(daemon);
            daemonLoops.add(threads.submit(() -> {
                daemon.keepAlive();
                return daemon;
            }));
        }
        volumes = connect();
    }

    /** An existing disk keeps its port. At another, it would be refused until its old session had timed out. */
    private int portOf(final Path disk) throws IOException {
        final ChunkIdentity identity = Files.exists(disk) ? ChunkIdentity.read(disk) : null;
        return identity == null ? port : identity.port();
    }

    Volumes volumes() {
        return volumes;
    }

    /** Returns a future that completes when the daemon of a disk would exit. */
    Future<?> daemonLoop(final int n) {
        return daemonLoops.get(n - 1);
    }

    /** Sends a request of the SDK for extent 1 to the first daemon. */
    CompletableFuture<SegmentReply> send(final Operation operation, final int manager, final FencingToken token) {
        return transport.send(
                chunk(1), new SegmentRequest(operation, manager, 1, Tier.CAPACITY, 1, token, 0, 0, 0, 0, new byte[0]));
    }

    Chunk chunk(final int n) {
        return new Chunk(n, "127.0.0." + n, port, Health.HEALTHY, AdminState.IN_USE, Isolation.NONE);
    }

    Path disk(final int n) {
        return directory.resolve("disk" + n);
    }

    /** Returns the file of a thin segment of extent manager 1. */
    Path thinFile(final int n, final long extent) {
        return disk(n).resolve("manager-1/capacity/thin/" + extent + "@" + n);
    }

    /** Inverts a byte of a thin segment, within its first 4 MiB. */
    void damage(final int n, final long extent, final int offset) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(thinFile(n, extent).toFile(), "rw")) {
            file.seek(FIRST_DATA_POSITION + offset);
            final int stored = file.read();
            file.seek(FIRST_DATA_POSITION + offset);
            file.write(~stored);
        }
    }

    long thinBytes() {
        return daemons.stream()
                .mapToLong(each -> each.disk().thinBytes(Tier.CAPACITY))
                .sum();
    }

    /** Returns the version of a segment of extent manager 1 in the capacity tier. */
    SegmentVersion version(final int n, final long extent) throws IOException {
        synchronized (daemons.get(n - 1).disk().lockOf(extent)) {
            return SegmentVersion.unpack(
                    storage(n).generation(address(n, extent).request()));
        }
    }

    void setVersion(final int n, final long extent, final SegmentVersion version) throws IOException {
        synchronized (daemons.get(n - 1).disk().lockOf(extent)) {
            storage(n).write(address(n, extent).write(version, 0, new byte[0]));
        }
    }

    /** Overwrites the start of a segment, and keeps its version. */
    void write(final SegmentAddress address, final byte[] data) throws IOException {
        final Disk disk = daemons.get(address.chunk() - 1).disk();
        synchronized (disk.lockOf(address.extent())) {
            final SegmentStorage storage = disk.manager(1).storage(address.tier());
            storage.write(address.write(SegmentVersion.unpack(storage.generation(address.request())), 0, data));
        }
    }

    /** Returns the first bytes of a segment of extent manager 1 in the capacity tier. */
    byte[] content(final int n, final long extent, final int length) throws IOException {
        synchronized (daemons.get(n - 1).disk().lockOf(extent)) {
            return Arrays.copyOf(storage(n).read(address(n, extent).read(0, length)), length);
        }
    }

    /** Turns a segment into a file of 0.8 that has its version, and the given data. */
    void replaceByOldFile(final SegmentAddress address, final byte[] data) throws IOException {
        final Disk disk = daemons.get(address.chunk() - 1).disk();
        final Path old = disk.directory().resolve(address.tier() == Tier.PERFORMANCE ? "fast/thick" : "thin");
        synchronized (disk.lockOf(address.extent())) {
            final SegmentStorage storage = disk.manager(1).storage(address.tier());
            final ByteBuffer content = ByteBuffer.allocate(Long.BYTES + data.length)
                    .putLong(storage.generation(address.request()))
                    .put(data);
            Files.write(
                    Files.createDirectories(old).resolve("1-" + address.chunk() + "-" + address.extent()),
                    content.array());
            disk.manager(1).storage(address.tier()).files().delete(address.request());
        }
    }

    void configure(final List<ConfigKey> keys, final long value) {
        final SessionContext session = Sessions.to(
                        "aeron:ipc", secretsFile(Role.OPERATOR).toString())
                .aeronDirectoryName(server.aeronDirectoryName());
        try (BlockingOperator operator = BlockingOperator.connect(session, TimeUnit.MINUTES.toNanos(2))) {
            keys.forEach(
                    key -> assertThat(operator.configure(key, value).isOk()).isTrue());
        }
    }

    private SegmentStorage storage(final int n) throws IOException {
        return daemons.get(n - 1).disk().manager(1).storage(Tier.CAPACITY);
    }

    private static SegmentAddress address(final int n, final long extent) {
        return new SegmentAddress(1, n, Tier.CAPACITY, extent);
    }

    private Path secretsFile(final Role role) {
        return directory.resolve("secrets." + role);
    }

    Path table() {
        return directory.resolve("table");
    }

    /** Starts the volumes again, after the caller has closed them. */
    Volumes restart() throws IOException {
        volumes = connect();
        return volumes;
    }

    /** Returns a session whose clock is further behind with each call. */
    SessionContext session() {
        return Sessions.to("aeron:ipc", secretsFile(Role.EXTENT_MANAGER).toString())
                .aeronDirectoryName(server.aeronDirectoryName())
                .connectTimeoutNs(TimeUnit.MINUTES.toNanos(2))
                .senderId(1)
                .incarnation(--clockMs);
    }

    private Volumes connect() throws IOException {
        try {
            return VolumeService.open(this::session, table().toString());
        } catch (final InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
        CloseHelper.close(volumes);
        CloseHelper.closeAll(daemons);
        transport.close();
        server.close();
    }
}
