package io.stowage.sim.model;

import io.stowage.model.placement.Place;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Where the nodes stand, by the names that were told: zones, racks and bricks are what nodes name. */
public final class TopologyModel {
    private static final String UNNAMED = "default";

    /**
     * A place.
     *
     * @param rack  name within the zone.
     * @param brick name within the rack; a node without one stands for itself.
     */
    public record Names(String zone, String rack, String brick) {}

    private final Map<Integer, Names> nodes = new TreeMap<>();
    private final Map<List<String>, Integer> numbers = new HashMap<>();

    /** Creates a cluster without nodes. */
    public TopologyModel() {}

    /**
     * A node stands somewhere, now.
     *
     * @param zone  name; empty: that of nodes nobody has placed.
     * @param rack  name; empty: the same.
     * @param brick name; empty: none.
     */
    public void place(final int node, final String zone, final String rack, final String brick) {
        nodes.put(
                node,
                new Names(
                        zone.isEmpty() ? UNNAMED : zone,
                        rack.isEmpty() ? UNNAMED : rack,
                        brick.isEmpty() ? "node " + node : "brick " + brick));
    }

    /** A chunk registered on a node that may be new. */
    public void seen(final int node) {
        if (!nodes.containsKey(node)) {
            place(node, "", "", "");
        }
    }

    /** A node is gone. */
    public void remove(final int node) {
        nodes.remove(node);
    }

    /**
     * Where a node stands.
     *
     * @throws IllegalStateException if the model was not told.
     */
    public Names place(final int node) {
        final Names place = nodes.get(node);
        if (place == null) {
            throw new IllegalStateException("the model was not told where node " + node + " stands");
        }
        return place;
    }

    /** All zones. */
    public Set<String> zones() {
        final Set<String> zones = new HashSet<>();
        nodes.values().forEach(place -> zones.add(place.zone()));
        return zones;
    }

    /** Where a node stands, by numbers that the model gives to the names. */
    public Place numbers(final int node) {
        final Names at = place(node);
        return new Place(zone(at.zone()), number(at.zone(), at.rack()), number(at.zone(), at.rack(), at.brick()), node);
    }

    /** The number of a zone, as in {@link #numbers}. */
    public int zone(final String name) {
        return number(name);
    }

    private int number(final String... path) {
        return numbers.computeIfAbsent(List.of(path), absent -> numbers.size() + 1);
    }
}
