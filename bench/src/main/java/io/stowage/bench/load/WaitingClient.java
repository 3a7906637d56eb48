package io.stowage.bench.load;

import io.stowage.bench.fleet.Frames;
import io.stowage.bench.fleet.Grants;
import io.stowage.bench.harness.BenchException;
import io.stowage.client.StowageClient;
import io.stowage.client.frame.FrameHandler;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking extent manager with at most one request in flight, which validates every placement. One thread can
 * drive many. Unlike {@link Traffic}, it frees nothing, because that would use half of the syncs.
 */
final class WaitingClient {
    /**
     * The size of the requested extents, equal to the other systems' block size. It is small, so that the cluster does
     * not fill up.
     */
    static final long EXTENT_BYTES = 1 << 20;

    private static final int MAX_EXTENTS = 1 << 10;
    private static final int BUFFER_LENGTH = 256;

    private final StowageClient session;
    private final Frames frames;
    private final int em;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
    private final Grants grants = new Grants(MAX_EXTENTS);
    private final FrameHandler handler = this::onFrame;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReserveForAllocationReplyDecoder reply = new ReserveForAllocationReplyDecoder();
    private int unsentLength;
    private int awaitedExtents;

    /** An error to throw after the poll, because Aeron swallows a handler's exceptions. */
    private @Nullable String fault;

    WaitingClient(final StowageClient session, final Frames frames, final int em) {
        this.session = session;
        this.frames = frames;
        this.em = em;
    }

    boolean isWaiting() {
        return awaitedExtents > 0;
    }

    void request(final int extents) {
        awaitedExtents = extents;
        unsentLength = frames.reserve(buffer, em, extents, EXTENT_BYTES);
        offer();
    }

    /**
     * Sends any pending request, processes replies, and returns the work count. Throws if the session has ended, or a
     * reply is a refusal or an invalid placement.
     */
    int poll() {
        offer();
        if (session.state() != StowageClient.State.OPEN) {
            throw new BenchException("the session of a client ended: " + session.lossText());
        }
        final int work = session.poll(handler);
        if (fault != null) {
            throw new BenchException(fault);
        }
        return work;
    }

    private void offer() {
        if (unsentLength > 0 && session.offer(buffer, 0, unsentLength) > 0) {
            unsentLength = 0;
        }
    }

    private boolean onFrame(final DirectBuffer frame, final int offset, final int length) {
        final int template = header.wrap(frame, offset).templateId();
        if (template == ReserveForAllocationReplyDecoder.TEMPLATE_ID) {
            fault = validate(reply.wrapAndApplyHeader(frame, offset, header));
        } else if (template == CommandReplyDecoder.TEMPLATE_ID) {
            fault = refusal(new CommandReplyDecoder()
                    .wrapAndApplyHeader(frame, offset, header)
                    .header());
        }
        return true;
    }

    /**
     * Completes the outstanding request and returns null if the reply grants every extent on three distinct chunks.
     * Otherwise returns an error message.
     */
    private @Nullable String validate(final ReserveForAllocationReplyDecoder reserved) {
        if (reserved.header().result() != ResultCode.OK
                || !grants.add(reserved)
                || grants.extents() != awaitedExtents) {
            return refusal(reserved.header());
        }
        for (; awaitedExtents > 0; awaitedExtents--) {
            final int first = grants.takeSegment();
            final int second = grants.takeSegment();
            final int third = grants.takeSegment();
            // Each chunk of the fleet has a node of its own.
            if (first == second || first == third || second == third) {
                return "an extent was placed on the chunks " + first + ", " + second + " and " + third;
            }
        }
        return null;
    }

    private String refusal(final ReplyHeaderDecoder answer) {
        return "of " + awaitedExtents + " extents " + grants.extents() + " were granted (" + answer.result() + " / "
                + answer.reason() + "); the benchmark needs them all";
    }
}
