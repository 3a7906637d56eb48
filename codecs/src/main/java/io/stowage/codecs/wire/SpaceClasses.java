package io.stowage.codecs.wire;

import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;

/**
 * Encodes a space class, the combination of tier, provision and priority, as a number from 0 to 7:
 * {@code tier << 2 | provision << 1 | priority}.
 */
public final class SpaceClasses {
    private static final Tier[] TIERS = {Tier.CAPACITY, Tier.PERFORMANCE};
    private static final Provision[] PROVISIONS = {Provision.THICK, Provision.THIN};
    private static final Priority[] PRIORITIES = {Priority.NORMAL, Priority.PRIORITIZED};

    private SpaceClasses() {}

    /** Returns the number of a space class, from 0 to 7. */
    public static int of(final Tier tier, final Provision provision, final Priority priority) {
        return tier.value() << 2 | provision.value() << 1 | priority.value();
    }

    /** Returns the tier of a space class. */
    public static Tier tier(final int spaceClass) {
        return TIERS[spaceClass >> 2];
    }

    /** Returns the provision (thick or thin) of a space class. */
    public static Provision provision(final int spaceClass) {
        return PROVISIONS[spaceClass >> 1 & 1];
    }

    /** Returns the priority of a space class. */
    public static Priority priority(final int spaceClass) {
        return PRIORITIES[spaceClass & 1];
    }
}
