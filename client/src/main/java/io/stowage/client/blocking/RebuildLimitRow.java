package io.stowage.client.blocking;

import io.stowage.client.blocking.internal.RebuildLimitText;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.RebuildLimit;
import org.jspecify.annotations.Nullable;

/**
 * What limits the rebuild of one extent manager's missing segments, as of its last heartbeat.
 *
 * @param em the extent manager's id.
 * @param limit the cause; never {@code NONE}.
 * @param node the id of a node at which that limit was last reached; 0 if there is none.
 * @param copyLimit the number of copies that the extent manager allows itself at once; 0 if unlimited or not reported.
 * @param idleSlotsMs how long it has held back its own rebuild; 0 if it does not, or at least half of the slots are in use.
 * @param rebuildsPerHour the recent rate of its granted rebuilds while the server limits them; 0 if not measured.
 */
public record RebuildLimitRow(
        int em, RebuildLimit limit, int node, long copyLimit, long idleSlotsMs, long rebuildsPerHour) {
    static @Nullable RebuildLimitRow of(final EmsReplyDecoder.RowsDecoder row) {
        final RebuildLimit limit = row.rebuildLimit();
        return limit == RebuildLimit.NONE
                ? null
                : new RebuildLimitRow(
                        (int) row.em(),
                        limit,
                        (int) row.limitingNode(),
                        row.copyLimit(),
                        row.idleSlotsMs(),
                        row.rebuildsPerHour());
    }

    /** {@return what makes the rebuild faster, for people; empty if the cause is not known} */
    public String remedy() {
        return RebuildLimitText.remedy(limit);
    }
}
