package io.stowage.engine.command;

import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/** Reads the fixed parts of a frame in place, without a flyweight. */
public final class Frame {
    /** The offset of the command header in every command and query. */
    public static final int COMMAND_HEADER_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH;

    /** The length of the shortest frame with a complete command header. */
    public static final int MIN_COMMAND_LENGTH = COMMAND_HEADER_OFFSET + CommandHeaderDecoder.ENCODED_LENGTH;

    private static final int TEMPLATE_ID_OFFSET = MessageHeaderDecoder.templateIdEncodingOffset();
    private static final int SCHEMA_ID_OFFSET = MessageHeaderDecoder.schemaIdEncodingOffset();
    private static final int VERSION_OFFSET = MessageHeaderDecoder.versionEncodingOffset();

    private Frame() {}

    /** Returns the length of the SBE root block in bytes. */
    public static int blockLength(final DirectBuffer buffer, final int offset) {
        return unsignedShort(buffer, offset);
    }

    public static int templateId(final DirectBuffer buffer, final int offset) {
        return unsignedShort(buffer, offset + TEMPLATE_ID_OFFSET);
    }

    public static int schemaId(final DirectBuffer buffer, final int offset) {
        return unsignedShort(buffer, offset + SCHEMA_ID_OFFSET);
    }

    /** Returns the sender's schema version. */
    public static int version(final DirectBuffer buffer, final int offset) {
        return unsignedShort(buffer, offset + VERSION_OFFSET);
    }

    static int unsignedShort(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }
}
