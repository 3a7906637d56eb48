package io.stowage.client.keeper;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Tier;
import org.jspecify.annotations.Nullable;

/**
 * Where the extents of a volume should be stored. With both kinds, an extent sinks when it is idle and is elevated when
 * it is in use. With one kind, it stays in that tier. With none, it keeps the kind that it has.
 *
 * <p>Within a tier, a changed kind changes only an extent's priority, or makes it thin. Its segments stay.
 *
 * @param attachedNode the id of the node that uses the volume and should have a replica; 0 for none. See
 *     {@link ExtentKeeper#location}.
 * @param preferredZone the id of the zone that should have the majority of the segments; 0 for none.
 * @param performance the kind of an extent in the PERFORMANCE tier, or null.
 * @param capacity the kind of an extent in the CAPACITY tier, or null.
 */
public record ExtentPolicy(
        int attachedNode,
        int preferredZone,
        @Nullable ExtentKind performance,
        @Nullable ExtentKind capacity) {
    /** No locality and no conversions. */
    public static final ExtentPolicy NONE = new ExtentPolicy(0, 0, null, null);

    /**
     * Checks the kinds.
     *
     * @throws IllegalArgumentException if a kind is of the other tier, or the kinds contradict each other.
     */
    public ExtentPolicy {
        requireTier(performance, Tier.PERFORMANCE);
        requireTier(capacity, Tier.CAPACITY);
        if (performance != null && capacity != null) {
            if (isPrioritized(performance)) {
                throw new IllegalArgumentException(
                        "PRIORITIZED extents are pinned and never sink; leave out the CAPACITY kind");
            }
            if (performance.pool() != capacity.pool()) {
                throw new IllegalArgumentException("an extent stays in its pool, but the kinds name pools "
                        + performance.pool() + " and " + capacity.pool());
            }
        }
    }

    /**
     * Keeps extents in one tier.
     *
     * @param kind their kind. A PRIORITIZED kind in the PERFORMANCE tier pins them.
     * @return a policy without locality.
     */
    public static ExtentPolicy of(final ExtentKind kind) {
        return kind.tier() == Tier.PERFORMANCE
                ? new ExtentPolicy(0, 0, kind, null)
                : new ExtentPolicy(0, 0, null, kind);
    }

    /**
     * Moves extents between the tiers. Requires {@link TieredDisks}.
     *
     * @param performance the kind of new extents, and of those in use.
     * @param capacity the kind of idle extents.
     * @return a policy without locality.
     */
    public static ExtentPolicy tiered(final ExtentKind performance, final ExtentKind capacity) {
        return new ExtentPolicy(0, 0, performance, capacity);
    }

    /**
     * Names the node that uses the volume.
     *
     * @param node the node id; 0 for none.
     * @return a copy.
     */
    public ExtentPolicy attachedTo(final int node) {
        return new ExtentPolicy(node, preferredZone, performance, capacity);
    }

    /**
     * Names the zone that should have the majority of the segments.
     *
     * @param zone the zone id; 0 for none.
     * @return a copy.
     */
    public ExtentPolicy preferZone(final int zone) {
        return new ExtentPolicy(attachedNode, zone, performance, capacity);
    }

    /** {@return whether extents are kept in the prioritized share of the PERFORMANCE tier} */
    public boolean isPinned() {
        return performance != null && isPrioritized(performance);
    }

    @Nullable
    ExtentKind kindIn(final Tier tier) {
        return tier == Tier.PERFORMANCE ? performance : capacity;
    }

    private static boolean isPrioritized(final ExtentKind kind) {
        return SpaceClass.priority(kind.spaceClass()) == Priority.PRIORITIZED;
    }

    private static void requireTier(final @Nullable ExtentKind kind, final Tier tier) {
        if (kind != null && kind.tier() != tier) {
            throw new IllegalArgumentException("the " + tier + " kind has a space class of the tier " + kind.tier());
        }
    }
}
