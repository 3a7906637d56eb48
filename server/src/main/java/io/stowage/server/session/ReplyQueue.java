package io.stowage.server.session;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A bounded queue of frames to or from one client, stored in a ring buffer that grows on demand. Each record has these
 * fields, by byte offset:
 *
 * <pre>
 *  0  length of the frame, or -1 if the queue continues at the start of the buffer
 *  4  unused
 *  8  the frame, padded to a multiple of 8 bytes
 * </pre>
 *
 * <p>A frame is never split, so it can be sent in place. The queue of a client that keeps up has no buffer.
 */
public final class ReplyQueue {
    static final int HEADER_LENGTH = 8;
    private static final int WRAP = -1;
    private static final UnsafeBuffer NONE = new UnsafeBuffer(new byte[0]);

    private final ReplyBufferPool memory;
    private UnsafeBuffer buffer = NONE;
    private int capacity;
    /** Offset of the oldest frame. */
    private int head;
    /** The offset after the newest frame. */
    private int tail;
    /** The bytes in use, including headers and the padding at the end of the ring. */
    private int used;

    /** Creates a queue that takes a buffer from the pool only when a frame is added. */
    public ReplyQueue(final ReplyBufferPool memory) {
        this.memory = memory;
    }

    public boolean isEmpty() {
        return used == 0;
    }

    int used() {
        return used;
    }

    int capacity() {
        return capacity;
    }

    /** Appends a frame, or returns false if that would exceed the size limit. */
    public boolean add(final DirectBuffer source, final int offset, final int length) {
        final int needed = HEADER_LENGTH + BitUtil.align(length, HEADER_LENGTH);
        while (!fits(needed)) {
            if (capacity >= memory.maxCapacity()) {
                return false;
            }
            grow();
        }
        if (tail + needed > capacity) {
            if (tail < capacity) {
                buffer.putInt(tail, WRAP);
            }
            used += capacity - tail;
            tail = 0;
        }
        buffer.putInt(tail, length);
        buffer.putBytes(tail + HEADER_LENGTH, source, offset, length);
        tail += needed;
        used += needed;
        return true;
    }

    /** Returns the buffer that holds the oldest frame. It is valid until the queue changes. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** Returns the offset of the oldest frame. The queue must not be empty. */
    public int peekOffset() {
        skipWrap();
        return head + HEADER_LENGTH;
    }

    /** Returns the length of the oldest frame, in bytes. The queue must not be empty. */
    public int peekLength() {
        skipWrap();
        return buffer.getInt(head);
    }

    /** Drops the oldest frame; the queue must not be empty. */
    public void remove() {
        skipWrap();
        final int taken = HEADER_LENGTH + BitUtil.align(buffer.getInt(head), HEADER_LENGTH);
        head += taken;
        used -= taken;
        if (used == 0) {
            head = 0;
            tail = 0;
        }
    }

    private boolean fits(final int needed) {
        if (used == 0) {
            return needed <= capacity;
        }
        if (tail > head) {
            return needed <= capacity - tail || needed <= head;
        }
        return needed <= head - tail;
    }

    private void skipWrap() {
        if (head == capacity || buffer.getInt(head) == WRAP) {
            used -= capacity - head;
            head = 0;
        }
    }

    /** Drops all frames. */
    public void clear() {
        hold(buffer, 0);
    }

    /** Returns the buffer to the pool. The queue must be empty. */
    public void release() {
        if (capacity > 0) {
            memory.release(buffer);
            hold(NONE, 0);
        }
    }

    private void grow() {
        final UnsafeBuffer old = buffer;
        final UnsafeBuffer target = memory.takeLarger(capacity);
        int end = 0;
        while (used > 0) {
            final int length = peekLength();
            final int taken = HEADER_LENGTH + BitUtil.align(length, HEADER_LENGTH);
            target.putBytes(end, old, peekOffset() - HEADER_LENGTH, taken);
            end += taken;
            remove();
        }
        release();
        hold(target, end);
    }

    private void hold(final UnsafeBuffer block, final int end) {
        buffer = block;
        capacity = block.capacity();
        head = 0;
        tail = end;
        used = end;
    }
}
