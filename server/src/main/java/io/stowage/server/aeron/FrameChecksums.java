package io.stowage.server.aeron;

import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;
import static io.aeron.protocol.DataHeaderFlyweight.RESERVED_VALUE_OFFSET;

import io.aeron.archive.Archive;
import io.aeron.archive.checksum.Checksum;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.UnsafeApi;

/**
 * Extends Aeron's CRC, which covers only a frame's payload, to the header. A recorded frame's reserved value holds a
 * copy of its length, version and flags, which earlier releases ignore. Hot path; little-endian only.
 */
public final class FrameChecksums {
    private static final int TYPE_SHIFT = DataHeaderFlyweight.TYPE_FIELD_OFFSET * Byte.SIZE;
    private static final long COPY_MAGIC = 0x5354;
    private static final long COPY_MASK = (COPY_MAGIC ^ DataHeaderFlyweight.HDR_TYPE_DATA) << TYPE_SHIFT;
    private static final long VERSION_AND_UNUSED_FLAGS = 0x3FFFL << Integer.SIZE;
    private static final int REPLAY_BUFFER_BYTES = Archive.Configuration.fileIoMaxLength();

    private FrameChecksums() {}

    /** The archive's record checksum. Aeron also passes catalog entries, which never have a data frame's type. */
    public static int onRecord(final long buffer, final int offset, final int length) {
        final long frame = buffer + offset - HEADER_LENGTH;
        if (UnsafeApi.getLong(frame) >>> TYPE_SHIFT == DataHeaderFlyweight.HDR_TYPE_DATA) {
            UnsafeApi.putLong(frame + RESERVED_VALUE_OFFSET, UnsafeApi.getLong(frame) ^ COPY_MASK);
        }
        return Recording.CHECKSUM.compute(buffer, offset, length);
    }

    /** Returns the archive's replay checksum, which fails the replay and calls {@code onDamage} at a damaged frame. */
    public static Checksum onReplay(final Runnable onDamage) {
        return (buffer, offset, length) -> {
            final long frame = buffer + offset - HEADER_LENGTH;
            final long next = buffer + offset + length;
            final int stored = UnsafeApi.getInt(frame + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET);
            // Aeron would skip a next frame with a damaged type, or loop on it, without calling this.
            final boolean hasNext = offset + length < REPLAY_BUFFER_BYTES
                    && follows(frame, next)
                    && hasSame(frame, next, DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET);
            if (!isHeaderValid(frame)
                    || !follows(buffer, frame)
                    || (hasNext && !isHeaderValid(next))
                    || Recording.CHECKSUM.compute(buffer, offset, length) != stored) {
                onDamage.run();
                return ~stored;
            }
            UnsafeApi.putLong(frame + RESERVED_VALUE_OFFSET, 0);
            return stored;
        };
    }

    /** Checks the length, version, flags and type of the frame at an address. Padding only occurs at a term's end. */
    static boolean isHeaderValid(final long frame) {
        final long fields = UnsafeApi.getLong(frame);
        final long copy = UnsafeApi.getLong(frame + RESERVED_VALUE_OFFSET);
        if (copy >>> TYPE_SHIFT == COPY_MAGIC) {
            return fields == (copy ^ COPY_MASK);
        }
        final boolean isPadding = fields >>> TYPE_SHIFT == DataHeaderFlyweight.HDR_TYPE_PAD
                && (termOffset(frame) + (int) fields) % LogBufferDescriptor.TERM_MIN_LENGTH == 0;
        return (fields & VERSION_AND_UNUSED_FLAGS) == 0
                && (isPadding || fields >>> TYPE_SHIFT == DataHeaderFlyweight.HDR_TYPE_DATA);
    }

    private static boolean follows(final long earlier, final long frame) {
        return termOffset(frame) - termOffset(earlier) == frame - earlier
                && hasSame(earlier, frame, DataHeaderFlyweight.TERM_ID_FIELD_OFFSET);
    }

    private static boolean hasSame(final long frame, final long other, final int field) {
        return UnsafeApi.getInt(frame + field) == UnsafeApi.getInt(other + field);
    }

    private static int termOffset(final long frame) {
        return UnsafeApi.getInt(frame + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET);
    }
}
