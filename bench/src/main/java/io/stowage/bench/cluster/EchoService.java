package io.stowage.bench.cluster;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.load.EchoReplies;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The baseline for a cluster: a stateless service that answers each request with a canned Stowage reply and the
 * request's correlation id. Runs on the service container's thread.
 */
final class EchoService implements ClusteredService {
    private static final int MAX_REPLY_LENGTH = 64 << 10;

    private final EchoReplies replies;
    private final UnsafeBuffer reply = new UnsafeBuffer(new byte[MAX_REPLY_LENGTH]);
    private @Nullable IdleStrategy idle;

    EchoService(final EchoReplies replies) {
        this.replies = replies;
    }

    @Override
    public void onStart(final Cluster cluster, final @Nullable Image snapshotImage) {
        idle = cluster.idleStrategy();
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {}

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason) {}

    @Override
    public void onSessionMessage(
            final ClientSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        final int replyLength = replies.copyTo(reply, buffer, offset);
        long result = session.offer(reply, 0, replyLength);
        // Retry only transient failures, not a disconnected client.
        while (result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION) {
            Objects.requireNonNull(idle).idle();
            result = session.offer(reply, 0, replyLength);
        }
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {}

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
        throw new BenchException("the echo takes no snapshots");
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {}

    @Override
    public void onTerminate(final Cluster cluster) {}
}
