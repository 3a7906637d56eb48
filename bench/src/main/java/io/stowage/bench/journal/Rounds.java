package io.stowage.bench.journal;

import io.stowage.bench.output.Numbers;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.LongArrayList;

/** The times of one implementation, one per round. */
final class Rounds {
    private final LongArrayList times = new LongArrayList();

    /** Records the time of a round, unless {@code round} is negative, which marks a warm-up round. */
    void add(final int round, final long time) {
        if (round >= 0) {
            times.addLong(time);
        }
    }

    double median() {
        return Numbers.median(times, Long::doubleValue);
    }

    /** Returns the median of the per-round ratios of these times to the baseline's. */
    double ratioTo(final Rounds baseline) {
        final List<Double> ratios = new ArrayList<>();
        for (int i = 0; i < times.size(); i++) {
            ratios.add((double) times.getLong(i) / baseline.times.getLong(i));
        }
        return Numbers.median(ratios, Double::doubleValue);
    }
}
