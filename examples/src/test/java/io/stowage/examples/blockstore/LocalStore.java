package io.stowage.examples.blockstore;

import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.examples.SmallServer;
import io.stowage.faults.FreePorts;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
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
    final Path directory;
    final int port = FreePorts.inARow(10) + 1;

    private final StandaloneServer server;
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
        final Chunk chunk = new Chunk(1, "127.0.0.1", port, Health.HEALTHY, AdminState.IN_USE, Isolation.NONE);
        return new Daemons(manager, () -> {})
                .send(
                        chunk,
                        new SegmentRequest(operation, manager, 1, Tier.CAPACITY, 1, token, 0, 0, 0, 0, new byte[0]));
    }

    Path disk(final int n) {
        return directory.resolve("disk" + n);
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
        server.close();
    }
}
