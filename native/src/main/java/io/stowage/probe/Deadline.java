package io.stowage.probe;

/** A deadline that several calls share. Immutable. */
final class Deadline {
    private final long startNs = System.nanoTime();
    private final long totalNs;

    /** Creates a deadline {@code totalNs} from now. */
    Deadline(final long totalNs) {
        this.totalNs = totalNs;
    }

    /**
     * Returns the timeout for the next call: the smaller of {@code wantedNs} and the remaining time. It is 0 or
     * negative once the deadline has passed.
     */
    long limitNs(final long wantedNs) {
        return Math.min(wantedNs, totalNs - elapsedNs());
    }

    boolean hasExpired() {
        return elapsedNs() >= totalNs;
    }

    long elapsedNs() {
        return System.nanoTime() - startNs;
    }
}
