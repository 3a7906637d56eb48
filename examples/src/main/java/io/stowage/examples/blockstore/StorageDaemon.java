package io.stowage.examples.blockstore;

import com.sun.net.httpserver.HttpServer;
import io.stowage.agent.ChunkDirectory;
import io.stowage.client.ChunkClient;
import io.stowage.client.StowageException;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkState;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.store.tcp.TcpTransport;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The storage daemon of one disk. It registers with Stowage as a chunk, and serves replicas over the SDK's transport.
 * On the next port, it serves shards and the catalog over HTTP ({@link SegmentRequests}).
 *
 * <p>{@code -DfastTier=SIZE} adds a PERFORMANCE tier. A disk stays in the pool in which it first registers.
 */
public final class StorageDaemon implements AutoCloseable {
    private final Disk disk;
    private final ChunkDirectory measurements;
    private final int chunk;
    private final ChunkClient client;
    private final TcpTransport transport = Sessions.transport("agent");
    private final HttpServer http;
    private final Migration migration;

    StorageDaemon(final String fastSize, final String... args) throws IOException {
        final Path directory = Path.of(args[2]);
        disk = new Disk(directory);
        measurements = new ChunkDirectory(directory)
                .offer(Tier.CAPACITY, Volume.parseSize(args[3]), () -> disk.thinBytes(Tier.CAPACITY));
        if (!fastSize.isEmpty()) {
            measurements.offer(Tier.PERFORMANCE, Volume.parseSize(fastSize), () -> disk.thinBytes(Tier.PERFORMANCE));
        }
        measurements.awaitDisk();
        disk.openExisting();
        final int port = Integer.parseInt(args[6]);
        final String rack = args.length > 7 ? args[7] : "rack-1";
        final String pool = args.length > 8 ? args[8] : "";
        client = ChunkClient.connect(new ChunkClient.Context()
                .session(Sessions.to(args[0], args[1]))
                .registration(ChunkRegistration.of(args[4], args[5], port)
                        .withLocation("zone-1", rack)
                        .withPool(pool))
                .directory(directory)
                // awaitDisk has checked the mount, and all segments are files here.
                .emptyDisk(ChunkIdentity.holdsNoData(directory)));
        chunk = client.chunk();
        transport.listen(args[5], port, request -> client.withOwnDisk(() -> disk.serve(request)));
        http = Http.serve(args[5], httpPort(port), new SegmentRequests(client, disk));
        // Only now is it certain that no old daemon still serves this disk.
        migration = new Migration(disk, client);
        System.out.println("chunk " + chunk + " serves " + directory);
    }

    /**
     * Runs until the process is killed, the server refuses the chunk permanently, or the loss of the disk has been
     * reported.
     */
    public static void main(final String... args) throws InterruptedException {
        if (args.length < 7 || args.length > 9) {
            System.err.println("usage: StorageDaemon CHANNEL SECRETS DIRECTORY SIZE NODE IP PORT [RACK [POOL]]");
            System.exit(2);
        }
        Errors.installUncaughtHandler();
        try {
            new StorageDaemon(System.getProperty("fastTier", ""), args).keepAlive();
        } catch (final StowageException | IOException | IllegalArgumentException failure) {
            System.err.println(FileErrors.describe(failure));
        }
        System.exit(1);
    }

    static int httpPort(final int registeredPort) {
        return registeredPort + 1;
    }

    Disk disk() {
        return disk;
    }

    void keepAlive() throws InterruptedException {
        while (client.state() != ChunkState.STOPPED && !client.isDiskGoneTold()) {
            measurements.poll(client);
            client.poll();
            Thread.sleep(50);
        }
        System.err.println("chunk " + chunk + " is lost or removed");
    }

    @Override
    public void close() {
        transport.close();
        http.stop(0);
        migration.close();
        client.close();
        measurements.close();
        disk.close();
    }
}
