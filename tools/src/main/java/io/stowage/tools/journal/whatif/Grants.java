package io.stowage.tools.journal.whatif;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.Engine;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** Decodes the items of a reservation request, and the engine's result for each. */
final class Grants {
    private static final MessageHeaderDecoder HEADER = new MessageHeaderDecoder();

    private Grants() {}

    /**
     * The fields of a requested item that the comparison needs.
     *
     * @param spaceClass a bit field: tier in bit 2, thick or thin in bit 1, priority in bit 0.
     * @param perExtent the segments per extent; 1 for a rebuild or move.
     * @param replace the chunk whose segment is rebuilt or moved; otherwise 0.
     */
    record Requested(int spaceClass, int perExtent, int replace) {}

    /**
     * The result of one requested item.
     *
     * @param bytes the nominal segment size.
     * @param chunks the granted chunk of each segment.
     */
    record Granted(ResultCode result, long bytes, List<Integer> chunks) {}

    static List<Requested> requested(final DirectBuffer frame) {
        final List<Requested> items = new ArrayList<>();
        if (templateId(frame) == ReserveForAllocationDecoder.TEMPLATE_ID) {
            final ReserveForAllocationDecoder request =
                    new ReserveForAllocationDecoder().wrapAndApplyHeader(frame, 0, HEADER);
            for (final ReserveForAllocationDecoder.ItemsDecoder item : request.items()) {
                final int spaceClass = item.tierRaw() << 2 | item.provisionRaw() << 1 | item.priorityRaw();
                final int perExtent = item.replicas() + item.ecData() + item.ecParity();
                item.sbeSkip();
                items.add(new Requested(spaceClass, perExtent, 0));
            }
        } else {
            final ReserveForRepositionDecoder request =
                    new ReserveForRepositionDecoder().wrapAndApplyHeader(frame, 0, HEADER);
            for (final ReserveForRepositionDecoder.ItemsDecoder item : request.items()) {
                final int spaceClass = item.tierRaw() << 2 | item.provisionRaw() << 1 | item.priorityRaw();
                final int replace = (int) item.replace();
                item.sbeSkip();
                items.add(new Requested(spaceClass, 1, replace));
            }
        }
        return items;
    }

    /** Returns one result for each requested item. If the whole command was refused, every item gets that result. */
    static List<Granted> granted(final EntryAnswers answers, final int items) {
        final List<Granted> granted = new ArrayList<>();
        for (final DirectBuffer reply : answers.replies()) {
            switch (templateId(reply)) {
                case ReserveForAllocationReplyDecoder.TEMPLATE_ID -> allocated(reply, granted);
                case ReserveForRepositionReplyDecoder.TEMPLATE_ID -> repositioned(reply, granted);
                default -> {}
            }
        }
        while (granted.size() < items) {
            granted.add(new Granted(answers.result(), 0, List.of()));
        }
        return granted;
    }

    private static void allocated(final DirectBuffer frame, final List<Granted> granted) {
        final ReserveForAllocationReplyDecoder reply =
                new ReserveForAllocationReplyDecoder().wrapAndApplyHeader(frame, 0, HEADER);
        for (final ReserveForAllocationReplyDecoder.ItemsDecoder item : reply.items()) {
            final ResultCode result = item.result();
            final long bytes = item.segmentBytes();
            final List<Integer> chunks = new ArrayList<>();
            for (final ReserveForAllocationReplyDecoder.ItemsDecoder.ChunksDecoder each : item.chunks()) {
                chunks.add((int) each.chunk());
            }
            granted.add(new Granted(result, bytes, chunks));
        }
    }

    private static void repositioned(final DirectBuffer frame, final List<Granted> granted) {
        final ReserveForRepositionReplyDecoder reply =
                new ReserveForRepositionReplyDecoder().wrapAndApplyHeader(frame, 0, HEADER);
        for (final ReserveForRepositionReplyDecoder.ItemsDecoder item : reply.items()) {
            final ResultCode result = item.result();
            final long bytes = item.segmentBytes();
            final int destination = (int) item.destination();
            item.sbeSkip();
            granted.add(new Granted(result, bytes, result == ResultCode.OK ? List.of(destination) : List.of()));
        }
    }

    private static int templateId(final DirectBuffer frame) {
        return Engine.templateId(frame, 0, frame.capacity());
    }
}
