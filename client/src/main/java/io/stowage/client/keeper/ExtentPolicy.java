package io.stowage.client.keeper;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Tier;
import org.jspecify.annotations.Nullable;

/**
 * Specifies on which node, in which zone and in which tiers the extents of a volume should be stored. With a kind for
 * both tiers, an extent sinks to CAPACITY when it is idle and is elevated to PERFORMANCE when it is in use. With one
 * kind, it is kept in that tier. With none, it keeps its current kind.
 *
 * <p>Within a tier, a new kind can only change an extent's priority, make it thin, or
 * {@link ExtentKeeper.Context#applyReplicaCounts change its replica count}; its segments do not move.
 *
 * @param attachedNode the id of the node that uses the volume and should have a replica; 0 for none. See
 *     {@link ExtentKeeper#location}.
 * @param preferredZone the id of the zone that should have the majority of the segments; 0 for none.
 * @param performance the kind of an extent in the PERFORMANCE tier, or null.
 * @param capacity the kind of an extent in the CAPACITY tier, or null.
 * @param hasStrictSpread whether the policy demands {@link #strictSpread strict spread}.
 */
public record ExtentPolicy(
        int attachedNode,
        int preferredZone,
        @Nullable ExtentKind performance,
        @Nullable ExtentKind capacity,
        boolean hasStrictSpread) {
    /** The policy that prefers no node or zone and never changes an extent's tier or space class. */
    public static final ExtentPolicy NONE = new ExtentPolicy(0, 0, null, null, false);

    /**
     * Validates the kinds.
     *
     * @throws IllegalArgumentException if a kind belongs to the wrong tier, the kinds name different pools, or a
     *     PRIORITIZED PERFORMANCE kind is combined with a CAPACITY kind.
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
     * Creates a policy that keeps extents in one tier.
     *
     * @param kind the kind of the extents. A PRIORITIZED kind in the PERFORMANCE tier pins them.
     * @return a policy without a node or zone.
     */
    public static ExtentPolicy of(final ExtentKind kind) {
        return kind.tier() == Tier.PERFORMANCE
                ? new ExtentPolicy(0, 0, kind, null, false)
                : new ExtentPolicy(0, 0, null, kind, false);
    }

    /**
     * Creates a policy that moves extents between the tiers. It requires {@link TieredDisks}.
     *
     * @param performance the kind of new extents, and of those in use.
     * @param capacity the kind of idle extents.
     * @return a policy without a node or zone.
     */
    public static ExtentPolicy tiered(final ExtentKind performance, final ExtentKind capacity) {
        return new ExtentPolicy(0, 0, performance, capacity, false);
    }

    /**
     * Returns a copy of this policy with the node that uses the volume and should have a replica.
     *
     * @param node the node id; 0 for none.
     * @return the copy.
     */
    public ExtentPolicy attachedTo(final int node) {
        return new ExtentPolicy(node, preferredZone, performance, capacity, hasStrictSpread);
    }

    /**
     * Returns a copy of this policy with the zone that should have the majority of the segments.
     *
     * @param zone the zone id; 0 for none.
     * @return the copy.
     */
    public ExtentPolicy preferZone(final int zone) {
        return new ExtentPolicy(attachedNode, zone, performance, capacity, hasStrictSpread);
    }

    /**
     * Returns a copy of this policy that demands strict spread, or not. With it, the server refuses an allocation or
     * conversion rather than put two segments into one zone, rack or brick while the pool has an unused one, even
     * during an outage. Rebuilds and drains ignore it.
     *
     * @param strict true to demand it.
     * @return the copy.
     */
    public ExtentPolicy strictSpread(final boolean strict) {
        return new ExtentPolicy(attachedNode, preferredZone, performance, capacity, strict);
    }

    /** {@return whether this policy pins extents to the PERFORMANCE tier: its kind for that tier is PRIORITIZED} */
    public boolean isPinned() {
        return performance != null && isPrioritized(performance);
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
