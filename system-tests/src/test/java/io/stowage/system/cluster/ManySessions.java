package io.stowage.system.cluster;

import io.stowage.client.ChunkClient;
import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkState;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.load.FaultClients;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * Opens a given number of chunk sessions with a cluster and kills its leader. Every chunk must then get its keepalives
 * acknowledged again.
 */
public final class ManySessions {
    private static final int CONCURRENT_HANDSHAKES = 32;
    private static final int CHUNKS_PER_NODE = 64;
    private static final int FIRST_PORT = 10_201;
    private static final long CAPACITY_BYTES = 1L << 40;
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(15);
    private static final double NS_PER_SECOND = 1e9;

    private final Path scratch;
    private final int count;
    private final int heartbeatSeconds;
    private final List<Chunk> chunks = new ArrayList<>();
    private final IdleStrategy idle = new BackoffIdleStrategy();
    private int next;

    /**
     * Prepares a failover test with {@code count} chunk sessions.
     *
     * @param heartbeatSeconds the timeout after which members and clients consider the leader dead. A machine that
     *     stalls processes for seconds needs more than the default.
     */
    public ManySessions(final Path scratch, final int count, final int heartbeatSeconds) {
        this.scratch = scratch;
        this.count = count;
        this.heartbeatSeconds = heartbeatSeconds;
    }

    /**
     * The results of a run.
     *
     * @param sessions the number of open sessions.
     * @param openedNs the time that opening all sessions took.
     * @param firstNs the time from the kill to the first acknowledgement.
     * @param allNs the time from the kill until every chunk had an acknowledgement.
     * @param survived the number of sessions that survived the failover; the others reconnected.
     */
    public record Counts(int sessions, long openedNs, long firstNs, long allNs, int survived) {
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%,d sessions opened in %.1f s; after the leader's death the first was answered in %.1f s, the last in %.1f s;"
                            + " %,d went on in the session that they had",
                    sessions,
                    openedNs / NS_PER_SECOND,
                    firstNs / NS_PER_SECOND,
                    allNs / NS_PER_SECOND,
                    survived);
        }
    }

    public Counts run() {
        final int nodes = count / CHUNKS_PER_NODE + 8;
        try (MemberFleet members = new MemberFleet(
                        scratch,
                        "limits.chunks=" + (count + 8),
                        "limits.nodes=" + nodes,
                        "limits.domains=" + 4 * nodes,
                        "cluster.election-timeout=" + heartbeatSeconds + "s");
                FaultClients clients = FaultClients.withLivenessTimeout(TimeUnit.SECONDS.toNanos(heartbeatSeconds))) {
            clients.secrets(members::secret);
            members.awaitLeader();
            try {
                return run(members, clients);
            } finally {
                CloseHelper.closeAll(chunks);
            }
        }
    }

    private Counts run(final MemberFleet members, final FaultClients clients) {
        final long startNs = System.nanoTime();
        await("not all sessions were opened", () -> openMore(clients, members.channel()));
        final long openedNs = System.nanoTime() - startNs;

        members.awaitCaughtUp();
        chunks.forEach(Chunk::startTracking);
        members.process(members.awaitLeader()).kill();
        final long killedNs = System.nanoTime();
        await("replies did not resume", () -> chunks.stream().anyMatch(Chunk::hasRecovered));
        final long firstNs = System.nanoTime() - killedNs;
        await("not all were answered again", () -> chunks.stream().allMatch(Chunk::hasRecovered));
        final long allNs = System.nanoTime() - killedNs;
        final long survived =
                chunks.stream().filter(chunk -> !chunk.isInterrupted).count();
        return new Counts(count, openedNs, firstNs, allNs, Math.toIntExact(survived));
    }

    /**
     * Starts to open more chunk sessions, with a limit on concurrent handshakes. Returns true once all planned sessions
     * are open and their chunks are registered.
     */
    private boolean openMore(final FaultClients clients, final String channel) {
        final long opening = chunks.stream()
                .filter(chunk -> chunk.client.state() != ChunkState.ALIVE)
                .count();
        for (long i = opening; i < CONCURRENT_HANDSHAKES && next < count; i++) {
            chunks.add(new Chunk(clients, channel, next++));
        }
        return next == count && opening == 0 && chunks.size() == count;
    }

    private void await(final String failureMessage, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            int workCount = 0;
            for (final Chunk chunk : chunks) {
                workCount += chunk.poll();
            }
            idle.idle(workCount);
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError(failureMessage + ": " + progress());
            }
        }
    }

    private String progress() {
        return chunks.stream().filter(Chunk::hasRecovered).count() + " of " + count
                + " were answered after the kill; states "
                + chunks.stream().collect(Collectors.groupingBy(chunk -> chunk.client.state(), Collectors.counting()))
                + "; last errors "
                + chunks.stream().collect(Collectors.groupingBy(chunk -> chunk.lastError, Collectors.counting()));
    }

    /** A chunk client that tracks its acknowledgements and leader changes since the kill. */
    private static final class Chunk implements ChunkListener, AutoCloseable {
        private final ChunkClient client;
        private String lastError = "none";
        private boolean isTracking;
        private boolean isInterrupted;
        private int leaderChanges;
        private int acksSince;

        Chunk(final FaultClients clients, final String channel, final int index) {
            final int node = index / CHUNKS_PER_NODE;
            client = ChunkClient.asyncConnect(new ChunkClient.Context()
                    .withoutStoredId()
                    .session(clients.session(channel, Role.CHUNK)
                            .incarnation(1)
                            .errorHandler(error -> lastError = String.valueOf(error.getMessage())))
                    .registration(new ChunkRegistration(
                            "node-" + node,
                            "10.0." + (node >> 8) + '.' + (node & 0xFF),
                            "zone-1",
                            "rack-" + node,
                            "",
                            FIRST_PORT + index % CHUNKS_PER_NODE,
                            "",
                            0,
                            0))
                    .probe(measurement -> measurement.tier(Tier.CAPACITY, CAPACITY_BYTES, 0, 0, 0))
                    .listener(this));
        }

        void startTracking() {
            isTracking = true;
            leaderChanges = 0;
            acksSince = 0;
        }

        int poll() {
            final int workCount = client.poll();
            if (isTracking && client.state() != ChunkState.ALIVE) {
                isInterrupted = true;
                acksSince = 0;
            }
            return workCount;
        }

        /**
         * Returns whether, since the leader was killed, the chunk has had a keepalive acknowledged by the new leader or
         * in a new session. Late replies from the killed leader do not count.
         */
        boolean hasRecovered() {
            return acksSince > 0 && (leaderChanges > 0 || isInterrupted);
        }

        @Override
        public void onAck(
                final long fence, final Health health, final AdminState adminState, final Isolation isolation) {
            acksSince += isTracking ? 1 : 0;
        }

        @Override
        public void onLeaderChange(final int memberId) {
            leaderChanges++;
            acksSince = 0;
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
