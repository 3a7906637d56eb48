package io.stowage.codecs.wire;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.StreamHeaderDecoder;
import io.stowage.codecs.StreamHeaderEncoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Delimits frames on a TLS connection with the FIX Simple Open Framing Header. It writes and parses the prefix of each
 * frame, and validates all lengths that it reads. Does not allocate; not thread-safe.
 *
 * <pre>
 *  0  length of the message, these six bytes included   uint32, big-endian
 *  4  0xEB50: SBE 1.0, little-endian                    uint16, big-endian
 *  6  StreamHeader, unless the stream is 0
 *     the frame
 * </pre>
 */
public final class Framing {
    /** The ALPN name with which a client selects this protocol in the TLS handshake. */
    public static final String PROTOCOL = "stowage/1";

    /** A second ALPN name, which is never selected. Chunks offer it, so that other clients' handshakes can go first. */
    public static final String CHUNK_HINT = "stowage-chunk";

    /**
     * The response channel of a connect request for a standby connection. It is also the detail of the session events
     * with which a leader offers such connections, and a follower accepts one.
     */
    public static final String STANDBY = "standby";

    /** The detail of the session event with which a member announces on a standby connection that it leads. */
    public static final String LEADER = "leader";

    /** The length of the framing header in bytes, without any stream header. */
    public static final int HEADER_LENGTH = 6;

    /** The maximum length of the prefix that this version writes before a frame, in bytes. */
    public static final int MAX_PREFIX_LENGTH =
            HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH + StreamHeaderEncoder.BLOCK_LENGTH;

    private static final short SBE_LITTLE_ENDIAN = (short) 0xEB50;

    /** The result of parsing the start of the received bytes. */
    public enum Found {
        /** A complete message. */
        MESSAGE,
        /** An incomplete message; more bytes are needed. */
        PART,
        /** A message that exceeds the maximum length. */
        TOO_LONG,
        /** Invalid framing; the rest of the connection's data cannot be parsed. */
        GARBAGE
    }

    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final StreamHeaderEncoder streamEncoder = new StreamHeaderEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final StreamHeaderDecoder streamDecoder = new StreamHeaderDecoder();
    private long messageLength;
    private int prefixLength;
    private int stream;

    /** Creates an instance that has not read a message yet. */
    public Framing() {}

    /** Writes the prefix for a frame of {@code length} bytes on a stream, and returns the length of the prefix. */
    public int putPrefix(final MutableDirectBuffer buffer, final int offset, final int streamId, final int length) {
        final int prefix = streamId == 0 ? HEADER_LENGTH : MAX_PREFIX_LENGTH;
        buffer.putInt(offset, prefix + length, ByteOrder.BIG_ENDIAN);
        buffer.putShort(offset + Integer.BYTES, SBE_LITTLE_ENDIAN, ByteOrder.BIG_ENDIAN);
        if (streamId != 0) {
            streamEncoder.wrapAndApplyHeader(buffer, offset + HEADER_LENGTH, headerEncoder).stream(
                    Integer.toUnsignedLong(streamId));
        }
        return prefix;
    }

    /**
     * Parses the first message in the available bytes. An excessive length is detected from its first six bytes,
     * without waiting for the rest.
     */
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

    /** Returns the declared length of the last message read, in bytes, including its prefix. */
    public long messageLength() {
        return messageLength;
    }

    /** Returns the number of bytes before the frame in the last message read. */
    public int prefixLength() {
        return prefixLength;
    }

    /** Returns the length of the frame in the last message read, in bytes. */
    public int frameLength() {
        return (int) messageLength - prefixLength;
    }

    /** Returns the stream id of the last message read. */
    public int stream() {
        return stream;
    }
}
