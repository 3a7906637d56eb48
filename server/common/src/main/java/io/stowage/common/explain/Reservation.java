package io.stowage.common.explain;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.engine.Engine;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A summary of a reservation request in the journal, without its result.
 *
 * @param timestampMs the timestamp of its batch.
 * @param em the requesting extent manager.
 * @param isReposition whether it is for rebuilding or moving segments.
 * @param items the number of items in the request.
 */
public record Reservation(long position, long timestampMs, int em, long version, boolean isReposition, int items) {
    private static final int MIN_LENGTH =
            MessageHeaderDecoder.ENCODED_LENGTH + ReserveForAllocationDecoder.BLOCK_LENGTH + Integer.BYTES;

    /** Decodes a journal entry. Returns null if it is not a reservation request or is truncated. */
    static @Nullable Reservation of(
            final long position,
            final long timestampMs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (length < MIN_LENGTH) {
            return null;
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        return switch (Engine.templateId(buffer, offset, length)) {
            case ReserveForAllocationDecoder.TEMPLATE_ID -> {
                final ReserveForAllocationDecoder request =
                        new ReserveForAllocationDecoder().wrapAndApplyHeader(buffer, offset, header);
                final int em = (int) request.header().sender();
                final long version = request.version();
                yield new Reservation(
                        position,
                        timestampMs,
                        em,
                        version,
                        false,
                        request.items().count());
            }
            case ReserveForRepositionDecoder.TEMPLATE_ID -> {
                final ReserveForRepositionDecoder request =
                        new ReserveForRepositionDecoder().wrapAndApplyHeader(buffer, offset, header);
                final int em = (int) request.header().sender();
                final long version = request.version();
                yield new Reservation(
                        position,
                        timestampMs,
                        em,
                        version,
                        true,
                        request.items().count());
            }
            default -> null;
        };
    }
}
