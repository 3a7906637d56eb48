package io.stowage.client.blocking;

import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.util.ArrayList;
import java.util.List;

/**
 * What came of one item of a reservation.
 *
 * @param result       of the item.
 * @param segmentBytes nominal bytes of each segment.
 * @param locations    the chunks of each extent.
 * @param funnel       where it was not granted in full.
 */
public record AllocatedItem(ResultCode result, long segmentBytes, List<List<Integer>> locations, Funnel funnel) {
    /** {@return what stands behind the result} */
    public io.stowage.codecs.Reason reason() {
        return io.stowage.codecs.Reason.NONE;
    }

    /** {@return whether the same request may be granted in a while} */
    public boolean waitingHelps() {
        return funnel.healthy() < funnel.inUse();
    }

    /**
     * Reads a reply in one go. Allocates: for programs that ask now and then, not for those that count each microsecond.
     *
     * @param reply of an extent manager's listener; stays as it is.
     * @return its items, in the order of the request.
     */
    public static List<AllocatedItem> listOf(final ReserveForAllocationReplyDecoder reply) {
        final List<AllocatedItem> all = new ArrayList<>();
        for (final ReserveForAllocationReplyDecoder.ItemsDecoder items = reply.items(); items.hasNext(); ) {
            items.next();
            final long segmentBytes = items.segmentBytes();
            final Funnel funnel = ReplyRows.funnel(items.funnel());
            final int perExtent = Math.max(1, items.segmentsPerExtent());
            final ResultCode result = items.result();
            final List<List<Integer>> locations = new ArrayList<>();
            List<Integer> extent = new ArrayList<>();
            for (final var chunks = items.chunks(); chunks.hasNext(); ) {
                extent.add((int) chunks.next().chunk());
                if (extent.size() == perExtent) {
                    locations.add(List.copyOf(extent));
                    extent = new ArrayList<>();
                }
            }
            all.add(new AllocatedItem(result, segmentBytes, List.copyOf(locations), funnel));
        }
        return List.copyOf(all);
    }
}
