package io.stowage.client.blocking;

import io.stowage.client.ResultText;
import io.stowage.client.blocking.internal.ReplyRows;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.wire.Refusals;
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
 * @param reason why the item was not granted in full; {@code NONE} if it was.
 * @param isPrioritizedShareReached whether the reason is {@code CHUNKS_FULL} although there is free space, because
 *     pinned data has reached {@code PRIORITIZED_SHARE_PPM}.
 * @param survivalRule the pool's survival rule if the reason is {@code SURVIVAL_DOMAIN_FULL} or
 *     {@code SURVIVAL_IMPOSSIBLE}, and otherwise {@code NONE}.
 * @param fullDomainNode the id of a node in a full domain if the reason is {@code SURVIVAL_DOMAIN_FULL}, and otherwise 0.
 */
public record AllocatedItem(
        ResultCode result,
        long segmentBytes,
        List<List<Integer>> locations,
        Funnel funnel,
        Reason reason,
        boolean isPrioritizedShareReached,
        SurvivalRule survivalRule,
        int fullDomainNode) {
    /** {@return one line that explains the result, with the remedy for a refusal} */
    public String message() {
        return isPrioritizedShareReached
                ? "pinned (PRIORITIZED) data has reached its share of the PERFORMANCE tier; unpin a volume, raise PRIORITIZED_SHARE_PPM, or add PERFORMANCE disks"
                : ResultText.of(result, reason, survivalRule.value(), Integer.toUnsignedLong(fullDomainNode));
    }

    /**
     * Returns whether the refusal is temporary, so that a retry can succeed without operator action. Sending a space
     * report can shorten the wait.
     *
     * @return true if the same request should be sent again later.
     */
    public boolean waitingHelps() {
        return result == ResultCode.BUSY || reason == Reason.LIMIT_REACHED || Refusals.passes(reason);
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
            final Reason reason = items.reason();
            final boolean isShareReached = items.prioritizedShareReached() == BooleanType.TRUE;
            final SurvivalRule rule = items.survivalRule();
            final int fullDomainNode =
                    items.fullDomainNode() == ReserveForAllocationReplyDecoder.ItemsDecoder.fullDomainNodeNullValue()
                            ? 0
                            : (int) items.fullDomainNode();
            final List<List<Integer>> locations = new ArrayList<>();
            List<Integer> extent = new ArrayList<>();
            for (final var chunks = items.chunks(); chunks.hasNext(); ) {
                extent.add((int) chunks.next().chunk());
                if (extent.size() == perExtent) {
                    locations.add(List.copyOf(extent));
                    extent = new ArrayList<>();
                }
            }
            all.add(new AllocatedItem(
                    result,
                    segmentBytes,
                    List.copyOf(locations),
                    funnel,
                    reason,
                    isShareReached,
                    rule,
                    fullDomainNode));
        }
        return List.copyOf(all);
    }
}
