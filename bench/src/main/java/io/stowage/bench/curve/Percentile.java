package io.stowage.bench.curve;

/** A point of a latency distribution. */
public enum Percentile {
    P50("p50", 2),
    P90("p90", 10),
    P99("p99", 100),
    P99_9("p99.9", 1_000),
    P99_99("p99.99", 10_000),
    MAX("max", Integer.MAX_VALUE);

    /** With fewer samples above it, a percentile is little more than the maximum. */
    static final int MIN_SAMPLES_ABOVE = 10;

    private final String title;
    private final int oneIn;

    /** One sample in {@code oneIn} ranks above the percentile. */
    Percentile(final String title, final int oneIn) {
        this.title = title;
        this.oneIn = oneIn;
    }

    String title() {
        return title;
    }

    boolean isSupportedBy(final int samples) {
        return this == MAX || samples / oneIn >= MIN_SAMPLES_ABOVE;
    }

    /** Returns the index of the nearest rank among sorted samples. */
    int index(final int samples) {
        return samples - 1 - samples / oneIn;
    }
}
