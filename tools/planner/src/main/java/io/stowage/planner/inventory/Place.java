package io.stowage.planner.inventory;

/** A node, and where it stands. Rack and zone are empty where nobody told them. */
public record Place(String node, String rack, String zone) {
    /** By Hadoop's network location: {@code /rack1}, or {@code /dc1/rack1}, whose first part is the zone. */
    static Place ofLocation(final String node, final String location) {
        final int second = location.indexOf('/', 1);
        return new Place(node, location, second < 0 ? "" : location.substring(0, second));
    }
}
