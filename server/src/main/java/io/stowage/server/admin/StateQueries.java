package io.stowage.server.admin;

import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.ReplySink;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Lets other threads read the engine's state: they hand in a query, one at a time, and the engine's own thread answers it between two turns. A listing is
 * asked for page by page, so that no turn becomes long.
 */
public final class StateQueries {
    /** Longest query: their fields are few. */
    private static final int MAX_QUERY_LENGTH = 256;

    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private static final int FREE = 0;
    private static final int ASKED = 1;
    private static final int IN_ANSWER = 2;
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

    private int queryLength;
    private int replyLength;

    /** Nobody has asked yet. */
    public StateQueries() {}

    /**
     * Asks. For any thread but the engine's.
     *
     * @param frame SBE header and message of a query.
     * @return a copy of the reply; null where the engine's thread did not answer in time.
     */
    public synchronized @Nullable DirectBuffer ask(final DirectBuffer frame, final int length, final long timeoutNs) {
        query.putBytes(0, frame, 0, length);
        queryLength = length;
        replyLength = 0;
        stage.set(ASKED);
        final long deadlineNs = System.nanoTime() + timeoutNs;
        while (stage.get() != ANSWERED) {
            if (System.nanoTime() - deadlineNs >= 0 && stage.compareAndSet(ASKED, FREE)) {
                return null;
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        stage.set(FREE);
        return replyLength == 0 ? null : new UnsafeBuffer(Arrays.copyOf(reply.byteArray(), replyLength));
    }

    /**
     * Answers, if somebody asks. Belongs to the engine's thread; costs one read where nobody does.
     *
     * @return 1 if there was a query, else 0.
     */
    public int answer(final Engine engine) {
        if (stage.getAcquire() != ASKED || !stage.compareAndSet(ASKED, IN_ANSWER)) {
            return 0;
        }
        try {
            engine.onQuery(0, query, 0, queryLength, sink);
        } finally {
            stage.set(ANSWERED);
        }
        return 1;
    }
}
