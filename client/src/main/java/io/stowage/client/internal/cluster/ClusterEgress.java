package io.stowage.client.internal.cluster;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ControlledEgressListener;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Receives a cluster's messages and passes them to the handler given to {@link #poll}. Outside a poll, or while a
 * leader change has not been consumed by {@link #takeLeaderChange}, messages stay in the stream and are delivered
 * later.
 */
final class ClusterEgress implements ControlledEgressListener, AutoCloseable {
    private static final ControlledFragmentHandler NO_HANDLER = (buffer, offset, length, header) -> Action.ABORT;

    private ControlledFragmentHandler frames = NO_HANDLER;
    private boolean leaderChanged;
    private String closeDetail = "";
    private @Nullable LocalReplies local;

    /** Receives the session's replies through shared memory. */
    void receiveLocally(final AeronCluster session) {
        close();
        local = new LocalReplies(session, this);
    }

    @Override
    public void close() {
        CloseHelper.close(local);
        local = null;
    }

    /** Polls a session and passes its frames to the handler. */
    int poll(final AeronCluster session, final ControlledFragmentHandler handler) {
        frames = handler;
        final int work = (local == null ? 0 : local.poll()) + session.controlledPollEgress();
        frames = NO_HANDLER;
        return work;
    }

    /** Returns whether the leader has changed since the last call. */
    boolean takeLeaderChange() {
        final boolean changed = leaderChanged;
        leaderChanged = false;
        return changed;
    }

    /** Returns the reason that the cluster gave for closing the session, or an empty string if it gave none. */
    String closeDetail() {
        return closeDetail;
    }

    @Override
    public Action onMessage(
            final long clusterSessionId,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        return leaderChanged ? Action.ABORT : frames.onFragment(buffer, offset, length, header);
    }

    @Override
    public void onSessionEvent(
            final long correlationId,
            final long clusterSessionId,
            final long leadershipTermId,
            final int leaderMemberId,
            final EventCode code,
            final String detail) {
        if (code == EventCode.CLOSED) {
            closeDetail = detail;
        }
    }

    @Override
    public void onNewLeader(
            final long clusterSessionId,
            final long leadershipTermId,
            final int leaderMemberId,
            final String ingressEndpoints) {
        leaderChanged = true;
    }
}
