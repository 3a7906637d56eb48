package io.stowage.bench.daemons;

import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkState;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import org.agrona.CloseHelper;

/** A fleet of real chunk clients. One thread polls them all. */
public final class Daemons implements AutoCloseable {
    /** The number of chunks on each node. */
    public static final int CHUNKS_PER_NODE = 4;

    private static final int FIRST_PORT = 10_201;
    private static final long CAPACITY = 1L << 40;

    /** The poll interval, well below the keepalive interval of two seconds. */
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** With large nodes, the time per round for those that are connecting, so that the others' keepalives stay on time. */
    private static final long CONNECTING_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long SERVED_ROUND_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long NODE_STEP_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final List<ChunkClient> clients = new ArrayList<>();
    private final BitSet acked = new BitSet();
    private final long lateNs;
    private final int perNode;
    private final long[] polledNs;
    private long nextRoundNs = System.nanoTime();
    private int nextNode;
    private long polls;
    private long acks;
    private long lost;
    private long servedErrors;
    private String lastError = "";

    /** Starts connecting. {@code sessions} creates the session settings of a chunk from the number of its node. */
    public Daemons(final int count, final int perNode, final IntFunction<SessionContext> sessions, final int lateMs) {
        this.perNode = perNode;
        polledNs = new long[Math.ceilDiv(count, perNode)];
        lateNs = TimeUnit.MILLISECONDS.toNanos(lateMs);
        for (int i = 0; i < count; i++) {
            clients.add(client(i, sessions));
        }
    }

    private ChunkClient client(final int number, final IntFunction<SessionContext> sessions) {
        final int node = number / perNode;
        return ChunkClient.asyncConnect(new ChunkClient.Context()
                .withoutStoredId()
                .session(sessions.apply(node).errorHandler(error -> onError(number, error)))
                .registration(new ChunkRegistration(
                        "n" + node,
                        "10." + (node >> 16) + "." + (node >> 8 & 0xFF) + "." + (node & 0xFF),
                        "z" + node % 3,
                        "r" + node % 60,
                        "",
                        FIRST_PORT + number % perNode,
                        "",
                        CAPACITY,
                        0))
                .probe(measurement -> measurement.tier(Tier.CAPACITY, CAPACITY, 0, 0, 0))
                .listener(new ChunkListener() {
                    @Override
                    public void onAck(
                            final long fence, final Health health, final AdminState state, final Isolation isolation) {
                        acks++;
                        acked.set(number);
                    }
                }));
    }

    private void onError(final int number, final Throwable error) {
        lost++;
        servedErrors += acked.get(number) ? 1 : 0;
        lastError = String.valueOf(error.getMessage());
    }

    /** Returns the latest error message of any daemon, or an empty string. */
    public String lastError() {
        return lastError;
    }

    /** Waits until the next poll is due, then polls the chunk clients. */
    public void round() {
        while (System.nanoTime() - nextRoundNs < 0) {
            LockSupport.parkNanos(nextRoundNs - System.nanoTime());
        }
        final long startNs = System.nanoTime();
        long leftNs = CONNECTING_NS;
        for (int node = 0; node < polledNs.length; node++) {
            final int end = Math.min((node + 1) * perNode, clients.size());
            final boolean isServed = acked.get(node * perNode, end).cardinality() == end - node * perNode
                    && clients.get(end - 1).state() == ChunkState.ALIVE;
            final long beginNs = System.nanoTime();
            if (perNode == CHUNKS_PER_NODE || (isServed ? beginNs - polledNs[node] >= SERVED_ROUND_NS : leftNs > 0)) {
                clients.subList(node * perNode, end).forEach(ChunkClient::poll);
                polls += end - node * perNode;
                polledNs[node] = beginNs;
                leftNs -= isServed ? 0 : System.nanoTime() - beginNs;
            }
        }
        nextRoundNs = startNs + Math.max(ROUND_NS, System.nanoTime() - startNs) + lateNs;
    }

    /**
     * Waits briefly, and polls the chunks of the next node. Unlike {@link #round}, this does not send the keepalives of all nodes in
     * one burst, which separate machines would not do either.
     */
    public void pollNextNode() {
        LockSupport.parkNanos(NODE_STEP_NS);
        for (int i = nextNode * perNode; i < Math.min((nextNode + 1) * perNode, clients.size()); i++) {
            clients.get(i).poll();
            polls++;
        }
        nextNode = (nextNode + 1) % polledNs.length;
    }

    long polls() {
        return polls;
    }

    /** Returns whether every daemon has received an acknowledgement since {@link #resetAcks}. */
    public boolean areAllAcked() {
        return acked.cardinality() == clients.size();
    }

    int ackedCount() {
        return acked.cardinality();
    }

    void resetAcks() {
        // Consume acknowledgements that a killed server had already sent.
        clients.forEach(ChunkClient::poll);
        acked.clear();
    }

    long acks() {
        return acks;
    }

    /** Returns the number of lost sessions and failed connection attempts. */
    long lost() {
        return lost;
    }

    /** Returns the number of errors of daemons that had already been acknowledged. */
    long servedErrors() {
        return servedErrors;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(clients);
    }
}
