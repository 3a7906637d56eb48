package io.stowage.sim.protocol;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.Segment;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Decodes the granted segments from the reply to a reservation. */
final class GrantedSegments {
    private GrantedSegments() {}

    static List<Segment> segments(
            final ReserveForAllocationReplyDecoder reply, final List<RequestedItem> requested, final long version) {
        final List<Segment> segments = new ArrayList<>();
        int item = 0;
        for (final ReserveForAllocationReplyDecoder.ItemsDecoder items : reply.items()) {
            final long bytes = items.segmentBytes();
            final RequestedItem wanted = requested.get(item++);
            items.chunks()
                    .forEach(chunk -> segments.add(
                            new Segment((int) chunk.chunk(), wanted.spaceClass(), wanted.width(), bytes, version)));
        }
        return segments;
    }

    /** Returns a destination segment for each granted move or rebuild. */
    static List<Segment> destinations(
            final ReserveForRepositionReplyDecoder reply, final OpenRequests.Request request, final long version) {
        final List<Segment> segments = new ArrayList<>();
        int item = 0;
        for (final ReserveForRepositionReplyDecoder.ItemsDecoder items : reply.items()) {
            final int chunk = (int) items.destination();
            final boolean isGranted = items.result() == ResultCode.OK;
            final long number = items.reposition();
            final int source = (int) items.source();
            items.ranked().forEach(each -> {});
            if (isGranted) {
                final Segment moved = request.moved().get(item);
                segments.add(
                        Segment.destination(chunk, request.items().get(item).spaceClass(), version, moved)
                                .startCopy(number, List.of(source)));
            }
            item++;
        }
        return segments;
    }

    /**
     * Decodes the segments that {@code reply} grants for the allocation, move or rebuild request {@code frame}. The
     * caller counts them as in flight until the request ends.
     */
    static List<Segment> inFlight(final byte[] frame, final byte[] reply) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final UnsafeBuffer requested = new UnsafeBuffer(frame);
        final UnsafeBuffer answered = new UnsafeBuffer(reply);
        final List<RequestedItem> wanted = new ArrayList<>();
        if (FrameFields.templateId(reply) == ReserveForAllocationReplyDecoder.TEMPLATE_ID) {
            final ReserveForAllocationDecoder request =
                    new ReserveForAllocationDecoder().wrapAndApplyHeader(requested, 0, header);
            final long version = request.version();
            for (final ReserveForAllocationDecoder.ItemsDecoder item : request.items()) {
                wanted.add(new RequestedItem(SpaceClass.of(item.tier(), item.provision(), item.priority()), 0));
                item.exclude().forEach(chunk -> {});
                item.existing().forEach(chunk -> {});
            }
            return segments(
                    new ReserveForAllocationReplyDecoder().wrapAndApplyHeader(answered, 0, header), wanted, version);
        }
        final ReserveForRepositionDecoder request =
                new ReserveForRepositionDecoder().wrapAndApplyHeader(requested, 0, header);
        final long version = request.version();
        for (final ReserveForRepositionDecoder.ItemsDecoder item : request.items()) {
            wanted.add(new RequestedItem(SpaceClass.of(item.tier(), item.provision(), item.priority()), 0));
            item.sources().forEach(chunk -> {});
            item.exclude().forEach(chunk -> {});
        }
        final List<Segment> segments = new ArrayList<>();
        int item = 0;
        for (final ReserveForRepositionReplyDecoder.ItemsDecoder items : new ReserveForRepositionReplyDecoder()
                .wrapAndApplyHeader(answered, 0, header)
                .items()) {
            if (items.result() == ResultCode.OK) {
                final int chunk = (int) items.destination();
                segments.add(new Segment(chunk, wanted.get(item).spaceClass(), 0, items.segmentBytes(), version));
            }
            items.ranked().forEach(each -> {});
            item++;
        }
        return segments;
    }
}
