package io.stowage.codecs.wire;

import io.stowage.codecs.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * Starts SBE messages with every field set to zero. A sender then sets only the fields that it uses, and need not
 * change when the schema gains a field. If zero does not mean "not given" for a field, the message's writer must set
 * its default. Does not allocate.
 */
public final class Blank {
    private Blank() {}

    /**
     * Writes a message header at offset 0, zeroes the message's root block, and returns the encoder wrapped around it.
     */
    public static <E extends MessageEncoderFlyweight> E message(
            final E encoder, final MutableDirectBuffer buffer, final MessageHeaderEncoder header) {
        final int length = encoder.sbeBlockLength();
        header.wrap(buffer, 0)
                .blockLength(length)
                .templateId(encoder.sbeTemplateId())
                .schemaId(encoder.sbeSchemaId())
                .version(encoder.sbeSchemaVersion());
        buffer.setMemory(MessageHeaderEncoder.ENCODED_LENGTH, length, (byte) 0);
        encoder.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
        return encoder;
    }

    /** Zeroes the group entry that was started last, and returns its offset. */
    static int entry(final MessageEncoderFlyweight encoder, final int length) {
        final int offset = encoder.limit() - length;
        encoder.buffer().setMemory(offset, length, (byte) 0);
        return offset;
    }
}
