package io.stowage.client.space;

import java.util.function.IntPredicate;
import org.agrona.collections.Int2IntCounterMap;

/**
 * Counts the queued or running rebuilds that can make progress, by tier and by first source chunk. The source
 * identifies the rebuild's pool.
 */
final class ActiveRebuilds {
    private final Int2IntCounterMap[] bySource = {new Int2IntCounterMap(0), new Int2IntCounterMap(0)};
    private long revision;

    /**
     * Adds a segment's rebuild to the count for its tier and first source chunk if {@code isActive} and it can make
     * progress; otherwise removes it from the counts. Idempotent.
     */
    void set(final Reposition segment, final boolean isActive) {
        final int source = isActive && segment.canProgress() ? segment.readable()[0] : 0;
        if (source != segment.countedAt) {
            final Int2IntCounterMap counts =
                    bySource[SpaceClass.tier(segment.spaceClass()).value()];
            if (segment.countedAt != 0) {
                counts.decrementAndGet(segment.countedAt);
            }
            if (source != 0) {
                counts.incrementAndGet(source);
            }
            segment.countedAt = source;
            revision++;
        }
    }

    int count(final int tier, final IntPredicate sourceFilter) {
        final int[] sum = {0};
        bySource[tier].forEach((source, rebuilds) -> sum[0] += sourceFilter.test(source) ? rebuilds : 0);
        return sum[0];
    }

    long revision() {
        return revision;
    }
}
