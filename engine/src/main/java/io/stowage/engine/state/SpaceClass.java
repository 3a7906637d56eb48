package io.stowage.engine.state;

/**
 * Packs a tier, provision and priority into three bits, as the report checksum does:
 * {@code tier << 2 | provision << 1 | priority}.
 */
public final class SpaceClass {
    /** Number of space classes. */
    public static final int COUNT = 8;

    /** Number of tiers. */
    public static final int TIERS = 2;

    /** Number of priorities. */
    public static final int PRIORITIES = 2;

    /** Code of the tier CAPACITY. */
    public static final int CAPACITY = 0;

    /** Code of the tier PERFORMANCE. */
    public static final int PERFORMANCE = 1;

    /** Code of the priority PRIORITIZED. */
    public static final int PRIORITIZED = 1;

    private SpaceClass() {}

    /** Returns the space class for a tier, provision and priority, each 0 or 1. */
    public static int of(final int tier, final int provision, final int priority) {
        return tier << 2 | provision << 1 | priority;
    }

    public static int tier(final int spaceClass) {
        return spaceClass >> 2;
    }

    /** Returns the THIN class with the same tier and priority. */
    public static int thinned(final int spaceClass) {
        return of(tier(spaceClass), 1, priority(spaceClass));
    }

    public static boolean isThin(final int spaceClass) {
        return (spaceClass & 2) != 0;
    }

    public static int priority(final int spaceClass) {
        return spaceClass & 1;
    }
}
