package io.stowage.agent;

/**
 * Whether a node's link has fallen to less than half of the best speed that it had: as when 25 Gb/s became 1. Half is enough, so that a bond may lose one of two cards, which
 * is what it is there for.
 */
final class LinkSpeed {
    private long current;
    private long fastest;
    private boolean isSlow;

    /** Takes a reading in bits a second, 0 where there is none; gives whether the verdict changed. */
    boolean read(final long speed) {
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
