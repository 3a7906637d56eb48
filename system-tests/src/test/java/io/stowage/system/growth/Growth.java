package io.stowage.system.growth;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The trend of one figure. The samples are divided into five equal periods, of which the first is the warm-up.
 *
 * @param floors the lowest sample of each later period. A leak raises these, but a peak or a cycle does not.
 */
record Growth(List<Long> floors) {
    static final int PERIODS = 5;

    static Growth of(final List<Long> samples) {
        return new Growth(IntStream.range(1, PERIODS)
                .mapToObj(period ->
                        samples.subList(period * samples.size() / PERIODS, (period + 1) * samples.size() / PERIODS))
                .map(Collections::min)
                .toList());
    }

    /**
     * Returns whether the figure has risen by more than the allowance, not counting its largest step. One step is
     * normal, as when a library is loaded or a table doubles.
     */
    boolean isSteady(final long allowance) {
        final long largestStep = IntStream.range(1, floors.size())
                .mapToLong(period -> floors.get(period) - floors.get(period - 1))
                .max()
                .orElseThrow();
        return floors.getLast() - floors.getFirst() - Math.max(0, largestStep) > allowance;
    }
}
