package io.stowage.client.internal.cluster;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.Subscription;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ControlledEgressAdapter;
import io.aeron.cluster.client.ControlledEgressListener;
import io.stowage.codecs.wire.LocalReplyStream;
import org.jspecify.annotations.Nullable;

/**
 * Receives the replies of a cluster session through shared memory. The leader sends them that way for the sessions of
 * its own TLS listener, which sets the response channel {@code aeron:ipc}. Session events still come over UDP.
 */
final class LocalReplies implements AutoCloseable {
    private static final int FRAGMENT_LIMIT = 64;

    private final Aeron aeron;
    private final long sessionId;
    private final long registrationId;
    private final ControlledEgressListener listener;
    private @Nullable ControlledEgressAdapter adapter;

    LocalReplies(final AeronCluster session, final ControlledEgressListener listener) {
        this.listener = listener;
        aeron = session.context().aeron();
        sessionId = session.clusterSessionId();
        registrationId = aeron.asyncAddSubscription(CommonContext.IPC_CHANNEL, LocalReplyStream.of(sessionId));
    }

    int poll() {
        if (adapter == null) {
            final Subscription subscription = aeron.getSubscription(registrationId);
            if (subscription == null) {
                return 0;
            }
            adapter = new ControlledEgressAdapter(listener, sessionId, subscription, FRAGMENT_LIMIT);
        }
        return adapter.poll();
    }

    @Override
    public void close() {
        aeron.asyncRemoveSubscription(registrationId);
    }
}
