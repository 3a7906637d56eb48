package io.stowage.server.admin;

import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.StatusReplyEncoder;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A mailbox through which other threads query the engine's state. It holds one query at a time, which the engine thread
 * answers between duty cycles. Callers request lists page by page, to keep cycles short.
 */
public final class StateQueries {
    /** The size of the query buffer in bytes. It is sufficient, because queries have few fields. */
    private static final int MAX_QUERY_LENGTH = 256;

    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private static final int FREE = 0;
    private static final int SUBMITTED = 1;
    private static final int RUNNING = 2;
    private static final int ANSWERED = 3;

    private final AtomicInteger stage = new AtomicInteger(FREE);
    private final UnsafeBuffer query = new UnsafeBuffer(new byte[MAX_QUERY_LENGTH]);
    private final ExpandableArrayBuffer reply = new ExpandableArrayBuffer();
    private final ReplySink sink = new ReplySink() {
        @Override
        public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
            reply.putBytes(0, buffer, offset, length);
            replyLength = length;
        }

        @Override
        public void onEvent(
                final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {}
    };

    private final Queue<CompletableFuture<Engine>> visits = new ConcurrentLinkedQueue<>();
    private int queryLength;
    private int replyLength;

    private volatile Runnable wakeEngine = () -> {};

    public StateQueries() {}

    /** Sets how to wake the thread that answers. */
    public void onSubmit(final Runnable wakeUp) {
        wakeEngine = wakeUp;
    }

    /**
     * Submits a query and waits for the reply. Do not call on the engine thread.
     *
     * @param frame the query's SBE header and message.
     * @return a copy of the reply, or null if the engine thread did not answer in time.
     */
    public synchronized @Nullable DirectBuffer submit(
            final DirectBuffer frame, final int length, final long timeoutNs) {
        query.putBytes(0, frame, 0, length);
        queryLength = length;
        replyLength = 0;
        stage.set(SUBMITTED);
        wakeEngine.run();
        final long deadlineNs = System.nanoTime() + timeoutNs;
        while (stage.get() != ANSWERED) {
            if (System.nanoTime() - deadlineNs >= 0 && stage.compareAndSet(SUBMITTED, FREE)) {
                return null;
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        stage.set(FREE);
        return replyLength == 0 ? null : new UnsafeBuffer(Arrays.copyOf(reply.byteArray(), replyLength));
    }

    /** Has the engine thread complete the future between two entries. Dependent actions therefore run on that thread. */
    public void visit(final CompletableFuture<Engine> request) {
        visits.add(request);
        wakeEngine.run();
    }

    /**
     * Answers the pending query, if any. Call on the engine thread; without a query it only reads memory.
     *
     * @return 1 if there was a query, otherwise 0.
     */
    public int answer(final Engine engine) {
        if (!visits.isEmpty()) {
            visits.remove().complete(engine);
        }
        if (stage.getAcquire() != SUBMITTED || !stage.compareAndSet(SUBMITTED, RUNNING)) {
            return 0;
        }
        try {
            if (engine.isStarted()) {
                engine.onQuery(0, query, 0, queryLength, sink);
            } else {
                answerBeforeFirstSession(engine);
            }
        } finally {
            stage.set(ANSWERED);
        }
        return 1;
    }

    /**
     * Answers from the empty tables of a new cluster. Its engine learns the cluster's UUID and the time only from the
     * first session, so the host's values stand in for them.
     */
    private void answerBeforeFirstSession(final Engine engine) {
        final int bodyOffset = MessageHeaderDecoder.ENCODED_LENGTH;
        final CommandHeaderDecoder header = new CommandHeaderDecoder().wrap(query, bodyOffset);
        final long clusterHigh = header.clusterHigh();
        final long clusterLow = header.clusterLow();
        new CommandHeaderEncoder()
                .wrap(query, bodyOffset)
                .clusterHigh(engine.clusterHigh())
                .clusterLow(engine.clusterLow());
        engine.onQuery(0, query, 0, queryLength, sink);
        if (Engine.templateId(reply, 0, replyLength) == StatusReplyEncoder.TEMPLATE_ID) {
            new StatusReplyEncoder()
                    .wrap(reply, bodyOffset)
                    .clusterHigh(clusterHigh)
                    .clusterLow(clusterLow)
                    .time(System.currentTimeMillis());
        }
    }
}
