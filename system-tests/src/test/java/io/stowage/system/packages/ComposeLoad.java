package io.stowage.system.packages;

import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.common.config.Settings;
import io.stowage.server.config.Key;
import io.stowage.system.load.AcknowledgedSpace;
import io.stowage.system.load.BackgroundChunks;
import io.stowage.system.load.FaultClients;
import io.stowage.system.load.ReservationLoad;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The clients of {@link ComposeIT} and {@link KubernetesIT}, which run in a container on the members' network. The program takes commands from standard input,
 * and answers each with a line that starts with {@code ok}.
 *
 * <ul>
 *   <li>{@code reserve}: reserves and frees space until the next line, and then verifies that all acknowledged requests have taken effect.
 *   <li>{@code fill}: writes so much log that the members reach their memory limit.
 * </ul>
 */
final class ComposeLoad {
    private static final int EM = 1;
    private static final int ROUND_REPLIES = 1_000;

    /** More than the limit, so that the page cache of the log alone must be reclaimed. */
    private static final long FILL_BYTES = PodmanHost.MEMORY_LIMIT_BYTES * 9 / 8;

    private ComposeLoad() {}

    public static void main(final String[] args) {
        try (BlockingOperator operator = operator()) {
            operator.configure(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, TimeUnit.MINUTES.toMillis(4))
                    .orThrow();
            operator.connectEm(EM, 1).outcome().orThrow();
        }
        final Random random = new Random(Long.parseLong(args[0]));
        final AcknowledgedSpace space = new AcknowledgedSpace();
        try (BackgroundChunks chunks = new BackgroundChunks(
                IntStream.rangeClosed(1, 4).mapToObj(ComposeLoad::chunk).toList())) {
            for (String command = IO.readln(); command != null; command = IO.readln()) {
                chunks.awaitAlive();
                IO.println("ok: " + (command.equals("fill") ? fill() : reserve(space, random)));
            }
        }
    }

    private static String reserve(final AcknowledgedSpace space, final Random random) {
        try (ReservationLoad load = new ReservationLoad(session("operator", Role.OPERATOR), random, space, EM, 1)) {
            load.run(ROUND_REPLIES);
            IO.println("ok: reserving");
            final CompletableFuture<String> stop = CompletableFuture.supplyAsync(IO::readln);
            while (!stop.isDone()) {
                // Short rounds, because an outage may last longer than one round is allowed to.
                final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
                load.run(Integer.MAX_VALUE, () -> System.nanoTime() - endNs > 0);
            }
            load.run(load.replies() + ROUND_REPLIES);
            load.awaitReplies();
            try (BlockingOperator operator = operator()) {
                space.reconcile(operator, EM);
            }
            return load.replies() + " acknowledged, longest gap " + TimeUnit.NANOSECONDS.toMillis(load.longestGapNs())
                    + " ms";
        }
    }

    /** Sends large commands for an unknown extent manager, which are replicated and journalled before the engine refuses them. */
    private static String fill() {
        final int thick = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
        final int[] segments = new int[60_000];
        try (BlockingOperator operator = operator()) {
            long position = 0;
            while (position < FILL_BYTES) {
                final long next =
                        operator.free(EM + 1, 1, 1, thick, 4096, segments).position();
                if (next - position < (long) Integer.BYTES * segments.length) {
                    throw new AssertionError("the log grew only from " + position + " to " + next);
                }
                position = next;
            }
            return position + " bytes of log";
        }
    }

    private static ChunkClient.Context chunk(final int node) {
        return new ChunkClient.Context()
                .withoutStoredId()
                .session(session("agent", Role.CHUNK).incarnation(1))
                .registration(new ChunkRegistration(
                        "node-" + node, "127.0.1." + node, "zone-1", "rack-" + node, "", 10_201, "", 0, 0))
                .probe(measurement -> measurement.tier(Tier.CAPACITY, FaultClients.CAPACITY_BYTES, 0, 0, 0));
    }

    private static BlockingOperator operator() {
        return BlockingOperator.connect(session("operator", Role.OPERATOR), FaultClients.TIMEOUT_NS);
    }

    private static SessionContext session(final String client, final Role role) {
        final Path files = Path.of("/clients", client);
        final Path ca = files.resolve("ca.crt");
        final SessionContext session = new SessionContext();
        if (Files.exists(files.resolve("client.crt"))) {
            session.tls(new TlsConnector(new TlsFiles(ca, files.resolve("client.crt"), files.resolve("client.key"))));
        } else {
            session.tls(new TlsConnector(new TlsFiles(ca, null, null))).secretsFile(files.resolve("secrets"));
        }
        return session.channel(Settings.ofFile(files.resolve(Settings.FILE)).string(Key.CLIENT_CONNECT))
                .role(role)
                .errorHandler(error -> System.err.println(client + ": " + error))
                .connectTimeoutNs(FaultClients.TIMEOUT_NS);
    }
}
