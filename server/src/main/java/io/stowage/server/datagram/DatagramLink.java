package io.stowage.server.datagram;

import io.stowage.engine.state.Limits;
import io.stowage.server.lifecycle.Wakeups;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * Two ring buffers that connect the listener thread with the server's main loop. A frame that does not fit is dropped,
 * as the network might have done; storage daemons retry unanswered requests. The records have these fields, by byte
 * offset:
 *
 * <pre>
 *  request   0 session ID                 8 sender's chunk ID   12 zeros   16 frame
 *  REPLY     0 session ID                 8 frame
 *  EVENT     0 chunk ID (zero for all)    8 frame
 * </pre>
 */
public final class DatagramLink {
    public static final int REPLY = 1;
    static final int EVENT = 2;
    static final int SENDER_OFFSET = Long.BYTES;
    static final int REQUEST_OFFSET = 2 * Long.BYTES;
    public static final int ANSWER_OFFSET = Long.BYTES;

    private static final int REQUEST = 1;
    private static final int MIN_CAPACITY = 4 << 20;
    private static final int BYTES_PER_CHUNK = 256;

    private final ManyToOneRingBuffer requests;
    private final OneToOneRingBuffer answers;

    private final AtomicLong droppedCount = new AtomicLong();
    private volatile int sessionCount;
    private volatile @Nullable DatagramLink branch;

    /** Creates a link that holds a keepalive from every chunk, so that listeners keep reading during a snapshot. */
    public DatagramLink(final Limits limits) {
        this(Math.max(MIN_CAPACITY, BitUtil.findNextPositivePowerOfTwo(limits.chunks() * BYTES_PER_CHUNK)));
    }

    /** Creates a link whose rings each have the given capacity in bytes, a power of two. */
    DatagramLink(final int capacity) {
        this(new ManyToOneRingBuffer(memory(capacity)));
    }

    private DatagramLink(final ManyToOneRingBuffer requests) {
        this.requests = requests;
        this.answers = new OneToOneRingBuffer(memory(requests.capacity()));
    }

    private static UnsafeBuffer memory(final int capacity) {
        return new UnsafeBuffer(ByteBuffer.allocateDirect(capacity + RingBufferDescriptor.TRAILER_LENGTH));
    }

    /**
     * Creates a second link, for the TLS listener. It shares this link's request ring and gets a copy of every reply
     * and event, from which it picks those of its own sessions. Call only once.
     */
    public DatagramLink branch() {
        final DatagramLink second = new DatagramLink(requests);
        branch = second;
        return second;
    }

    /** Returns the number of open chunk sessions on the datagram listener and, if there is one, the TLS listener. */
    public int sessionCount() {
        final DatagramLink second = branch;
        return sessionCount + (second == null ? 0 : second.sessionCount);
    }

    /** Publishes the listener's session count. Called on the listener thread. */
    public void sessionCount(final int value) {
        sessionCount = value;
    }

    /** Returns whether requests are waiting for the engine's thread. */
    public boolean hasRequests() {
        return requests.size() > 0;
    }

    /** Wakes each listener that has sessions, if answers are waiting for it. */
    public void wakeListeners(final Wakeups wakeups) {
        if (hasAnswers()) {
            wakeups.datagrams().wake();
        }
        final DatagramLink second = branch;
        if (second != null && second.hasAnswers()) {
            wakeups.tls().wake();
        }
    }

    private boolean hasAnswers() {
        return sessionCount > 0 && answers.size() > 0;
    }

    /** Counts a dropped datagram. Thread-safe. */
    void countDropped() {
        droppedCount.incrementAndGet();
    }

    /** Returns the number of datagrams dropped as malformed, late, unauthenticated or over a limit. */
    long droppedCount() {
        return droppedCount.get();
    }

    /**
     * Queues a session's frame for the main loop, or returns false if it does not fit. Called on the listener thread.
     */
    public boolean request(
            final long sessionId, final int sender, final DirectBuffer frame, final int offset, final int length) {
        final int index = claim(requests, REQUEST, REQUEST_OFFSET + length);
        if (index < 0) {
            return false;
        }
        requests.buffer().putLong(index, sessionId);
        requests.buffer().putLong(index + SENDER_OFFSET, Integer.toUnsignedLong(sender));
        requests.buffer().putBytes(index + REQUEST_OFFSET, frame, offset, length);
        requests.commit(index);
        return true;
    }

    /** Passes queued requests to the handler, and returns their number. Called by the main loop. */
    int pollRequests(final ControlledMessageHandler handler, final int limit) {
        return requests.controlledRead(handler, limit);
    }

    /**
     * Discards the queued requests, which would be stale by the time that serving resumes. Called by the main loop when
     * it stops serving.
     */
    public void dropRequests() {
        requests.controlledRead((kind, buffer, index, length) -> ControlledMessageHandler.Action.CONTINUE);
    }

    /**
     * Queues a reply to a session, which may have ended already. The reply is dropped if it does not fit into the
     * queue. Called by the main loop.
     */
    public void reply(final long sessionId, final DirectBuffer frame, final int offset, final int length) {
        answer(REPLY, sessionId, frame, offset, length);
    }

    /**
     * Queues an event for chunks, or drops it if it does not fit into the queue. Called by the main loop.
     *
     * @param chunk the recipient's ID, or 0 for all chunks.
     */
    public void event(final int chunk, final DirectBuffer frame, final int offset, final int length) {
        answer(EVENT, Integer.toUnsignedLong(chunk), frame, offset, length);
    }

    private void answer(final int kind, final long to, final DirectBuffer frame, final int offset, final int length) {
        final int index = claim(answers, kind, ANSWER_OFFSET + length);
        if (index >= 0) {
            answers.buffer().putLong(index, to);
            answers.buffer().putBytes(index + ANSWER_OFFSET, frame, offset, length);
            answers.commit(index);
        } else {
            countDropped();
        }
        final DatagramLink second = branch;
        if (second != null) {
            second.answer(kind, to, frame, offset, length);
        }
    }

    /**
     * Claims space in a ring, and returns its index, or a negative value if the message does not fit. The ring itself
     * would throw for a message longer than an eighth of its capacity.
     */
    private static int claim(final RingBuffer ring, final int kind, final int length) {
        return length > ring.maxMsgLength() ? RingBuffer.INSUFFICIENT_CAPACITY : ring.tryClaim(kind, length);
    }

    /** Passes queued replies and events to the handler, and returns their number. Called on the listener thread. */
    public int pollAnswers(final MessageHandler handler, final int limit) {
        return answers.read(handler, limit);
    }
}
