package io.stowage.sim.model;

import io.stowage.model.placement.Place;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reference model of the topology: the zone, rack and brick of each node. A failure domain exists only while some node
 * names it.
 */
public final class TopologyModel {
    private static final String UNNAMED = "default";

    /**
     * The location of a node.
     *
     * @param rack the rack's name within the zone.
     * @param brick the brick's name within the rack; a node without a brick counts as a brick of its own.
     */
    public record Names(String zone, String rack, String brick) {}

    private final Map<Integer, Names> nodes = new TreeMap<>();
    private final Map<List<String>, Integer> numbers = new HashMap<>();

    /** Creates a cluster without nodes. */
    public TopologyModel() {}

    /**
     * Sets the location of a node.
     *
     * @param zone the zone's name, or empty for the default zone.
     * @param rack the rack's name, or empty for the default rack.
     * @param brick the brick's name, or empty for none.
     */
    public void place(final int node, final String zone, final String rack, final String brick) {
        nodes.put(
                node,
                new Names(
                        zone.isEmpty() ? UNNAMED : zone,
                        rack.isEmpty() ? UNNAMED : rack,
                        brick.isEmpty() ? "node " + node : "brick " + brick));
    }

    /** Applies an accepted registration. One without a brick leaves a node that stays in its rack as it is. */
    public void register(final int node, final String zone, final String rack, final String brick) {
        final Names known = nodes.get(node);
        if (known == null
                || !brick.isEmpty()
                || !known.zone().equals(zone)
                || !known.rack().equals(rack)) {
            place(node, zone, rack, brick);
        }
    }

    /** Adds the node at the default location, unless it is known. Called when a chunk registers on it. */
    public void addIfAbsent(final int node) {
        if (!nodes.containsKey(node)) {
            place(node, "", "", "");
        }
    }

    public void remove(final int node) {
        nodes.remove(node);
    }

    /**
     * Returns the location of a node.
     *
     * @throws IllegalStateException if the node is unknown.
     */
    public Names place(final int node) {
        final Names place = nodes.get(node);
        if (place == null) {
            throw new IllegalStateException("the model has no location for node " + node);
        }
        return place;
    }

    /** Returns the names of all zones that have a node. */
    public Set<String> zones() {
        final Set<String> zones = new HashSet<>();
        nodes.values().forEach(place -> zones.add(place.zone()));
        return zones;
    }

    /** Returns the location of a node, with each failure domain identified by a number that this model assigns. */
    public Place numbers(final int node) {
        final Names at = place(node);
        return new Place(zone(at.zone()), number(at.zone(), at.rack()), number(at.zone(), at.rack(), at.brick()), node);
    }

    /** Returns the number of the rack that holds the nodes without a location, as used by {@link #numbers}. */
    public int unknownRack() {
        return number(UNNAMED, UNNAMED);
    }

    /** Returns the number of a zone, as used by {@link #numbers}. */
    public int zone(final String name) {
        return number(name);
    }

    private int number(final String... path) {
        return numbers.computeIfAbsent(List.of(path), absent -> numbers.size() + 1);
    }
}
