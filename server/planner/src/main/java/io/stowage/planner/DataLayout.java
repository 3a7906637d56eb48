package io.stowage.planner;

import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.codecs.Health;
import io.stowage.server.health.Fleet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Where the data of one tier of a pool is, as far as totals show.
 *
 * @param disks the disks that hold data and are not lost.
 * @param segments the number of reported segments, including lost ones.
 * @param bytes the raw bytes, including lost ones.
 * @param widths a bit set in which bit w means that some extents have w segments; 0 if unknown.
 * @param hasLostData whether a lost disk still has data to rebuild.
 */
record DataLayout(List<Location> disks, long segments, long bytes, long widths, long extentBytes, boolean hasLostData) {
    /** A disk with its node. {@code rack} has the names of its zone and rack, or identifies the node if it has no rack. */
    record Location(int chunk, int node, List<Object> rack) {}

    static DataLayout of(final List<SpaceRow> rows, final Fleet fleet, final long widths, final long extentBytes) {
        final List<SpaceRow> holding =
                rows.stream().filter(row -> row.allocated() > row.prefetched()).toList();
        final List<Location> disks = holding.stream()
                .filter(row -> Objects.requireNonNull(fleet.find(row.chunk())).health() != Health.LOST)
                .map(row -> location(fleet, row.chunk()))
                .toList();
        return new DataLayout(
                disks,
                holding.stream().mapToLong(SpaceRow::segments).sum(),
                holding.stream()
                        .mapToLong(row -> row.allocated() - row.prefetched())
                        .sum(),
                widths,
                extentBytes,
                disks.size() < holding.size());
    }

    private static Location location(final Fleet fleet, final int chunk) {
        final NodeRow node = Objects.requireNonNull(fleet.node(fleet.nodeOf(chunk)));
        return new Location(
                chunk, node.node(), node.rack().isEmpty() ? List.of(node.node()) : List.of(node.zone(), node.rack()));
    }

    int nodeCount() {
        return (int) disks.stream().mapToInt(Location::node).distinct().count();
    }

    /** Returns, for each rack, the number of disks in each of its nodes. */
    List<List<Long>> disksPerNodeByRack() {
        return disks.stream()
                .collect(Collectors.groupingBy(
                        Location::rack, Collectors.groupingBy(Location::node, Collectors.counting())))
                .values()
                .stream()
                .map(rack -> List.copyOf(rack.values()))
                .toList();
    }
}
