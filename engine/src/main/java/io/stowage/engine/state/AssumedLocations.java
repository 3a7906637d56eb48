package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps an unknown zone or rack from counting as a failure domain, from feature level 9 on. Such a node counts as part
 * of a known domain of its pool: the one with the oldest node, among those where it could be. If there are several,
 * that may be the wrong one, and the node is <i>unlocated</i>. A pool without any known domain stays as it is.
 *
 * <p>The result is derived from the tables, and is read through {@link NodeTable#zone} and its neighbours.
 */
public final class AssumedLocations {
    private final ClusterTable cluster;
    private final DomainTable domains;
    private final NodeTable nodes;
    private final ChunkTable chunks;
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[Names.LENGTH]);
    private int zones;
    private int racks;

    /** Where the nodes of a stated rack count, as rows of the domain table. */
    private record Place(int zone, int rack, boolean isInDoubt) {}

    AssumedLocations(
            final ClusterTable cluster, final DomainTable domains, final NodeTable nodes, final ChunkTable chunks) {
        this.cluster = cluster;
        this.domains = domains;
        this.nodes = nodes;
        this.chunks = chunks;
    }

    /** Derives all assumptions again. It scans the chunks only if some locations are known and others are not. */
    public void update() {
        nodes.clearAssumptions();
        zones = domains.countOf(DomainTable.ZONE);
        racks = domains.countOf(DomainTable.RACK);
        if (cluster.level() < FeatureLevel.V0_9 || !(isMixed(DomainTable.ZONE) || isMixed(DomainTable.RACK))) {
            return;
        }
        final Map<Integer, Pool> pools = new TreeMap<>();
        final Map<Integer, Pool> poolOfNode = new TreeMap<>();
        for (final int chunk : chunksByNodeAge()) {
            final Pool pool = pools.computeIfAbsent(chunks.pool(chunk), _ -> new Pool());
            pool.add(nodes.statedRack(chunks.node(chunk)));
            poolOfNode.putIfAbsent(chunks.node(chunk), pool);
        }
        final Set<Integer> usedZones = new TreeSet<>();
        final Set<Integer> usedRacks = new TreeSet<>();
        for (int node = 0; node < nodes.highWater(); node++) {
            final Pool pool = poolOfNode.get(node);
            if (pool != null) {
                assume(node, pool.placeOf(nodes.statedRack(node)));
            }
            if (pool != null || (nodes.isUsed(node) && isKnown(node))) {
                usedZones.add(nodes.zone(node));
                usedRacks.add(nodes.rack(node));
            }
        }
        zones = usedZones.size();
        racks = usedRacks.size();
    }

    private boolean isMixed(final int level) {
        return domains.unknownOf(level) > 0 && domains.unknownOf(level) < domains.countOf(level);
    }

    private boolean isKnown(final int node) {
        return !domains.isUnknown(nodes.statedZone(node)) && !domains.isUnknown(nodes.statedRack(node));
    }

    private List<Integer> chunksByNodeAge() {
        final List<Integer> rows = new ArrayList<>();
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (chunks.isUsed(chunk)) {
                rows.add(chunk);
            }
        }
        rows.sort(Comparator.<Integer>comparingInt(chunk -> nodes.id(chunks.node(chunk)))
                .thenComparingInt(chunks::id));
        return rows;
    }

    private void assume(final int node, final Place place) {
        final int stated = nodes.statedBrick(node);
        final int brick = stated == RowTable.NONE || place.isInDoubt ? stated : namesake(stated, place.rack);
        nodes.assume(node, place.zone, place.rack, brick, place.isInDoubt);
    }

    /** Returns the child of {@code parent} that has the name of a domain, or else that domain. */
    private int namesake(final int domain, final int parent) {
        domains.copyName(domain, name, 0);
        final int found = domains.find(domains.level(domain), parent, name, 0);
        return found == RowTable.NONE ? domain : found;
    }

    /** The domains of one pool about which something is known, in the order of their oldest nodes. */
    private final class Pool {
        private final Set<Integer> knownZones = new LinkedHashSet<>();
        private final Set<Integer> knownRacks = new LinkedHashSet<>();
        private final Map<Integer, Place> places = new TreeMap<>();

        private void add(final int rack) {
            final boolean hasZone = !domains.isUnknown(domains.parent(rack));
            if (hasZone) {
                knownZones.add(domains.parent(rack));
            }
            if (hasZone || !domains.isUnknown(rack)) {
                knownRacks.add(rack);
            }
        }

        private Place placeOf(final int rack) {
            Place place = places.get(rack);
            if (place == null) {
                place = domains.isUnknown(rack) ? ofUnknownRack(rack) : ofKnownRack(rack);
                places.put(rack, place);
            }
            return place;
        }

        private Place ofKnownRack(final int rack) {
            if (!domains.isUnknown(domains.parent(rack)) || knownZones.isEmpty()) {
                return new Place(domains.parent(rack), rack, false);
            }
            final int zone = knownZones.iterator().next();
            return knownZones.size() == 1 ? new Place(zone, namesake(rack, zone), false) : new Place(zone, rack, true);
        }

        private Place ofUnknownRack(final int rack) {
            final int zone = domains.parent(rack);
            final boolean hasZone = !domains.isUnknown(zone);
            final List<Place> possible = knownRacks.stream()
                    .filter(other -> other != rack && !(hasZone && domains.isUnknown(other)))
                    .map(this::placeOf)
                    .filter(place -> !hasZone || (place.zone == zone && !place.isInDoubt))
                    .distinct()
                    .toList();
            if (possible.isEmpty()) {
                return new Place(zone, rack, false);
            }
            final Place first = possible.getFirst();
            return new Place(first.zone, first.rack, first.isInDoubt || possible.size() > 1);
        }
    }

    /** Returns whether a node with chunks could be in a zone, rack or brick that its own location does not name. */
    public boolean mayBeIn(final int node, final int domain) {
        if (cluster.level() < FeatureLevel.V0_9 || nodes.chunks(node) == 0) {
            return false;
        }
        final int zone = nodes.statedZone(node);
        final int rack = nodes.statedRack(node);
        return switch (domains.level(domain)) {
            case DomainTable.ZONE -> domains.isUnknown(zone);
            case DomainTable.RACK ->
                domains.isUnknown(rack)
                        ? domains.isUnknown(zone) || zone == domains.parent(domain)
                        : (domains.isUnknown(zone) || domains.isUnknown(domains.parent(domain)))
                                && namesake(rack, domains.parent(domain)) == domain;
            default -> nodes.brick(node) == domain;
        };
    }

    /** Returns the number of zones, without an unknown one whose nodes count elsewhere. */
    public int zones() {
        return zones;
    }

    /** Returns the number of racks, without unknown ones whose nodes count elsewhere. */
    public int racks() {
        return racks;
    }
}
