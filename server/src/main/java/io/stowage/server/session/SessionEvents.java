package io.stowage.server.session;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;

/** Sends a standalone server's session messages to clients: challenge, open, refused and closed. */
public final class SessionEvents {
    private static final int STANDALONE = -1;

    private final SessionEventFrame frame;
    private final LongSupplier position;

    /**
     * Creates the sender for one server.
     *
     * @param position supplies the server's log position.
     */
    public SessionEvents(
            final long clusterHigh, final long clusterLow, final int maxCommandLength, final LongSupplier position) {
        this.frame = new SessionEventFrame(clusterHigh, clusterLow, STANDALONE, maxCommandLength);
        this.position = position;
    }

    SendOutcome challenge(final Session session) {
        final DirectBuffer challenge =
                ProofFrame.challenge(session.attempt().claim().correlationId(), session.id(), session.nonce());
        return session.replies().send(challenge, 0, challenge.capacity());
    }

    SendOutcome opened(final Session session) {
        return event(session, ResultCode.OK, Reason.NONE, BooleanType.FALSE, "");
    }

    SendOutcome refused(final Session session, final Refusal why) {
        return event(session, why.result(), why.reason(), BooleanType.FALSE, why.detail());
    }

    SendOutcome refused(final Session session, final EndReason why) {
        return event(session, why.result(), why.reason(), BooleanType.FALSE, why.detail());
    }

    SendOutcome closed(final Session session, final EndReason why) {
        return event(session, why.result(), why.reason(), BooleanType.TRUE, why.detail());
    }

    private SendOutcome event(
            final Session session,
            final ResultCode result,
            final Reason reason,
            final BooleanType closed,
            final String detail) {
        final DirectBuffer encoded = frame.encode(
                session.attempt().claim().correlationId(),
                session.id(),
                position.getAsLong(),
                result,
                reason,
                closed,
                detail);
        return session.replies().send(encoded, 0, frame.length());
    }
}
