package io.stowage.server.driver;

import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;
import static io.aeron.logbuffer.LogBufferDescriptor.TERM_MAX_LENGTH;
import static io.aeron.logbuffer.LogBufferDescriptor.TERM_MIN_LENGTH;
import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

import io.aeron.driver.Configuration;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.stowage.server.encryption.MemberStreams;
import org.agrona.BitUtil;
import org.agrona.collections.Long2ObjectHashMap;

/** Validates a receive endpoint's frames, whose lengths and offsets Aeron trusts. Allocates only for a new stream. Not thread-safe. */
final class FrameValidator {
    private static final int MAX_STREAMS = 1 << 18;

    private final Long2ObjectHashMap<Stream> streams = new Long2ObjectHashMap<>();
    private final DataHeaderFlyweight frame = new DataHeaderFlyweight();
    private final Stream unknown = new Stream(TERM_MAX_LENGTH, 0);
    private long sweptNs = System.nanoTime();
    private Stream current = unknown;
    private long start;
    private long end;

    private static final class Stream {
        private final int termLength;
        private final int initialTermId;
        private long highWater;
        private long gapStart;
        private long gapEnd;
        private boolean isUsed;

        Stream(final int termLength, final int initialTermId) {
            this.termLength = termLength;
            this.initialTermId = initialTermId;
        }

        long position(final int termId, final int termOffset) {
            return (long) (termId - initialTermId) * termLength + termOffset;
        }
    }

    static boolean isOffset(final int offset, final int limit) {
        return offset >= 0 && offset < limit && BitUtil.isAligned(offset, FRAME_ALIGNMENT);
    }

    /** Validates a setup frame and registers its stream. Forgets streams only after Aeron has timed them out. */
    boolean isValid(final SetupFlyweight setup, final int length, final long imageTimeoutNs) {
        if (System.nanoTime() - sweptNs > 2 * imageTimeoutNs) {
            sweptNs = System.nanoTime();
            streams.values().removeIf(stream -> !stream.isUsed);
            streams.values().forEach(stream -> stream.isUsed = false);
        }
        final int termLength = setup.termLength();
        if (length < SetupFlyweight.HEADER_LENGTH
                || setup.frameLength() != length
                || termLength < TERM_MIN_LENGTH
                || !BitUtil.isPowerOfTwo(termLength)
                || !isOffset(setup.termOffset(), termLength)
                || setup.activeTermId() - setup.initialTermId() < 0
                || setup.mtuLength() <= HEADER_LENGTH
                || !isOffset(setup.mtuLength(), Math.min(termLength / 8, Configuration.MAX_UDP_PAYLOAD_LENGTH) + 1)) {
            return false;
        }
        final long key = MemberStreams.keyOf(setup);
        if (!streams.containsKey(key) && streams.size() < MAX_STREAMS) {
            streams.put(key, new Stream(termLength, setup.initialTermId()));
        }
        final Stream stream = streams.getOrDefault(key, unknown);
        final boolean isSame = stream.termLength == termLength && stream.initialTermId == setup.initialTermId();
        if (isSame) {
            stream.isUsed = true;
            stream.highWater = Math.max(stream.highWater, stream.position(setup.activeTermId(), setup.termOffset()));
        }
        return isSame && stream != unknown;
    }

    /** Returns whether a datagram is a heartbeat, or consists of consecutive frames within one term of one stream. */
    boolean isValid(final DataHeaderFlyweight first, final int length) {
        final long key = MemberStreams.keyOf(first);
        current = streams.getOrDefault(key, unknown);
        current.isUsed = true;
        if (!isOffset(length - HEADER_LENGTH, length) || !isOffset(first.termOffset(), current.termLength)) {
            return false;
        }
        int offset = 0;
        while (offset < length && !DataHeaderFlyweight.isHeartbeat(first, length)) {
            frame.wrap(first, offset, HEADER_LENGTH);
            // Of a padding frame, only the header is sent.
            final boolean isWhole = frame.headerType() == HeaderFlyweight.HDR_TYPE_PAD
                    || (frame.headerType() == HeaderFlyweight.HDR_TYPE_DATA && frame.frameLength() <= length - offset);
            if (!isWhole
                    || MemberStreams.keyOf(frame) != key
                    || frame.termId() != first.termId()
                    || frame.termOffset() != first.termOffset() + offset
                    || frame.frameLength() < HEADER_LENGTH
                    || frame.frameLength() > current.termLength - frame.termOffset()) {
                return false;
            }
            offset += BitUtil.align(frame.frameLength(), FRAME_ALIGNMENT);
        }
        start = current.position(first.termId(), first.termOffset());
        end = start + offset;
        return true;
    }

    /**
     * Returns whether the datagram just validated follows all earlier ones within a term, or continues the gap of the
     * last NAK. Any other could overlap stored frames, so that Aeron would read a payload as a header.
     */
    boolean claimRange() {
        if (start == current.gapStart && end <= current.gapEnd) {
            current.gapStart = end;
        } else if (current != unknown
                && ((start < current.highWater && start != end) || start > current.highWater + current.termLength)) {
            return false;
        }
        current.highWater = Math.max(current.highWater, end);
        return true;
    }

    void onNak(final int streamId, final int sessionId, final int termId, final int termOffset, final int length) {
        final Stream stream = streams.getOrDefault(MemberStreams.key(streamId, sessionId), unknown);
        stream.gapStart = Math.max(stream.gapStart, stream.position(termId, termOffset));
        stream.gapEnd = stream.position(termId, termOffset) + length;
    }
}
