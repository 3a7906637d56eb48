package io.stowage.client.blocking;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Refusals;
import java.util.AbstractList;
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
    /** Carries the reason along: one component more would break the record patterns of programs written for 0.2. */
    private static final class Locations extends AbstractList<List<Integer>> {
        private final List<List<Integer>> extents;
        private final Reason reason;

        Locations(final List<List<Integer>> extents, final Reason reason) {
            this.extents = extents;
            this.reason = reason;
        }

        @Override
        public List<Integer> get(final int index) {
            return extents.get(index);
        }

        @Override
        public int size() {
            return extents.size();
        }
    }

    /** {@return why it was not granted in full; NONE where it was, and from a server of 0.2 or older} */
    public Reason reason() {
        return locations instanceof Locations told ? told.reason : Reason.NONE;
    }

    /**
     * Whether what is missing will be granted without anybody doing anything; a report hastens that.
     *
     * <p>Where the server tells no reason this is a guess: chunks are not healthy, and none of the others lacks space. Those may be lost for good,
     * so do not wait for ever then.
     *
     * @return true if the same request should be sent again in a while.
     */
    public boolean waitingHelps() {
        final Reason reason = reason();
        if (result == ResultCode.BUSY || reason == Reason.LIMIT_REACHED) {
            return true;
        }
        if (reason != Reason.NONE) {
            return Refusals.passes(reason);
        }
        return funnel.healthy() < funnel.inUse() && funnel.space() == funnel.tier() && funnel.spread() == 0;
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
            final Reason reason = items.reason() == Reason.NULL_VAL ? Reason.NONE : items.reason();
            final List<List<Integer>> locations = new ArrayList<>();
            List<Integer> extent = new ArrayList<>();
            for (final var chunks = items.chunks(); chunks.hasNext(); ) {
                extent.add((int) chunks.next().chunk());
                if (extent.size() == perExtent) {
                    locations.add(List.copyOf(extent));
                    extent = new ArrayList<>();
                }
            }
            all.add(new AllocatedItem(result, segmentBytes, new Locations(locations, reason), funnel));
        }
        return List.copyOf(all);
    }
}
