package io.stowage.agent;

/**
 * Detects when a node's link falls below half of the highest speed seen, as from 25 Gb/s to 1 Gb/s. Exactly half is
 * tolerated, so that a bond may lose one of two cards.
 */
final class LinkSpeed {
    private long current;
    private long fastest;
    private boolean isSlow;

    /**
     * Records the link's speed in bits per second (0 if unknown). Returns whether the link has just become slow, or
     * stopped being slow; slow means a known speed below half of the highest seen.
     */
    boolean update(final long speed) {
        final boolean wasSlow = isSlow;
        current = speed;
        fastest = Math.max(fastest, speed);
        isSlow = speed > 0 && 2 * speed < fastest;
        return isSlow != wasSlow;
    }

    boolean isSlow() {
        return isSlow;
    }

    long current() {
        return current;
    }

    long fastest() {
        return fastest;
    }
}
