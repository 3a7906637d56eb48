package io.stowage.codecs.wire;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.StreamHeaderDecoder;
import io.stowage.codecs.StreamHeaderEncoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * How frames follow each other over TLS: each behind the Simple Open Framing Header of FIX. Writes what precedes a frame, and reads it,
 * believing none of its lengths. Allocates nothing; not thread-safe.
 *
 * <pre>
 *  0  length of the message, these six bytes included   uint32, big-endian
 *  4  0xEB50: SBE 1.0, little-endian                    uint16, big-endian
 *  6  StreamHeader, unless the stream is 0
 *     the frame
 * </pre>
 */
public final class Framing {
    /** By which a client asks for frames in the handshake of TLS (ALPN). */
    public static final String PROTOCOL = "stowage/1";

    /** Of the framing header alone, bytes. */
    public static final int HEADER_LENGTH = 6;

    /** The most that this version puts before a frame, bytes. */
    public static final int MAX_PREFIX_LENGTH =
            HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH + StreamHeaderEncoder.BLOCK_LENGTH;

    private static final short SBE_LITTLE_ENDIAN = (short) 0xEB50;

    /** What lies at the start of the bytes that have arrived. */
    public enum Found {
        /** A whole message. */
        MESSAGE,
        /** The start of one: more has to arrive. */
        PART,
        /** The start of one that is longer than allowed. */
        TOO_LONG,
        /** Something else: nothing behind it can be read. */
        GARBAGE
    }

    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final StreamHeaderEncoder streamEncoder = new StreamHeaderEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final StreamHeaderDecoder streamDecoder = new StreamHeaderDecoder();
    private long messageLength;
    private int prefixLength;
    private int stream;

    /** Of no message yet. */
    public Framing() {}

    /** Writes what precedes a frame; returns how many bytes that is. */
    public int putPrefix(final MutableDirectBuffer buffer, final int offset, final int ofStream, final int length) {
        final int prefix = ofStream == 0 ? HEADER_LENGTH : MAX_PREFIX_LENGTH;
        buffer.putInt(offset, prefix + length, ByteOrder.BIG_ENDIAN);
        buffer.putShort(offset + Integer.BYTES, SBE_LITTLE_ENDIAN, ByteOrder.BIG_ENDIAN);
        if (ofStream != 0) {
            streamEncoder.wrapAndApplyHeader(buffer, offset + HEADER_LENGTH, headerEncoder).stream(
                    Integer.toUnsignedLong(ofStream));
        }
        return prefix;
    }

    /** Looks at so many bytes. Whether a message is too long is known from its first six. */
    public Found read(final DirectBuffer buffer, final int offset, final int available, final int maxFrameLength) {
        if (available < HEADER_LENGTH) {
            return Found.PART;
        }
        messageLength = Integer.toUnsignedLong(buffer.getInt(offset, ByteOrder.BIG_ENDIAN));
        if (buffer.getShort(offset + Integer.BYTES, ByteOrder.BIG_ENDIAN) != SBE_LITTLE_ENDIAN
                || messageLength < HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH) {
            return Found.GARBAGE;
        }
        if (messageLength > (long) maxFrameLength + MAX_PREFIX_LENGTH) {
            return Found.TOO_LONG;
        }
        if (available < messageLength) {
            return Found.PART;
        }
        stream = 0;
        prefixLength = HEADER_LENGTH;
        header.wrap(buffer, offset + HEADER_LENGTH);
        if (header.schemaId() == MessageHeaderDecoder.SCHEMA_ID
                && header.templateId() == StreamHeaderDecoder.TEMPLATE_ID) {
            prefixLength += MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
            if (prefixLength < MAX_PREFIX_LENGTH || frameLength() < MessageHeaderDecoder.ENCODED_LENGTH) {
                return Found.GARBAGE;
            }
            stream = (int) streamDecoder.wrapAndApplyHeader(buffer, offset + HEADER_LENGTH, header).stream();
        }
        return frameLength() > maxFrameLength ? Found.TOO_LONG : Found.MESSAGE;
    }

    /** Of the message that was read last, as it says itself, bytes. */
    public long messageLength() {
        return messageLength;
    }

    /** Bytes between the start of that message and its frame. */
    public int prefixLength() {
        return prefixLength;
    }

    /** Of its frame, bytes. */
    public int frameLength() {
        return (int) messageLength - prefixLength;
    }

    /** That it belongs to. */
    public int stream() {
        return stream;
    }
}
