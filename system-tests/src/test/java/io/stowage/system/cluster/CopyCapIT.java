package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.ExtentManagerClient;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.load.BackgroundChunks;
import io.stowage.system.load.FaultClients;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the cap on a node's copies holds when the leader of three members is killed. All copies read one chunk. */
@Tag("long")
@Timeout(300)
class CopyCapIT implements ExtentListener {
    private static final int THICK = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
    private static final int MISSING = 1_000_000;
    private static final long SEGMENT_BYTES = 16 << 20;
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(3);

    /** A reposition's number is the time of its grant. Those of one millisecond are numbered ahead, by at most this. */
    private static final long NUMBERS_AHEAD_MS = 32;

    @TempDir
    private Path scratch;

    private final List<Long> grantedAtMs = new ArrayList<>();
    private final Queue<Reposition> running = new ArrayDeque<>();
    private final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
    private MemberFleet members;
    private FaultClients clients;
    private BackgroundChunks chunks;
    private ExtentManagerClient client;
    private int source;

    @BeforeEach
    void start() {
        members = new MemberFleet(scratch, "limits.chunks=64", "limits.nodes=16");
        clients = FaultClients.withLivenessTimeout(TimeUnit.SECONDS.toNanos(10));
        clients.secrets(members::secret);
        members.awaitLeader();
        chunks = Rack.start(members.datagramChannel(), members.secret(Role.CHUNK), 0, 1);
        chunks.awaitAlive();
        try (BlockingOperator operator = operator()) {
            source = operator.chunks().stream().mapToInt(ChunkRow::chunk).min().orElseThrow();
        }
        client = ExtentManagerClient.asyncConnect(new ExtentManagerClient.Context()
                .withoutTableIdentity()
                .session(clients.session(members.channel(), Role.EXTENT_MANAGER)
                        .senderId(1)
                        .incarnation(1))
                .listener(this));
        await(client::isReady);
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(client, chunks, clients, members);
    }

    @Test
    void shouldKeepThePaceThroughAFailover() {
        final long cap = 2 * SEGMENT_BYTES;
        final int segments = 120;
        cap(cap);
        for (int i = 0; i < segments; i++) {
            rebuild();
        }

        await(() -> grantedAtMs.size() >= segments / 2);
        members.process(members.awaitLeader()).kill();
        await(() -> grantedAtMs.size() >= segments);

        for (int first = 0; first < segments; first++) {
            for (int last = first; last < segments; last++) {
                final long periodMs = grantedAtMs.get(last) - grantedAtMs.get(first) + NUMBERS_AHEAD_MS;
                assertThat((double) (last - first + 1) * SEGMENT_BYTES)
                        .as("copies %d to %d in %d ms", first, last, periodMs)
                        .isLessThanOrEqualTo(0.96 * cap * (periodMs + 3_000) / 1_000 + 2 * SEGMENT_BYTES);
            }
        }
        // How long a failover takes depends on the machine. The simulator asserts the share of the cap.
        final int afterBurst = 10;
        System.out.printf(
                "through a failover: %.1f %% of the cap%n",
                100.0
                        * (segments - 1 - afterBurst)
                        * SEGMENT_BYTES
                        * 1_000
                        / (grantedAtMs.getLast() - grantedAtMs.get(afterBurst))
                        / cap);
    }

    @Test
    void shouldRememberWhatANodeOwesUntilTheCapIsRaised() {
        cap(1_024);
        rebuild();
        await(() -> grantedAtMs.size() == 1);

        members.process(members.awaitLeader()).kill();
        final Reposition next = rebuild();
        await(() -> next.refusal() == ResultCode.NO_SLOT || grantedAtMs.size() > 1);
        assertThat(grantedAtMs).hasSize(1);

        cap(SEGMENT_BYTES);
        await(() -> grantedAtMs.size() == 2);
    }

    private Reposition rebuild() {
        final Reposition segment = Reposition.recover(THICK, MISSING)
                .replicas(2)
                .segmentBytes(SEGMENT_BYTES)
                .sources(source);
        client.repositions().add(segment);
        return segment;
    }

    private void cap(final long bytesPerSecond) {
        try (BlockingOperator operator = operator()) {
            operator.configure(ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE, bytesPerSecond)
                    .orThrow();
        }
    }

    private BlockingOperator operator() {
        return BlockingOperator.connect(clients.session(members.channel(), Role.OPERATOR), FaultClients.TIMEOUT_NS);
    }

    private void await(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            idle.idle(client.poll());
            while (!running.isEmpty()) {
                client.endReposition(running.remove(), true);
            }
            assertThat(System.nanoTime() - deadlineNs)
                    .as("timed out after %d copies", grantedAtMs.size())
                    .isNegative();
        }
    }

    @Override
    public void onReposition(final Reposition reposition) {
        grantedAtMs.add(reposition.number());
        running.add(reposition);
    }

    @Override
    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        return ReserveAction.ABANDON;
    }
}
