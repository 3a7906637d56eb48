package io.stowage.server.cluster.session;

import io.stowage.server.session.Admission;
import io.stowage.server.session.ClientClaim;
import io.stowage.server.session.ConnectFrame;
import io.stowage.server.session.Refusal;
import io.stowage.server.session.Refusals;
import io.stowage.server.session.SessionContext;
import io.stowage.server.session.SessionEventFrame;
import java.util.UUID;
import org.agrona.DirectBuffer;

/**
 * Handles the connect request that a client sends as its first message, after Aeron Cluster has authenticated it. The
 * request passes through the log, so every member gets the same result from {@link Admission}. Confined to the service
 * thread.
 */
public final class ClusterHandshake {
    private final Admission admission;
    private final Refusals refusals;
    private final ClusterReplies replies;
    private final ConnectFrame frame = new ConnectFrame();
    private final SessionEventFrame event;

    public ClusterHandshake(
            final UUID clusterId,
            final SessionContext settings,
            final int memberId,
            final int maxCommandLength,
            final ClusterReplies replies) {
        this.admission = new Admission(clusterId, settings);
        this.refusals = settings.refusals();
        this.replies = replies;
        this.event = new SessionEventFrame(
                clusterId.getMostSignificantBits(), clusterId.getLeastSignificantBits(), memberId, maxCommandLength);
    }

    /**
     * Handles a client's connect request: opens or refuses its session, replies if this member is the leader, and
     * returns true in both cases. Returns false, and does nothing, if the frame is malformed or the session was already
     * refused.
     */
    public boolean onConnect(
            final ClusterSession session,
            final long timestampMs,
            final long position,
            final int level,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (session.state() == ClusterSession.State.REFUSED || !frame.wrap(buffer, offset, length)) {
            return false;
        }
        final ClientClaim claim = frame.claim();
        final Refusal refusal = admission.onLoggedRequest(claim, session, level);
        if (refusal == null) {
            session.open();
        } else {
            session.refuse(timestampMs);
        }
        if (replies.isLeading()) {
            refusals.note(claim, "", refusal);
            final DirectBuffer answer = event.verdict(claim.correlationId(), session.id(), position, refusal);
            replies.send(session, answer, 0, event.length());
        }
        return true;
    }
}
