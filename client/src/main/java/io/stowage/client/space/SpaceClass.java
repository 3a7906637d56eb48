package io.stowage.client.space;

import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.SpaceClasses;

/**
 * Encodes a space class, the combination of tier, provision and priority, as a number from 0 to 7:
 * {@code tier << 2 | provision << 1 | priority}.
 *
 * <p>The checksum of a space report uses the same number.
 */
public final class SpaceClass {
    /** The number of space classes. */
    public static final int COUNT = 8;

    private SpaceClass() {}

    /**
     * Returns the number of a space class.
     *
     * @param tier the storage tier.
     * @param provision thick or thin.
     * @param priority normal, or pinned to the PERFORMANCE tier.
     * @return the number, from 0 to 7.
     */
    public static int of(final Tier tier, final Provision provision, final Priority priority) {
        return SpaceClasses.of(tier, provision, priority);
    }

    /**
     * Returns the tier of a space class.
     *
     * @param spaceClass the class number, from 0 to 7.
     * @return its tier.
     */
    public static Tier tier(final int spaceClass) {
        return SpaceClasses.tier(spaceClass);
    }

    /**
     * Returns whether a space class is thick or thin.
     *
     * @param spaceClass the class number, from 0 to 7.
     * @return its provision.
     */
    public static Provision provision(final int spaceClass) {
        return SpaceClasses.provision(spaceClass);
    }

    /**
     * Returns the priority of a space class.
     *
     * @param spaceClass the class number, from 0 to 7.
     * @return its priority.
     */
    public static Priority priority(final int spaceClass) {
        return SpaceClasses.priority(spaceClass);
    }
}
