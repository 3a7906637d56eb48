package io.stowage.server.cluster.service;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.stowage.server.cluster.session.ClusterSession;
import io.stowage.server.cluster.session.ClusterSessions;
import io.stowage.server.relay.BatchLayout;
import io.stowage.server.relay.BatchReader;
import io.stowage.server.relay.RelayedClient;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.agrona.DirectBuffer;

/**
 * Applies the batches in the replicated log, identically on every member. Each request takes the same path as one that
 * has its own entry. Confined to the service thread.
 */
final class BatchEntries implements BatchReader.Handler {
    /** Validates and executes a request. */
    @FunctionalInterface
    interface Requests {
        void onRequest(ClusterSession session, long timestamp, DirectBuffer buffer, int offset, int length);
    }

    /** Where the session ID is, relative to the message that Aeron passes to the service. */
    private static final int SESSION_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH
            + SessionMessageHeaderDecoder.clusterSessionIdEncodingOffset()
            - AeronCluster.SESSION_HEADER_LENGTH;

    private final ClusterSessions sessions;
    private final Consumer<ClusterSession> opener;
    private final Requests requests;
    private final ObjLongConsumer<ClusterSession> closer;
    private final BatchReader reader = new BatchReader();
    private long timestamp;

    BatchEntries(
            final ClusterSessions sessions,
            final Consumer<ClusterSession> opener,
            final Requests requests,
            final ObjLongConsumer<ClusterSession> closer) {
        this.sessions = sessions;
        this.opener = opener;
        this.requests = requests;
        this.closer = closer;
    }

    /** Returns whether a message of a session that Aeron does not know is a batch. */
    static boolean isBatch(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + SESSION_OFFSET, ByteOrder.LITTLE_ENDIAN) == BatchLayout.SESSION_ID;
    }

    /** Applies a batch, and returns the number of its records, or 0 if it is malformed. */
    int apply(final long entryTimestamp, final DirectBuffer buffer, final int offset, final int length) {
        timestamp = entryTimestamp;
        return reader.read(buffer, offset, length, this);
    }

    /** Closes all batched sessions when a term begins, because their connections were to the previous leader. */
    void closeAll(final long entryTimestamp) {
        for (int i = sessions.size() - 1; i >= 0; i--) {
            if (sessions.at(i).isBatched()) {
                closer.accept(sessions.at(i), entryTimestamp);
            }
        }
    }

    @Override
    public void onOpen(final int client, final RelayedClient identity) {
        if (sessions.byClientNumber(client) == null) {
            opener.accept(new ClusterSession(sessions.assignId(), client, identity));
        }
    }

    @Override
    public void onRequest(final int client, final DirectBuffer buffer, final int offset, final int length) {
        final ClusterSession session = sessions.byClientNumber(client);
        if (session != null) {
            requests.onRequest(session, timestamp, buffer, offset, length);
        }
    }

    @Override
    public void onClose(final int client) {
        final ClusterSession session = sessions.byClientNumber(client);
        if (session != null) {
            closer.accept(session, timestamp);
        }
    }
}
