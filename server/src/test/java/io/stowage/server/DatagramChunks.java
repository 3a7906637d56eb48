package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Tier;
import io.stowage.server.config.IdleStrategyKind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;

/** A group of chunk clients, each on its own node, all polled by the calling thread. */
public final class DatagramChunks implements AutoCloseable {
    private static final long TEBIBYTE = 1L << 40;

    private final List<ChunkClient> clients = new ArrayList<>();
    private final BitSet acked = new BitSet();

    /** Creates an empty group. */
    public DatagramChunks() {}

    /** Adds a chunk that starts connecting to the channel with the given secret. */
    public ChunkClient add(final String channel, final byte[] secret) {
        return add(new SessionContext().channel(channel).secretSupplier(secret::clone));
    }

    /** Adds a chunk that starts connecting with the given session settings, which may name any kind of channel. */
    public ChunkClient add(final SessionContext session) {
        final int number = clients.size();
        final ChunkClient client = ChunkClient.asyncConnect(new ChunkClient.Context()
                .withoutStoredId()
                .session(session.incarnation(1).errorHandler(lost -> {}))
                .registration(new ChunkRegistration(
                        "n" + number, "10.0.0." + (number + 1), "z1", "r1", "", 10_201, "", TEBIBYTE, 0))
                .listener(new ChunkListener() {
                    @Override
                    public void onAck(
                            final long fence, final Health health, final AdminState state, final Isolation isolation) {
                        acked.set(number);
                    }
                })
                .probe(measurement -> measurement.tier(Tier.CAPACITY, TEBIBYTE, 0, 0, 0)));
        clients.add(client);
        return client;
    }

    /** Waits until every chunk has received a new keepalive acknowledgement. */
    public void awaitAcks() {
        acked.clear();
        await(() -> acked.cardinality() == clients.size());
    }

    /** Polls all chunks until the condition holds. Fails after two minutes. */
    public void await(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(120);
        final IdleStrategy idle = IdleStrategyKind.BACKOFF.create();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadlineNs)
                    .as("late, acked so far: %s", acked)
                    .isNegative();
            idle.idle(clients.stream().mapToInt(ChunkClient::poll).sum());
        }
    }

    /** Returns the chunk IDs, with 0 for a chunk that is not registered yet. */
    public List<Integer> ids() {
        return clients.stream().map(ChunkClient::chunk).toList();
    }

    @Override
    public void close() {
        clients.forEach(ChunkClient::close);
    }
}
