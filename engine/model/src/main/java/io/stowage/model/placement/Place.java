package io.stowage.model.placement;

/** Where a chunk stands. Each number tells its domain from all others of the level. */
public record Place(int zone, int rack, int brick, int node) {
    /** A node that has no brick (0) is a brick of its own. */
    public static Place of(final int zone, final int rack, final int brick, final int node) {
        return new Place(zone, rack, brick == 0 ? -node : brick, node);
    }
}
