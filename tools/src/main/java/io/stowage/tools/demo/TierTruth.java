package io.stowage.tools.demo;

/**
 * The actual usage (ground truth) of one tier of a simulated chunk. It is thread-safe, because the extent managers
 * update it on one thread and the chunk measures it on another.
 */
final class TierTruth {
    private long thickBytes;
    private long thinNominalBytes;
    private long measuredBytes;
    private long unmeasuredNominalBytes;
    private long unmeasuredWrittenBytes;
    private long measurements;

    TierTruth() {}

    synchronized void addThick(final long bytes) {
        thickBytes += bytes;
    }

    synchronized void removeThick(final long bytes) {
        thickBytes -= bytes;
    }

    /**
     * Adds a thin segment. Returns the current measurement count, which must be passed to {@link #removeThin} later.
     */
    synchronized long addThin(final long nominalBytes, final long writtenBytes) {
        thinNominalBytes += nominalBytes;
        unmeasuredNominalBytes += nominalBytes;
        unmeasuredWrittenBytes += writtenBytes;
        return measurements;
    }

    synchronized void removeThin(final long nominalBytes, final long writtenBytes, final long measurementsBefore) {
        thinNominalBytes -= nominalBytes;
        if (measurements > measurementsBefore) {
            measuredBytes -= writtenBytes;
        } else {
            unmeasuredNominalBytes -= nominalBytes;
            unmeasuredWrittenBytes -= writtenBytes;
        }
    }

    /** Marks all thin segments as measured, and returns their written bytes. */
    synchronized long measure() {
        measuredBytes += unmeasuredWrittenBytes;
        unmeasuredWrittenBytes = 0;
        unmeasuredNominalBytes = 0;
        measurements++;
        return measuredBytes;
    }

    /**
     * Returns the minimum that the server must count as allocated: all thick bytes, plus each thin segment's nominal
     * size before its first measurement and its written bytes afterwards.
     */
    synchronized long leastBytes() {
        return thickBytes + measuredBytes + unmeasuredNominalBytes;
    }

    synchronized long thickBytes() {
        return thickBytes;
    }

    synchronized long thinWrittenBytes() {
        return measuredBytes + unmeasuredWrittenBytes;
    }

    synchronized long thinNominalBytes() {
        return thinNominalBytes;
    }
}
