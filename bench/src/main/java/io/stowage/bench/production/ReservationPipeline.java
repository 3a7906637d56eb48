package io.stowage.bench.production;

import io.stowage.bench.fleet.Frames;
import io.stowage.bench.fleet.Grants;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.load.Sample;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.frame.FrameHandler;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.wire.Templates;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Pipelines requests for one extent with three thick replicas, and decodes every reply. */
final class ReservationPipeline implements FrameHandler {
    /** Small enough that nothing has to be freed, so that every command is a reservation. */
    private static final long SEGMENT_BYTES = 16 << 10;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReserveForAllocationReplyDecoder reply = new ReserveForAllocationReplyDecoder();
    private final Grants grants = new Grants(1);
    private final Runnable onReply;
    private long granted;

    private ReservationPipeline(final Runnable onReply) {
        this.onReply = onReply;
    }

    static Sample run(
            final SessionContext context, final int depth, final LongPredicate sendsAtNs, final Runnable onReply) {
        final ReservationPipeline replies = new ReservationPipeline(onReply);
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1 << 10]);
        try (StowageClient session = StowageClient.connect(context)) {
            final Frames frames = new Frames(session.identity());
            final long begunNs = System.nanoTime();
            long sent = 0;
            long sendingNs = begunNs;
            boolean isSending = true;
            while (isSending || replies.granted < sent) {
                while (isSending
                        && sent - replies.granted < depth
                        && session.offer(buffer, 0, frames.reserve(buffer, context.senderId(), 1, SEGMENT_BYTES)) > 0) {
                    sent++;
                }
                context.idleStrategy().idle(session.poll(replies));
                if (session.state() != StowageClient.State.OPEN) {
                    throw new BenchException("the extent manager's session ended: " + session.lossText());
                }
                sendingNs = isSending ? System.nanoTime() : sendingNs;
                isSending &= sendsAtNs.test(sendingNs - begunNs);
                Wait.requireInTime("the last reservations", sendingNs);
            }
            return new Sample(Sample.histogram(), sent, System.nanoTime() - begunNs);
        }
    }

    @Override
    public boolean onFrame(final DirectBuffer frame, final int offset, final int length) {
        final int template = header.wrap(frame, offset).templateId();
        if (!Templates.isReply(template)) {
            return true;
        }
        if (template != ReserveForAllocationReplyDecoder.TEMPLATE_ID
                || !grants.add(reply.wrapAndApplyHeader(frame, offset, header))
                || grants.extents() != 1) {
            final ReplyHeaderDecoder refusal =
                    new ReplyHeaderDecoder().wrap(frame, offset + MessageHeaderDecoder.ENCODED_LENGTH);
            throw new BenchException("a reservation was not granted: " + refusal.result() + " / " + refusal.reason());
        }
        for (int i = 0; i < Grants.REPLICAS; i++) {
            grants.takeSegment();
        }
        granted++;
        onReply.run();
        return true;
    }
}
