package io.stowage.client.scripted;

import io.stowage.client.internal.frame.FrameSink;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Queues the frames that a client sends, for a test to inspect. It can also reject offers with a chosen code. */
public final class SentFrames implements FrameSink {
    public record Frame(UnsafeBuffer buffer) {
        public int templateId() {
            return header().templateId();
        }

        public MessageHeaderDecoder header() {
            return new MessageHeaderDecoder().wrap(buffer, 0);
        }

        public CommandHeaderDecoder command() {
            return new CommandHeaderDecoder().wrap(buffer, MessageHeaderDecoder.ENCODED_LENGTH);
        }

        public long correlationId() {
            return command().correlationId();
        }
    }

    private final Deque<Frame> frames = new ArrayDeque<>();
    private long code = 1;
    private int maxFrameLength = 128 << 10;

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        if (code > 0) {
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            frames.add(new Frame(new UnsafeBuffer(copy)));
        }
        return code;
    }

    @Override
    public int maxFrameLength() {
        return maxFrameLength;
    }

    public void maxFrameLength(final int length) {
        maxFrameLength = length;
    }

    /** Sets the result of later offers. Frames are queued only while it is positive. */
    public void offerResult(final long newCode) {
        code = newCode;
    }

    public boolean isEmpty() {
        return frames.isEmpty();
    }

    /** Returns whether the oldest queued frame has the given template ID. */
    public boolean isNext(final int templateId) {
        final Frame frame = frames.peek();
        return frame != null && frame.templateId() == templateId;
    }

    /** Removes and returns the oldest frame, failing unless it has the given template ID. */
    public Frame take(final int templateId) {
        final Frame frame = frames.poll();
        if (frame == null) {
            throw new AssertionError("nothing was sent; expected message " + templateId);
        }
        if (frame.templateId() != templateId) {
            throw new AssertionError("message " + frame.templateId() + " was sent; expected " + templateId);
        }
        return frame;
    }

    public Frame take() {
        final Frame frame = frames.poll();
        if (frame == null) {
            throw new AssertionError("nothing was sent");
        }
        return frame;
    }
}
