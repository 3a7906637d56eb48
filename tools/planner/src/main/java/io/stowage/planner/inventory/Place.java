package io.stowage.planner.inventory;

/** A node and its location. Rack and zone are empty if the inventory does not give them. */
public record Place(String node, String rack, String zone) {
    /** Parses a Hadoop network location: {@code /rack1}, or {@code /dc1/rack1}, whose first part is the zone. */
    static Place ofLocation(final String node, final String location) {
        final int second = location.indexOf('/', 1);
        return new Place(node, location, second < 0 ? "" : location.substring(0, second));
    }
}
