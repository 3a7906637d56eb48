package io.stowage.codecs.wire;

import io.stowage.codecs.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * Begins messages, at offset 0 of a buffer, with every field zero: who sends one tells the fields that it knows, and a field that is added to the
 * schema concerns nobody else. Where zero is not what "not given" means, the writer of the message sets it. Allocates nothing.
 */
public final class Blank {
    private Blank() {}

    /** Begins a message. */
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

    /** Empties the entry of a group that was begun last; returns where it stands. */
    static int entry(final MessageEncoderFlyweight encoder, final int length) {
        final int offset = encoder.limit() - length;
        encoder.buffer().setMemory(offset, length, (byte) 0);
        return offset;
    }
}
