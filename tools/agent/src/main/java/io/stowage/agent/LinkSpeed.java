package io.stowage.agent;

/**
 * Detects when a node's link falls below half of the highest speed seen, as from 25 Gb/s to 1 Gb/s. Exactly half is
 * tolerated, so that a bond may lose one of two cards.
 */
final class LinkSpeed {
    private long current;
    private long fastest;
    private boolean isSlow;
    private boolean hasBeenUp;
    private boolean isDown;

    /**
     * Records the link's speed in bits per second (0 if unknown, which keeps the last one). Returns whether the link has just become slow, or
     * stopped being slow; slow means a known speed below half of the highest seen.
     */
    boolean update(final long speed) {
        final boolean wasSlow = isSlow;
        current = speed > 0 ? speed : current;
        fastest = Math.max(fastest, speed);
        isSlow = 2 * current < fastest;
        return isSlow != wasSlow;
    }

    /** Records whether the link is up. Returns whether a link that has been up before has just gone down, or come back. */
    boolean updateState(final boolean isUp) {
        final boolean wasDown = isDown;
        hasBeenUp |= isUp;
        isDown = hasBeenUp && !isUp;
        return isDown != wasDown;
    }

    boolean isSlow() {
        return isSlow || isDown;
    }

    long current() {
        return current;
    }

    long fastest() {
        return fastest;
    }
}
