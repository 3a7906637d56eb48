package io.stowage.bench.production;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.Frames;
import io.stowage.bench.fleet.Grants;
import io.stowage.bench.harness.BenchException;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.frame.FrameHandler;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.SpaceClasses;
import io.stowage.codecs.wire.Templates;
import java.util.SplittableRandom;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Pipelines reservations of extents with three replicas, and decodes every reply. Their number, size and space class are
 * random, because identical requests would flatter the coding of batches and the engine's caches.
 */
final class ReservationPipeline implements FrameHandler {
    /** The rate of requests, and the extents that they were granted. */
    record Result(double requestsPerSecond, long extents) {}

    private static final int MAX_EXTENTS = 3;
    private static final int THIN = SpaceClasses.of(Tier.CAPACITY, Provision.THIN, Priority.NORMAL);
    private static final int SIZES = 16;
    private static final long SEED = 5707;

    /** Small enough that nothing has to be freed, so that every command is a reservation. */
    private static final long SIZE_STEP_BYTES = 4 << 10;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReserveForAllocationReplyDecoder reply = new ReserveForAllocationReplyDecoder();
    private final Grants grants = new Grants(MAX_EXTENTS);
    private final Runnable onReply;
    private long granted;
    private long grantedExtents;

    private ReservationPipeline(final Runnable onReply) {
        this.onReply = onReply;
    }

    static Result run(
            final SessionContext context, final int depth, final LongPredicate sendsAtNs, final Runnable onReply) {
        final ReservationPipeline replies = new ReservationPipeline(onReply);
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1 << 10]);
        try (StowageClient session = StowageClient.connect(context)) {
            final Frames frames = new Frames(session.identity());
            final long begunNs = System.nanoTime();
            final SplittableRandom random = new SplittableRandom(SEED);
            long requestedExtents = 0;
            long sent = 0;
            long sendingNs = begunNs;
            boolean isSending = true;
            while (isSending || replies.granted < sent) {
                while (isSending && sent - replies.granted < depth) {
                    final int extents = 1 + random.nextInt(MAX_EXTENTS);
                    final int spaceClass = random.nextBoolean() ? THIN : BenchFleet.THICK;
                    final long segmentBytes = SIZE_STEP_BYTES * (1 + random.nextInt(SIZES));
                    if (session.offer(
                                    buffer,
                                    0,
                                    frames.reserve(buffer, context.senderId(), spaceClass, extents, segmentBytes))
                            <= 0) {
                        break;
                    }
                    requestedExtents += extents;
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
            if (replies.grantedExtents != requestedExtents) {
                throw new BenchException(replies.grantedExtents + " of " + requestedExtents + " extents were granted");
            }
            return new Result(sent * 1e9 / (System.nanoTime() - begunNs), requestedExtents);
        }
    }

    @Override
    public boolean onFrame(final DirectBuffer frame, final int offset, final int length) {
        final int template = header.wrap(frame, offset).templateId();
        if (!Templates.isReply(template)) {
            return true;
        }
        if (template != ReserveForAllocationReplyDecoder.TEMPLATE_ID
                || !grants.add(reply.wrapAndApplyHeader(frame, offset, header))) {
            final ReplyHeaderDecoder refusal =
                    new ReplyHeaderDecoder().wrap(frame, offset + MessageHeaderDecoder.ENCODED_LENGTH);
            throw new BenchException("a reservation was not granted: " + refusal.result() + " / " + refusal.reason());
        }
        grantedExtents += grants.extents();
        for (int left = grants.extents() * Grants.REPLICAS; left > 0; left--) {
            grants.takeSegment();
        }
        granted++;
        onReply.run();
        return true;
    }
}
