package io.stowage.client.keeper.internal.daemon;

import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentReply.Status;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import java.util.List;

/**
 * How a keeper learns whether a daemon offers an optional operation: it sends that operation without data. The question
 * thus takes the same path as the real requests, and also fails if the transport cannot carry them.
 */
@SuppressWarnings("doclint:missing")
public final class Offers {
    private Offers() {}

    public static boolean isQuestion(final SegmentRequest request) {
        return (request.operation() == Operation.COPY || request.operation() == Operation.WRITE_RANGES)
                && request.data().length == 0;
    }

    /** A yes has data, so that a daemon that acknowledges whatever it gets does not say yes. */
    public static SegmentReply answer(final boolean isOffered) {
        return new SegmentReply(Status.OK, 0, 0, new byte[isOffered ? 1 : 0], List.of());
    }

    public static boolean isYes(final SegmentReply reply) {
        return reply.status() == Status.OK && reply.data().length == 1;
    }
}
