package io.stowage.planner.inventory;

/** A node and its location. Rack and zone are empty if the inventory does not give them. */
public record Place(String node, String rack, String zone) {
    /**
     * Parses a Hadoop network location such as {@code /rack1} or {@code /dc1/rack1}. The whole path is the rack's name;
     * if it has several parts, the first is the zone.
     */
    static Place ofLocation(final String node, final String location) {
        final int second = location.indexOf('/', 1);
        return new Place(node, location, second < 0 ? "" : location.substring(0, second));
    }
}
