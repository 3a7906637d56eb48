package io.stowage.server.admin;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.DrainQueryEncoder;
import io.stowage.codecs.HeadroomQueryEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.RebalanceQueryEncoder;
import io.stowage.codecs.Role;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Reads the local engine's state through the operator's query API. Within one read, replies are cached, so the engine
 * answers each query once however many metrics and findings use it. Not thread-safe.
 */
final class StateReader {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    /**
     * Replies about pools are cached for this multiple of the time that they took, because the engine scans every chunk
     * in one duty cycle to compute them.
     */
    private static final int CACHE_TIME_FACTOR = 100;

    private static final Set<Integer> POOL_QUERIES =
            Set.of(HeadroomQueryEncoder.TEMPLATE_ID, RebalanceQueryEncoder.TEMPLATE_ID, DrainQueryEncoder.TEMPLATE_ID);

    private final StateQueries queries;
    private final Map<ByteBuffer, DirectBuffer> poolReplies = new HashMap<>();
    private long nextPoolsNs = System.nanoTime();

    StateReader(final StateQueries queries) {
        this.queries = queries;
    }

    /**
     * Returns an interface for one round of engine queries, which caches each reply. Costly replies about pools may
     * come from an earlier round. A query throws {@link StowageException} if the engine is too busy to answer.
     */
    BlockingQueries beginRead(final UUID cluster) {
        if (System.nanoTime() - nextPoolsNs >= 0) {
            clearPoolCache();
        }
        final Map<ByteBuffer, DirectBuffer> replies = new HashMap<>();
        return BlockingQueries.over((frame, length) -> {
            final ByteBuffer query = fillHeader(frame, length, cluster);
            return POOL_QUERIES.contains(
                            new MessageHeaderDecoder().wrap(frame, 0).templateId())
                    ? poolReplies.computeIfAbsent(query, first -> measurePools(frame, length))
                    : replies.computeIfAbsent(query, first -> submit(frame, length));
        });
    }

    /** Discards the cached replies about pools, so that the next read computes them again. */
    void clearPoolCache() {
        poolReplies.clear();
    }

    private DirectBuffer measurePools(final DirectBuffer frame, final int length) {
        final long startNs = System.nanoTime();
        final DirectBuffer reply = submit(frame, length);
        final long endNs = System.nanoTime();
        nextPoolsNs = (poolReplies.isEmpty() ? endNs : nextPoolsNs) + CACHE_TIME_FACTOR * (endNs - startNs);
        return reply;
    }

    private DirectBuffer submit(final DirectBuffer frame, final int length) {
        final DirectBuffer reply = queries.submit(frame, length, TIMEOUT_NS);
        if (reply == null) {
            throw new StowageException("the engine did not answer");
        }
        return reply;
    }

    /** Writes the cluster ID and the operator role into a query, and returns a copy of its bytes as a cache key. */
    private static ByteBuffer fillHeader(final MutableDirectBuffer frame, final int length, final UUID cluster) {
        new CommandHeaderEncoder()
                .wrap(frame, MessageHeaderDecoder.ENCODED_LENGTH)
                .clusterHigh(cluster.getMostSignificantBits())
                .clusterLow(cluster.getLeastSignificantBits())
                .role(Role.OPERATOR);
        final byte[] copy = new byte[length];
        frame.getBytes(0, copy);
        return ByteBuffer.wrap(copy);
    }
}
