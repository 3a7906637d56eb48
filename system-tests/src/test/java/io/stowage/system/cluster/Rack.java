package io.stowage.system.cluster;

import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.server.session.SecretsFile;
import io.stowage.system.load.BackgroundChunks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Simulates racks of chunks that send keepalives by datagrams. A rack can also run as a separate process, so that a
 * test can kill it.
 */
final class Rack {
    static final int NODES = 5;
    static final int CHUNKS_PER_NODE = 4;
    static final int CHUNKS = NODES * CHUNKS_PER_NODE;
    static final String ALIVE = "the rack is alive";

    private static final long CAPACITY_BYTES = 1L << 40;
    private static final int FIRST_PORT = 10_201;

    /** How long the process runs unless it is killed: longer than any test. */
    private static final Duration LIFETIME = Duration.ofMinutes(15);

    private Rack() {}

    /**
     * Runs the chunks of one rack until the process is killed, or for 15 minutes.
     *
     * @param args channel of the server, number of the rack, file with the secrets.
     */
    public static void main(final String[] args) throws InterruptedException {
        final byte[] secret =
                Objects.requireNonNull(SecretsFile.read(Path.of(args[2])).of(Role.CHUNK));
        try (BackgroundChunks rack = start(args[0], secret, Integer.parseInt(args[1]), 1)) {
            rack.awaitAlive();
            System.out.println(ALIVE);
            Thread.sleep(LIFETIME);
        }
    }

    /**
     * Starts the chunks of {@code racks} consecutive racks in this process, beginning with rack number {@code first}.
     */
    static BackgroundChunks start(final String channel, final byte[] secret, final int first, final int racks) {
        return new BackgroundChunks(IntStream.range(first * CHUNKS, (first + racks) * CHUNKS)
                .mapToObj(index -> chunk(channel, secret, index))
                .toList());
    }

    private static ChunkClient.Context chunk(final String channel, final byte[] secret, final int index) {
        final int rack = index / CHUNKS;
        final int node = index % CHUNKS / CHUNKS_PER_NODE;
        return new ChunkClient.Context()
                .withoutStoredId()
                .session(new SessionContext()
                        .channel(channel)
                        .secretSupplier(secret::clone)
                        .incarnation(1)
                        .errorHandler(expected -> {}))
                .registration(new ChunkRegistration(
                        "node-" + rack + "-" + node,
                        "10.0." + rack + '.' + (node + 1),
                        "zone-1",
                        "rack-" + rack,
                        "",
                        FIRST_PORT + index % CHUNKS_PER_NODE,
                        "",
                        0,
                        0))
                .probe(measurement -> measurement.tier(Tier.CAPACITY, CAPACITY_BYTES, 0, 0, 0));
    }
}
