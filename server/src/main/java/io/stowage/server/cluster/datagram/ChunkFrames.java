package io.stowage.server.cluster.datagram;

import io.stowage.codecs.ChunkFramesDecoder;
import io.stowage.codecs.ChunkFramesEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.FirstBlock;
import io.stowage.server.cluster.session.MemberFrames;
import java.nio.ByteOrder;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Packs many chunk frames into one message, so that they need only one entry in the replicated log. Not thread-safe.
 */
final class ChunkFrames {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int GROUP_HEADER_LENGTH = ChunkFramesDecoder.FramesDecoder.sbeHeaderSize();
    private static final int ENTRY_LENGTH = ChunkFramesDecoder.FramesDecoder.sbeBlockLength();
    private static final int LENGTH_LENGTH = ChunkFramesDecoder.FramesDecoder.frameHeaderLength();
    private static final int SESSION_OFFSET = ChunkFramesDecoder.FramesDecoder.sessionIdEncodingOffset();
    private static final int SENDER_OFFSET = ChunkFramesDecoder.FramesDecoder.senderEncodingOffset();
    private static final int MIN_BLOCK_LENGTH = FirstBlock.length(ChunkFramesDecoder.class);
    private static final int MAX_FRAMES = 4_096;
    private static final ByteOrder BYTE_ORDER = ChunkFramesDecoder.BYTE_ORDER;

    /** Receives the frames unpacked from a message. */
    @FunctionalInterface
    interface Handler {
        /** Handles one frame as if the given session had sent it directly. */
        void onFrame(long sessionId, int sender, DirectBuffer buffer, int offset, int length);
    }

    private final UUID clusterId;
    private final int member;
    private final UnsafeBuffer buffer;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ChunkFramesEncoder encoder = new ChunkFramesEncoder();
    private ChunkFramesEncoder.FramesEncoder frames;
    private int count;

    /** Creates an empty message of at most {@code capacity} bytes, with the given member as its sender. */
    ChunkFrames(final UUID clusterId, final int member, final int capacity) {
        this.clusterId = clusterId;
        this.member = member;
        this.buffer = new UnsafeBuffer(new byte[capacity]);
        this.frames = begin();
    }

    /** Returns the length of the longest frame that fits into an empty message. */
    static int maxFrameLength(final int capacity) {
        return capacity
                - HEADER_LENGTH
                - ChunkFramesEncoder.BLOCK_LENGTH
                - GROUP_HEADER_LENGTH
                - ENTRY_LENGTH
                - LENGTH_LENGTH;
    }

    boolean isEmpty() {
        return count == 0;
    }

    boolean hasSpace(final int length) {
        return count < MAX_FRAMES && encoder.limit() + ENTRY_LENGTH + LENGTH_LENGTH + length <= buffer.capacity();
    }

    void add(final long sessionId, final int sender, final DirectBuffer source, final int offset, final int length) {
        frames.next()
                .sessionId(sessionId)
                .sender(Integer.toUnsignedLong(sender))
                .putFrame(source, offset, length);
        count++;
    }

    DirectBuffer buffer() {
        return buffer;
    }

    /** Writes the current frame count into the message, and returns the message's length in bytes. */
    int length() {
        buffer.putShort(
                HEADER_LENGTH + ChunkFramesEncoder.BLOCK_LENGTH + GROUP_HEADER_LENGTH - Short.BYTES,
                (short) count,
                BYTE_ORDER);
        return HEADER_LENGTH + encoder.encodedLength();
    }

    void clear() {
        frames = begin();
    }

    private ChunkFramesEncoder.FramesEncoder begin() {
        count = 0;
        Blank.message(encoder, buffer, messageHeader);
        MemberFrames.fill(encoder.header(), clusterId, member, 0);
        return encoder.framesCount(MAX_FRAMES);
    }

    /** Passes each frame of a message to the handler. Returns false, and passes none, if the message is malformed. */
    static boolean forEach(final DirectBuffer buffer, final int offset, final int length, final Handler handler) {
        if (length < HEADER_LENGTH) {
            return false;
        }
        final int end = offset + length;
        final int blockLength = buffer.getShort(offset, BYTE_ORDER) & 0xFFFF;
        final int group = offset + HEADER_LENGTH + blockLength;
        return blockLength >= MIN_BLOCK_LENGTH
                && group + GROUP_HEADER_LENGTH <= end
                && walk(buffer, group, end, (sessionId, sender, frames, frame, frameLength) -> {})
                && walk(buffer, group, end, handler);
    }

    private static boolean walk(final DirectBuffer buffer, final int group, final int end, final Handler handler) {
        final int entryLength = buffer.getShort(group, BYTE_ORDER) & 0xFFFF;
        final int entries = buffer.getShort(group + Short.BYTES, BYTE_ORDER) & 0xFFFF;
        int entry = group + GROUP_HEADER_LENGTH;
        for (int i = 0; i < entries; i++) {
            final int frame = entry + entryLength + LENGTH_LENGTH;
            if (entryLength < ENTRY_LENGTH || frame > end) {
                return false;
            }
            final int length = buffer.getInt(frame - LENGTH_LENGTH, BYTE_ORDER);
            if (length < 0 || length > end - frame) {
                return false;
            }
            handler.onFrame(
                    buffer.getLong(entry + SESSION_OFFSET, BYTE_ORDER),
                    buffer.getInt(entry + SENDER_OFFSET, BYTE_ORDER),
                    buffer,
                    frame,
                    length);
            entry = frame + length;
        }
        return true;
    }
}
