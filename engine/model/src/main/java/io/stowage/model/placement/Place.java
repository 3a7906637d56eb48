package io.stowage.model.placement;

/**
 * The location of a chunk in the topology. Each ID is unique among the domains of its level.
 *
 * @param isUnlocated whether the zone and rack are only {@link UnknownLocations assumed}, and could be others.
 */
public record Place(int zone, int rack, int brick, int node, boolean isUnlocated) {
    /** Creates a known location. */
    public Place(final int zone, final int rack, final int brick, final int node) {
        this(zone, rack, brick, node, false);
    }

    /** Creates a location. A node without a brick (0) counts as a brick of its own. */
    public static Place of(final int zone, final int rack, final int brick, final int node) {
        return new Place(zone, rack, brick == 0 ? -node : brick, node);
    }
}
