package io.stowage.planner;

import io.stowage.common.text.Text;
import io.stowage.engine.state.Limits;
import io.stowage.planner.inventory.Disk;
import io.stowage.planner.inventory.Inventory;
import io.stowage.planner.inventory.Place;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.planner.inventory.Vocabulary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An inventory pool whose data is on fewer nodes than its redundancy requires. Each node holds one copy of everything,
 * and the remaining copies do not exist.
 *
 * @param copyBytes the data of one copy.
 * @param place the location of one of the nodes.
 */
record Undersized(String pool, Redundancy redundancy, int heldCopies, long copyBytes, Place place) {
    /** Nodes whose amounts of data differ by more than this factor are not assumed to hold the same data. */
    private static final double TOLERANCE = 1.1;

    static List<Undersized> of(final Inventory inventory) {
        final List<Undersized> found = new ArrayList<>();
        inventory.disks().stream()
                .filter(disk -> disk.state() != Disk.State.OUT)
                .collect(Collectors.groupingBy(InventoryLoader::pool, TreeMap::new, Collectors.toList()))
                .forEach((pool, own) -> {
                    final Undersized one = of(
                            pool,
                            own,
                            inventory.redundancy(own.getFirst().deviceClass()).narrowest());
                    if (one != null) {
                        found.add(one);
                    }
                });
        return found;
    }

    /** Returns null unless the disks of one pool are undersized. */
    static @Nullable Undersized of(final String pool, final List<Disk> disks, final Redundancy redundancy) {
        final List<Disk> holding =
                disks.stream().filter(disk -> disk.dataBytes() > 0).toList();
        final Map<Place, Long> dataByNode = holding.stream()
                .collect(Collectors.groupingBy(
                        Disk::place, LinkedHashMap::new, Collectors.summingLong(Disk::dataBytes)));
        final int held = dataByNode.size();
        if (held >= redundancy.segments() || held < redundancy.dataSegments()) {
            return null;
        }
        // A single node with enough disks is assumed to hold all copies, on different disks.
        if (held == 1 && holding.size() >= redundancy.segments()) {
            return null;
        }
        // The other copies may be on nodes whose usage is rounded to 0.
        final long possibleNodes = disks.stream()
                .filter(disk -> disk.dataRange().high() > 0)
                .map(Disk::place)
                .distinct()
                .count();
        if (possibleNodes >= redundancy.segments()
                && dataByNode.keySet().stream()
                        .noneMatch(node -> RedundancyConflict.exceedsOneCopy(node, disks, redundancy))) {
            return null;
        }
        final LongSummaryStatistics data =
                dataByNode.values().stream().mapToLong(Long::longValue).summaryStatistics();
        if (data.getMax() > data.getMin() * TOLERANCE) {
            return null;
        }
        return new Undersized(
                pool,
                redundancy,
                held,
                holding.stream().mapToLong(Disk::dataBytes).sum() / held,
                holding.getFirst().place());
    }

    int missingCopies() {
        return redundancy.segments() - heldCopies;
    }

    long missingBytes() {
        return missingCopies() * copyBytes;
    }

    /** Returns the number of maximum-size chunks needed to simulate one missing copy of the pool's data. */
    int partCount() {
        return (int) Math.ceilDiv(copyBytes, Limits.MAX_BYTES);
    }

    /** Formats a number of copies, as in {@code 2 of the 3 replicas}. */
    String describeCopies(final int count) {
        return Text.count(count) + " of the "
                + (redundancy.dataSegments() == 1
                        ? redundancy.toString()
                        : redundancy.segments() + " shards of " + redundancy);
    }

    String sentence(final Vocabulary words) {
        return "undersized: only " + describeCopies(heldCopies) + (heldCopies == 1 ? " exists" : " exist")
                + ", as the data is on " + words.nodes(heldCopies) + " and a " + words.node()
                + " is taken to hold one at most";
    }
}
