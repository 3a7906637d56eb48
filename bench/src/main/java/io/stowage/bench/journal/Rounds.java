package io.stowage.bench.journal;

import io.stowage.bench.output.Numbers;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.LongArrayList;

/** Times of one contestant, one a round. */
final class Rounds {
    private final LongArrayList times = new LongArrayList();

    /** Takes a time, unless the round only warms up. */
    void add(final int round, final long time) {
        if (round >= 0) {
            times.addLong(time);
        }
    }

    double median() {
        return Numbers.median(times, Long::doubleValue);
    }

    /** Median over the rounds of the ratio within a round. */
    double ratioTo(final Rounds floor) {
        final List<Double> ratios = new ArrayList<>();
        for (int i = 0; i < times.size(); i++) {
            ratios.add((double) times.getLong(i) / floor.times.getLong(i));
        }
        return Numbers.median(ratios, Double::doubleValue);
    }
}
