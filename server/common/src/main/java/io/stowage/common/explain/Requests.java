package io.stowage.common.explain;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.codecs.wire.SpaceClasses;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.explain.Explanation.Asked;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Re-encodes a reservation request with different items, keeping its sender and space version. */
final class Requests {
    private Requests() {}

    /** Returns a copy of the original request frame with its items replaced. */
    static DirectBuffer rewrite(final DirectBuffer original, final Explanation explanation, final List<Asked> items) {
        final RepositionKind kind = explanation.reposition();
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = kind == null
                ? allocation(buffer, original, explanation.version(), items)
                : reposition(buffer, original, explanation.version(), kind, items);
        return new UnsafeBuffer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + length);
    }

    private static int allocation(
            final ExpandableArrayBuffer buffer,
            final DirectBuffer original,
            final long version,
            final List<Asked> items) {
        final ReserveForAllocationWriter writer = new ReserveForAllocationWriter();
        writer.wrap(buffer, version);
        copyHeader(original, buffer);
        for (final Asked item : items) {
            writer.item(spaceClass(item))
                    .extents(item.extents())
                    .segmentBytes(item.segmentBytes())
                    .prefer(item.prefer())
                    .preferZone(item.zone())
                    .pool(item.pool())
                    .replicas((short) item.replicas())
                    .ecData((short) item.data())
                    .ecParity((short) item.parity())
                    .purpose(item.purpose())
                    .partial(bool(item.isPartial()))
                    .strictSpread(bool(item.isStrict()));
            item.excluded().forEach(writer::exclude);
            item.existing().forEach(writer::existing);
        }
        return writer.encodedLength();
    }

    private static int reposition(
            final ExpandableArrayBuffer buffer,
            final DirectBuffer original,
            final long version,
            final RepositionKind kind,
            final List<Asked> items) {
        final ReserveForRepositionWriter writer = new ReserveForRepositionWriter();
        writer.wrap(buffer, version, kind);
        copyHeader(original, buffer);
        if (new ReserveForRepositionDecoder()
                        .wrapAndApplyHeader(original, 0, new MessageHeaderDecoder())
                        .takesSlots()
                == BooleanType.TRUE) {
            writer.takeSlots();
        }
        for (final Asked item : items) {
            writer.item(spaceClass(item), item.replace())
                    .segmentBytes(item.segmentBytes())
                    .prefer(item.prefer())
                    .preferZone(item.zone())
                    .replicas((short) item.replicas())
                    .ecData((short) item.data())
                    .ecParity((short) item.parity());
            item.existing().forEach(writer::source);
            item.excluded().forEach(writer::exclude);
        }
        return writer.encodedLength();
    }

    private static void copyHeader(final DirectBuffer original, final ExpandableArrayBuffer target) {
        target.putBytes(
                MessageHeaderEncoder.ENCODED_LENGTH,
                original,
                MessageHeaderEncoder.ENCODED_LENGTH,
                CommandHeaderEncoder.ENCODED_LENGTH);
    }

    private static int spaceClass(final Asked item) {
        return SpaceClasses.of(item.tier(), item.provision(), item.priority());
    }

    private static BooleanType bool(final boolean value) {
        return value ? BooleanType.TRUE : BooleanType.FALSE;
    }
}
