package io.stowage.tools.demo;

import org.HdrHistogram.Histogram;

/** The counters and latencies shared by all extent managers of the demo. Not thread-safe. */
final class DemoFigures {
    private static final int SIGNIFICANT_DIGITS = 3;

    private final Histogram rttNs = new Histogram(SIGNIFICANT_DIGITS);
    private long allocations;
    private long frees;
    private long refused;
    private long unknown;
    private long capacityBytesHeld;

    DemoFigures() {}

    void onAnswer(final long roundTripNs) {
        rttNs.recordValue(Math.max(0, roundTripNs));
    }

    void onAllocated(final long extents) {
        allocations += extents;
    }

    void onFreed() {
        frees++;
    }

    void onRefused() {
        refused++;
    }

    void onUnknown() {
        unknown++;
    }

    void onHeld(final long capacityBytes) {
        capacityBytesHeld += capacityBytes;
    }

    Histogram rttNs() {
        return rttNs;
    }

    long allocations() {
        return allocations;
    }

    long frees() {
        return frees;
    }

    long refused() {
        return refused;
    }

    /** Returns the number of requests that never got a reply. */
    long unknown() {
        return unknown;
    }

    /** Returns the nominal bytes of all segments in the CAPACITY tier. */
    long capacityBytesHeld() {
        return capacityBytesHeld;
    }
}
