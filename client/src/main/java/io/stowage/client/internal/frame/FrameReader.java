package io.stowage.client.internal.frame;

import io.stowage.codecs.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

/** Reads the message header of a frame, and checks that the message can be decoded. Reusable; does not allocate. */
public final class FrameReader {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** Creates a reader. */
    public FrameReader() {}

    /**
     * Reads and validates the header of a frame.
     *
     * @param buffer the buffer that holds the frame.
     * @param offset the byte offset of its message header.
     * @param length the length of the frame in bytes.
     * @return whether the frame uses Stowage's schema and is long enough for its root block.
     */
    public boolean wrap(final DirectBuffer buffer, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return false;
        }
        header.wrap(buffer, offset);
        return header.schemaId() == MessageHeaderDecoder.SCHEMA_ID
                && length >= MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
    }

    /** {@return the header of the last wrapped frame, as a flyweight to pass to {@code wrapAndApplyHeader}} */
    public MessageHeaderDecoder header() {
        return header;
    }

    /** {@return the SBE template id of the last wrapped frame, which identifies its message type} */
    public int templateId() {
        return header.templateId();
    }
}
