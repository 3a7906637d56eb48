package io.stowage.planner;

import io.stowage.client.blocking.internal.TargetRow;
import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.ConfigKey;
import io.stowage.planner.inventory.PoolRedundancy;
import io.stowage.planner.inventory.Volume;
import io.stowage.server.health.Fleet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides whether the data of a pool with several redundancies may fit. The engine answers for the widest one, which is
 * the hardest to place, so its refusal is certain only if the easiest mix that the listing allows does not fit either.
 */
final class MixedFit {
    private MixedFit() {}

    /** Returns whether the pool is mixed, and its remaining disks could hold all data with some mix. */
    static boolean isPossible(
            final List<TargetRow> rows,
            final Sandbox sandbox,
            final Fleet fleet,
            final InventorySummary summary,
            final String pool) {
        final PoolRedundancy schemes = summary.schemes(pool);
        if (schemes == null
                || schemes.narrowest().segments() == schemes.planned().segments()) {
            return false;
        }
        final double usableShare = sandbox.limitPpm(ConfigKey.HEADROOM_PROTECT_PPM) / 1e6;
        final Collection<Double> nodeSizes = rows.stream()
                .filter(row -> row.role() != BalanceRole.LOST && row.role() != BalanceRole.LEAVES)
                .collect(Collectors.groupingBy(
                        row -> fleet.nodeOf(row.chunk()),
                        Collectors.summingDouble(
                                row -> Math.max((double) row.loadBytes(), row.capacityBytes() * usableShare))))
                .values();
        // A node takes at most one segment of an extent. Wide extents have the fewest choices, so they come first.
        double onOneNode = 0;
        double needed = 0;
        for (final Map.Entry<Integer, Long> width :
                bytesByWidth(rows, sandbox, summary, schemes).reversed().entrySet()) {
            onOneNode += (double) Math.ceilDiv(width.getValue(), width.getKey());
            needed += (double) width.getValue();
            final double most = onOneNode;
            if (nodeSizes.stream().mapToDouble(size -> Math.min(size, most)).sum() < needed) {
                return false;
            }
        }
        return true;
    }

    /** Returns the raw bytes of each width. Data whose replicas the listing does not locate counts as the narrowest. */
    private static SortedMap<Integer, Long> bytesByWidth(
            final List<TargetRow> rows,
            final Sandbox sandbox,
            final InventorySummary summary,
            final PoolRedundancy schemes) {
        final Set<String> disks = rows.stream()
                .map(row -> sandbox.diskNames().getOrDefault(row.chunk(), ""))
                .collect(Collectors.toSet());
        final SortedMap<Integer, Long> bytes = new TreeMap<>();
        long rest = rows.stream().mapToLong(TargetRow::loadBytes).sum();
        for (final Volume volume : summary.volumes()) {
            final int width =
                    (int) volume.replicas().stream().filter(disks::contains).count();
            if (width > 0) {
                final long raw = width * (long) volume.bytes().low();
                bytes.merge(width, raw, Long::sum);
                rest -= raw;
            }
        }
        bytes.merge(schemes.narrowest().segments(), Math.max(0, rest), Long::sum);
        return bytes;
    }
}
