package io.stowage.client.blocking;

import io.stowage.client.ResultText;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.wire.Refusals;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of one item of a reservation request.
 *
 * @param result the item's result code.
 * @param segmentBytes the nominal size of each segment.
 * @param locations for each granted extent, the chunk ids of its segments.
 * @param funnel the number of chunks that passed each placement filter; meaningful only if the item was not granted in
 *     full.
 */
public record AllocatedItem(ResultCode result, long segmentBytes, List<List<Integer>> locations, Funnel funnel) {
    /** Why an item was not granted in full. */
    private record Cause(Reason reason, boolean isPrioritizedShareReached, SurvivalRule rule, int fullDomainNode) {
        static final Cause NONE = new Cause(Reason.NONE, false, SurvivalRule.NONE, 0);

        static Cause of(final ReserveForAllocationReplyDecoder.ItemsDecoder item) {
            final long node = item.fullDomainNode();
            return new Cause(
                    item.reason() == Reason.NULL_VAL ? Reason.NONE : item.reason(),
                    item.prioritizedShareReached() == BooleanType.TRUE,
                    item.survivalRule() == SurvivalRule.NULL_VAL ? SurvivalRule.NONE : item.survivalRule(),
                    node == ReserveForAllocationReplyDecoder.ItemsDecoder.fullDomainNodeNullValue() ? 0 : (int) node);
        }
    }

    /**
     * A list of locations that also holds the item's refusal reason. Adding the reason as a record component would
     * break the record patterns of programs written for version 0.2.
     */
    private static final class Locations extends AbstractList<List<Integer>> {
        private final List<List<Integer>> extents;
        private final Cause cause;

        Locations(final List<List<Integer>> extents, final Cause cause) {
            this.extents = extents;
            this.cause = cause;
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

    /**
     * {@return why the item was not granted in full; {@code NONE} if it was, or if the server is of version 0.2 or
     * older}
     */
    public Reason reason() {
        return cause().reason;
    }

    /**
     * {@return whether the reason is {@code CHUNKS_FULL} although there is free space, because pinned data has reached
     * {@code PRIORITIZED_SHARE_PPM}; false if the server is of version 0.4 or older}
     */
    public boolean isPrioritizedShareReached() {
        return cause().isPrioritizedShareReached;
    }

    /**
     * {@return the pool's survival rule if the reason is {@code SURVIVAL_DOMAIN_FULL} or {@code SURVIVAL_IMPOSSIBLE},
     * and otherwise {@code NONE}}
     */
    public SurvivalRule survivalRule() {
        return cause().rule;
    }

    /** {@return the id of a node in a full domain if the reason is {@code SURVIVAL_DOMAIN_FULL}, and otherwise 0} */
    public int fullDomainNode() {
        return cause().fullDomainNode;
    }

    private Cause cause() {
        return locations instanceof Locations withCause ? withCause.cause : Cause.NONE;
    }

    /** {@return one line that explains the result, with the remedy for a refusal} */
    public String message() {
        return isPrioritizedShareReached()
                ? "pinned (PRIORITIZED) data has reached its share of the PERFORMANCE tier; unpin a volume, raise PRIORITIZED_SHARE_PPM, or add PERFORMANCE disks"
                : ResultText.of(result, reason(), survivalRule().value(), Integer.toUnsignedLong(fullDomainNode()));
    }

    /**
     * Returns whether the refusal is temporary, so that a retry can succeed without operator action. Sending a space
     * report can shorten the wait.
     *
     * <p>If the server gives no reason, the result is a guess: true if some chunks are unhealthy and none of the others
     * lacks space. Those chunks may never return, so limit the retries in that case.
     *
     * @return true if the same request should be sent again later.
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
     * Decodes the result of each item in a reservation reply. This allocates objects, so avoid it on latency-critical
     * paths.
     *
     * @param reply the reply passed to an extent manager's listener; its buffer is not modified.
     * @return the items, in the order of the request.
     */
    public static List<AllocatedItem> listOf(final ReserveForAllocationReplyDecoder reply) {
        final List<AllocatedItem> all = new ArrayList<>();
        for (final ReserveForAllocationReplyDecoder.ItemsDecoder items = reply.items(); items.hasNext(); ) {
            items.next();
            final long segmentBytes = items.segmentBytes();
            final Funnel funnel = ReplyRows.funnel(items.funnel());
            final int perExtent = Math.max(1, items.segmentsPerExtent());
            final ResultCode result = items.result();
            final Cause cause = Cause.of(items);
            final List<List<Integer>> locations = new ArrayList<>();
            List<Integer> extent = new ArrayList<>();
            for (final var chunks = items.chunks(); chunks.hasNext(); ) {
                extent.add((int) chunks.next().chunk());
                if (extent.size() == perExtent) {
                    locations.add(List.copyOf(extent));
                    extent = new ArrayList<>();
                }
            }
            all.add(new AllocatedItem(result, segmentBytes, new Locations(locations, cause), funnel));
        }
        return List.copyOf(all);
    }
}
