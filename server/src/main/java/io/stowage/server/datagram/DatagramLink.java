package io.stowage.server.datagram;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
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
 * Two rings between the thread of the socket and the server's loop. A frame that finds no room is dropped, as it might have been on the network: daemons say again what was
 * not answered.
 *
 * <pre>
 *  to the loop     0 session id        8 id of the chunk that speaks   12 zeros    16 frame
 *  to the socket   REPLY: 0 session id, 8 frame         EVENT: 0 id of the chunk, 0: all    8 frame
 * </pre>
 */
public final class DatagramLink {
    public static final int REPLY = 1;
    static final int EVENT = 2;
    static final int SENDER_OFFSET = Long.BYTES;
    static final int REQUEST_OFFSET = 2 * Long.BYTES;
    public static final int ANSWER_OFFSET = Long.BYTES;

    private static final int REQUEST = 1;
    private static final int CAPACITY = 4 << 20;

    private final ManyToOneRingBuffer requests;
    private final OneToOneRingBuffer answers;

    private final AtomicLong droppedCount = new AtomicLong();
    private volatile int sessionCount;
    private volatile @Nullable DatagramLink branch;

    /** Empty rings. */
    public DatagramLink() {
        this(CAPACITY);
    }

    /** Empty rings of so many bytes, a power of two. */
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
     * The link of a second door, that for TLS: its requests join those of this one, and it gets a copy of every answer, among which it finds
     * those of its sessions. Once.
     */
    public DatagramLink branch() {
        final DatagramLink second = new DatagramLink(requests);
        branch = second;
        return second;
    }

    /** Sessions that are open behind the doors. */
    public int sessionCount() {
        final DatagramLink second = branch;
        return sessionCount + (second == null ? 0 : second.sessionCount);
    }

    /** By the socket's thread. */
    public void sessionCount(final int value) {
        sessionCount = value;
    }

    /** By either thread: a datagram that nobody takes. */
    void countDropped() {
        droppedCount.incrementAndGet();
    }

    /** Datagrams that were none of this protocol, came late, were not sealed as they should, or too many. */
    long droppedCount() {
        return droppedCount.get();
    }

    /** By the socket's thread: a frame of an open session; false where there is no room. */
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

    /** By the loop. */
    int pollRequests(final ControlledMessageHandler handler, final int limit) {
        return requests.controlledRead(handler, limit);
    }

    /** By the loop, which serves nobody now: what waits is dropped, and would be out of date by the time that it does. */
    public void dropRequests() {
        requests.controlledRead((kind, buffer, index, length) -> ControlledMessageHandler.Action.CONTINUE);
    }

    /** By the loop: answers a session, which may be over. */
    public void reply(final long sessionId, final DirectBuffer frame, final int offset, final int length) {
        answer(REPLY, sessionId, frame, offset, length);
    }

    /**
     * By the loop: tells chunks of something.
     *
     * @param chunk id; 0: all.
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

    /** Negative where there is no room, now or ever: a ring throws at what is longer than an eighth of it. */
    private static int claim(final RingBuffer ring, final int kind, final int length) {
        return length > ring.maxMsgLength() ? RingBuffer.INSUFFICIENT_CAPACITY : ring.tryClaim(kind, length);
    }

    /** By the socket's thread. */
    public int pollAnswers(final MessageHandler handler, final int limit) {
        return answers.read(handler, limit);
    }
}
