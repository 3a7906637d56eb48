package io.stowage.bench.recover;

import java.util.function.LongSupplier;

/** Measures the copies of one rebuild. Stowage and the models share this class. */
final class Copies {
    private static final double MS_PER_SECOND = 1_000;

    /** A copy that has not ended. */
    @SuppressWarnings("ArrayRecordComponent") // Nothing compares it.
    record Running(int[] sources, int destination, long startMs) {}

    private final Loss loss;
    private final LongSupplier clockMs;
    private final int[] copiesByChunk;
    private final int[] missingByExtent;
    private int missing;
    private long lossMs = -1;
    private long lastAtRiskMs;
    private int mostSlots;
    private int running;
    private int mostCopies;
    private long longestMs;
    private int timeouts;

    Copies(final Loss loss, final LongSupplier clockMs) {
        this.loss = loss;
        this.clockMs = clockMs;
        copiesByChunk = new int[loss.scenario().chunks()];
        missingByExtent = loss.extents().stream().mapToInt(Loss.Extent::missing).toArray();
        missing = loss.copies();
    }

    /** Starts the clock of the rebuild. */
    void onLoss() {
        lossMs = clockMs.getAsLong();
        lastAtRiskMs = lossMs;
    }

    boolean hasBegun() {
        return lossMs >= 0;
    }

    Running onStarted(final int[] sources, final int destination) {
        count(sources, destination, 1);
        mostCopies = Math.max(mostCopies, ++running);
        return new Running(sources, destination, clockMs.getAsLong());
    }

    void onEnded(final Running copy, final boolean isComplete) {
        count(copy.sources, copy.destination, -1);
        running--;
        longestMs = Math.max(longestMs, clockMs.getAsLong() - copy.startMs);
        timeouts += isComplete ? 0 : 1;
    }

    private void count(final int[] sources, final int destination, final int delta) {
        count(destination, delta);
        for (final int source : sources) {
            count(source, delta);
        }
    }

    private void count(final int chunk, final int delta) {
        copiesByChunk[chunk] += delta;
        mostSlots = Math.max(mostSlots, copiesByChunk[chunk]);
    }

    /** Records that a copy has replaced one of an extent's lost segments. */
    void onRebuilt(final int extent) {
        final Loss.Extent degraded = loss.extents().get(extent);
        if (loss.isAtRisk(degraded) && missingByExtent[extent] == degraded.missing()) {
            lastAtRiskMs = clockMs.getAsLong();
        }
        missingByExtent[extent]--;
        missing--;
    }

    /** Returns the number of segments that are not rebuilt yet. */
    int missing() {
        return missing;
    }

    Outcome outcome(final double peakBytesPerSecond) {
        return new Outcome(
                (clockMs.getAsLong() - lossMs) / MS_PER_SECOND,
                (lastAtRiskMs - lossMs) / MS_PER_SECOND,
                mostSlots,
                mostCopies,
                longestMs / MS_PER_SECOND,
                timeouts,
                peakBytesPerSecond);
    }
}
