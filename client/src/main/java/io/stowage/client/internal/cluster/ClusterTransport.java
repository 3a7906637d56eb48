package io.stowage.client.internal.cluster;

import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ClusterException;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.aeron.SessionAeron;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.transport.Transport;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The transport for a session with a cluster. The session survives a failover: while there is no leader, offers fail
 * with {@link OfferCode#NOT_CONNECTED} or back pressure, and the session then continues with the new leader under the
 * same id.
 *
 * <p>The new leader never reads the old leader's ingress. An unanswered command may have taken effect, but never after
 * a command sent to the new leader.
 */
final class ClusterTransport implements Transport {
    private final SessionSettings settings;
    private final SessionAeron aeron;
    private final AeronCluster session;
    private final ClusterEgress egress;
    private final int maxCommandLength;
    private boolean leaderChanged;
    private boolean mustContactNewLeader;

    ClusterTransport(
            final SessionSettings settings,
            final SessionAeron aeron,
            final AeronCluster session,
            final ClusterEgress egress,
            final int maxCommandLength) {
        this.settings = settings;
        this.aeron = aeron;
        this.session = session;
        this.egress = egress;
        this.maxCommandLength = maxCommandLength;
    }

    @Override
    public long sessionId() {
        return session.clusterSessionId();
    }

    @Override
    public int leaderMember() {
        return session.leaderMemberId();
    }

    @Override
    public int maxFrameLength() {
        return Math.min(
                session.ingressPublication().maxMessageLength() - AeronCluster.SESSION_HEADER_LENGTH, maxCommandLength);
    }

    @Override
    public long offer(final DirectBuffer frame, final int offset, final int length) {
        final long result = session.offer(frame, offset, length);
        // During a failover the publication is closed, but the session still exists.
        return result == Publication.CLOSED ? OfferCode.NOT_CONNECTED : result;
    }

    @Override
    public int poll(final ControlledFragmentHandler frames) {
        if (aeron.isClosed()) {
            return 0;
        }
        int work = egress.poll(session, frames);
        if (egress.takeLeaderChange()) {
            leaderChanged = true;
            mustContactNewLeader = true;
        }
        // The new leader takes over a session only after it has received a message on it.
        if (mustContactNewLeader && keepAlive()) {
            mustContactNewLeader = false;
            work++;
        }
        return work;
    }

    @Override
    public boolean keepAlive() {
        try {
            return !session.ingressPublication().isClosed() && session.sendKeepAlive();
        } catch (final ClusterException publicationExhausted) {
            // The next poll finds the session closed.
            return false;
        }
    }

    @Override
    public @Nullable String loss() {
        if (aeron.isClosed()) {
            return aeron.closedText();
        }
        if (!session.isClosed()) {
            return null;
        }
        return egress.closeDetail().isEmpty()
                ? "timed out looking for the leader of " + settings.channel()
                        + "; check that a majority of its members is running"
                : "the cluster closed the session (" + egress.closeDetail() + ')';
    }

    @Override
    public boolean takeLeaderChange() {
        final boolean changed = leaderChanged;
        leaderChanged = false;
        return changed;
    }

    @Override
    public void endSession() {
        session.close();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(session, egress);
    }
}
