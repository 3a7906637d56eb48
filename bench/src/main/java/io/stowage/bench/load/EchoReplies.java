package io.stowage.bench.load;

import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReplyHeaderEncoder;
import io.stowage.codecs.ReserveForAllocationDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Recorded server replies to a reservation and to a free, which the echo sends with the request's correlation id. */
public record EchoReplies(DirectBuffer reserved, DirectBuffer freed) {
    private static final int REQUEST_CORRELATION_OFFSET =
            MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.correlationIdEncodingOffset();
    private static final int REPLY_CORRELATION_OFFSET =
            MessageHeaderDecoder.ENCODED_LENGTH + ReplyHeaderEncoder.correlationIdEncodingOffset();

    /**
     * Copies the canned reply for the request at {@code offset} to the start of {@code target}, sets the request's
     * correlation id in it, and returns its length in bytes.
     */
    public int copyTo(final MutableDirectBuffer target, final DirectBuffer request, final int offset) {
        final int templateId =
                request.getShort(offset + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN)
                        & 0xFFFF;
        final DirectBuffer reply = templateId == ReserveForAllocationDecoder.TEMPLATE_ID ? reserved : freed;
        target.putBytes(0, reply, 0, reply.capacity());
        target.putLong(
                REPLY_CORRELATION_OFFSET,
                request.getLong(offset + REQUEST_CORRELATION_OFFSET, ByteOrder.LITTLE_ENDIAN),
                ByteOrder.LITTLE_ENDIAN);
        return reply.capacity();
    }
}
