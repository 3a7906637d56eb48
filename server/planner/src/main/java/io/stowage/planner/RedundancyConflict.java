package io.stowage.planner;

import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.WidthsRow;
import io.stowage.common.text.Text;
import io.stowage.planner.inventory.Disk;
import io.stowage.planner.inventory.Inventory;
import io.stowage.planner.inventory.Place;
import io.stowage.planner.inventory.PoolRedundancy;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.planner.inventory.Vocabulary;
import io.stowage.server.health.DomainLevel;
import io.stowage.server.health.PoolSafety;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Evidence that the data of a pool does not have the redundancy that the plan assumes. The plan then promises no safety
 * for that pool. It keeps the redundancy for its space figures, where assuming more copies is the cautious choice.
 *
 * @param warning the evidence and the remedy, for the verdict.
 */
record RedundancyConflict(String pool, String warning) {
    /** A node may exceed the size of one copy by this factor, because copies differ slightly in size. */
    private static final double TOLERANCE = 1.1;

    /** Spread reports count up to this many survived failures. */
    private static final int MAX_REPORTED_FAILURES = 3;

    /** Finds the pools in which a node holds more than one copy, or one shard, of all the data. */
    static List<RedundancyConflict> ofInventory(final Inventory inventory, final Vocabulary words) {
        final Map<String, List<Disk>> pools = inventory.disks().stream()
                .filter(disk -> disk.state() != Disk.State.OUT)
                .collect(Collectors.groupingBy(InventoryLoader::pool, TreeMap::new, Collectors.toList()));
        final List<RedundancyConflict> conflicts = new ArrayList<>();
        pools.forEach((pool, own) -> {
            final PoolRedundancy redundancy =
                    inventory.redundancy(own.getFirst().deviceClass());
            final String evidence = evidence(pool, own, redundancy.narrowest(), words);
            if (evidence != null) {
                conflicts.add(
                        new RedundancyConflict(
                                pool,
                                "The figures rule out " + redundancy
                                        + (pools.size() == 1 ? "" : " in " + words.pool() + ' ' + pool) + ": "
                                        + evidence
                                        + ". Set the real redundancy with --redundancy, or check whether the usage includes other files."));
            }
        });
        return conflicts;
    }

    private static @Nullable String evidence(
            final String pool, final List<Disk> disks, final Redundancy redundancy, final Vocabulary words) {
        final Map<Place, Long> measured = disks.stream()
                .filter(disk -> !disk.isEstimated() && disk.dataBytes() > 0)
                .collect(Collectors.groupingBy(
                        Disk::place, LinkedHashMap::new, Collectors.summingLong(Disk::dataBytes)));
        // A single node keeps its copies on different disks. An undersized pool is reported as such.
        if (measured.isEmpty()
                || disks.stream().map(Disk::place).distinct().count() == 1
                || Undersized.of(pool, disks, redundancy) != null) {
            return null;
        }
        final Map.Entry<Place, Long> most = Collections.max(measured.entrySet(), Map.Entry.comparingByValue());
        final long total = disks.stream().mapToLong(Disk::dataBytes).sum();
        if (most.getValue() <= TOLERANCE * total / redundancy.segments()
                || !exceedsOneCopy(most.getKey(), disks, redundancy)) {
            return null;
        }
        return words.node() + ' ' + most.getKey().node() + " holds " + Text.bytes(most.getValue()) + " of "
                + Text.bytes(total) + ", which allows at most "
                + Text.count(
                        (long) (TOLERANCE * total / most.getValue()),
                        redundancy.dataSegments() == 1 ? "replica" : "shard")
                + " of all data on different " + words.node() + 's';
    }

    /** Returns whether a node holds more than one segment of every extent, however the figures are rounded. */
    static boolean exceedsOneCopy(final Place node, final List<Disk> disks, final Redundancy redundancy) {
        double leastOnNode = 0;
        double mostElsewhere = 0;
        for (final Disk disk : disks) {
            if (disk.place().equals(node)) {
                leastOnNode += disk.dataRange().low();
            } else {
                mostElsewhere += disk.dataRange().high();
            }
        }
        return leastOnNode * (redundancy.segments() - 1) > mostElsewhere;
    }

    /** Finds the pools whose extents have the width of {@code redundancy}, but survive fewer failures although intact. */
    static List<RedundancyConflict> ofReports(final Sandbox sandbox, final Redundancy redundancy) {
        final int expected = Math.min(MAX_REPORTED_FAILURES, redundancy.segments() - redundancy.dataSegments());
        final List<WidthsRow> matching = new CapacityQueries(sandbox.queries())
                .extentWidths().stream()
                        .filter(row -> row.widths() == 1L << redundancy.segments())
                        .toList();
        final Map<Integer, String> poolNames = new TreeMap<>();
        new CapacityQueries(sandbox.queries()).headroom().forEach(row -> poolNames.put(row.pool(), row.name()));
        final List<RedundancyConflict> conflicts = new ArrayList<>();
        for (final PoolSafety pool : sandbox.reported().pools()) {
            final OptionalInt tolerated = pool.survives(DomainLevel.CHUNK);
            if (pool.row().degraded() == 0
                    && tolerated.orElse(expected) < expected
                    && matching.stream()
                            .anyMatch(row -> row.tier() == pool.row().tier()
                                    && pool.name().equals(poolNames.get(row.pool())))) {
                conflicts.add(new RedundancyConflict(
                        pool.name(),
                        "The spread reports rule out " + redundancy + " in pool " + pool.name()
                                + ": some intact extents survive the loss of only "
                                + Text.count(tolerated.getAsInt(), "disk")
                                + ". Correct --redundancy, or leave it out."));
            }
        }
        return conflicts;
    }
}
