package io.stowage.planner;

import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.TargetRow;
import io.stowage.codecs.BalanceRole;
import io.stowage.common.text.Json;
import io.stowage.engine.state.Limits;
import io.stowage.planner.inventory.Disk;
import io.stowage.planner.inventory.PoolRedundancy;
import io.stowage.planner.inventory.Range;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.planner.inventory.Volume;
import io.stowage.server.health.Fleet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Bounds on the data loss caused by the lost disks in one tier of a pool.
 *
 * <p>Most listings do not give the location of each extent, so the bounds come from totals; see {@link LossBounds}.
 *
 * @param leastLostBytes the amount that is certainly lost.
 * @param mostLostBytes the most that can be lost, however the data was spread over nodes.
 * @param degradedBytes the most that has reduced redundancy until it is rebuilt.
 * @param isNet true if the redundancy is known and the amounts are user data; false if they are raw bytes.
 * @param isLocated whether the listing gives the location of all data, so that nothing is assumed.
 */
record LossRisk(
        Verdict verdict,
        long leastLostBytes,
        long mostLostBytes,
        long degradedBytes,
        boolean isNet,
        boolean isLocated) {
    /** Whether data is permanently lost, ordered from the best case to the worst. */
    enum Verdict {
        /** No data is lost, because too few nodes are affected. */
        NONE,
        /** No data is lost if the segments of each extent are spread evenly over the racks. */
        NONE_IF_SPREAD_OVER_RACKS,
        /** No data is lost if the segments of each extent are spread evenly over the zones. */
        NONE_IF_SPREAD_OVER_ZONES,
        /** Data is lost if an extent had too many of its segments on the lost disks. */
        POSSIBLE,
        /** Data is certainly lost: the lost share exceeds what the redundancy can tolerate. */
        CERTAIN
    }

    /** A disk, or a part of one, that may hold data. */
    private record Holder(int chunk, NodeRow node, Range data, boolean isLost) {}

    /**
     * Estimates the data loss that lost disks cause in one tier of a pool.
     *
     * @param rows the role and load of each chunk in the tier.
     * @param widths a bit set in which bit w means that some extents have w segments; 0 if unknown.
     * @param nodesApart whether no two segments of an extent share a node.
     * @return null if no lost disk holds data.
     */
    static @Nullable LossRisk of(
            final List<TargetRow> rows,
            final Sandbox sandbox,
            final Fleet fleet,
            final long widths,
            final InventorySummary summary,
            final String pool,
            final boolean nodesApart) {
        final List<Holder> holders = rows.stream()
                .map(row -> new Holder(
                        row.chunk(),
                        Objects.requireNonNull(fleet.node(fleet.nodeOf(row.chunk()))),
                        data(row, sandbox, summary),
                        row.role() == BalanceRole.LOST))
                .filter(holder -> holder.data.high() > 0)
                .toList();
        final List<Holder> lost = holders.stream().filter(Holder::isLost).toList();
        if (lost.isEmpty()) {
            return null;
        }
        final PoolRedundancy declared = summary.schemes(pool);
        final boolean isNet = declared != null
                && (widths == 0 || widths == 1L << declared.planned().segments());
        final List<Redundancy> schemes =
                declared != null && isNet ? existing(declared, summary.undersized(pool)) : possible(widths);
        if (isNet && summary.conflict(pool) != null) {
            return withoutRedundancy(holders, schemes);
        }
        final List<NodeRow> hit = hosts(lost, nodesApart);
        final List<NodeRow> all = hosts(holders, nodesApart);
        // Not if data is missing already, or there are too few nodes to keep the segments of an extent apart.
        final boolean areApart = !summary.hasMissingData()
                && (!isNet || schemes.stream().allMatch(scheme -> scheme.segments() <= all.size()));
        final LossBounds bounds = new LossBounds(
                byHost(holders, true, nodesApart),
                byHost(holders, false, nodesApart),
                isNet
                        ? Stream.concat(schemes.stream(), limited(schemes, all.size()))
                                .distinct()
                                .toList()
                        : schemes,
                areApart,
                isNet);
        if (areApart && schemes.stream().allMatch(scheme -> hit.size() <= scheme.tolerated())) {
            return new LossRisk(Verdict.NONE, 0, 0, bounds.degradedBytes(), isNet, false);
        }
        final long least = bounds.leastBytes();
        final Verdict verdict = least > 0 ? Verdict.CERTAIN : areApart ? bySpread(hit, all, schemes) : Verdict.POSSIBLE;
        return new LossRisk(verdict, least, Math.max(least, bounds.mostBytes()), bounds.degradedBytes(), isNet, false);
    }

    /** Returns the exact loss in a pool, if its disks named {@code lostInPool} are among the {@code lost} ones. */
    static @Nullable LossRisk ofVolumes(
            final InventorySummary summary, final Set<String> lostInPool, final Set<String> lost) {
        final List<Volume> hit = summary.volumes().stream()
                .filter(volume -> volume.disks().anyMatch(lostInPool::contains))
                .toList();
        if (hit.isEmpty()) {
            return null;
        }
        final List<Volume> unreadable = hit.stream()
                .filter(volume -> !volume.isReadable(disk -> !lost.contains(disk)))
                .toList();
        // A volume that is unreadable today may have more shards on a server that is not listed.
        final boolean isCertain = unreadable.stream().anyMatch(volume -> volume.isReadable(disk -> true));
        final Range bytes = unreadable.stream().map(Volume::bytes).reduce(Range.ZERO, Range::plus);
        return new LossRisk(
                isCertain ? Verdict.CERTAIN : unreadable.isEmpty() ? Verdict.NONE : Verdict.POSSIBLE,
                (long) bytes.low(),
                (long) bytes.high(),
                (long) hit.stream().mapToDouble(volume -> volume.bytes().high()).sum(),
                true,
                true);
    }

    /** Returns the data on a chunk. Those that a plan adds to an inventory hold none. */
    private static Range data(final TargetRow row, final Sandbox sandbox, final InventorySummary summary) {
        if (summary.disks().isEmpty()) {
            // The thin segments of one extent can differ in size.
            return new Range(row.loadBytes() * (1 - Disk.HIDDEN_OVERHEAD), (double) row.loadBytes());
        }
        return sandbox.listed(row.chunk()).data();
    }

    private static List<Redundancy> existing(final PoolRedundancy declared, final @Nullable Undersized undersized) {
        return undersized == null
                ? declared.schemes()
                : limited(declared.schemes(), undersized.heldCopies()).toList();
    }

    /** Returns the schemes without the segments for which no host is left, as far as they remain readable. */
    private static Stream<Redundancy> limited(final List<Redundancy> schemes, final int hosts) {
        return schemes.stream()
                .filter(scheme -> scheme.dataSegments() <= hosts)
                .map(scheme -> new Redundancy(scheme.dataSegments(), Math.min(scheme.segments(), hosts)));
    }

    /** Returns every scheme of the given widths. An extent of two or more segments tolerates the loss of at least one. */
    private static List<Redundancy> possible(final long widths) {
        return IntStream.rangeClosed(1, Limits.MAX_SEGMENTS_PER_EXTENT)
                .filter(width -> widths == 0 || (widths & 1L << width) != 0)
                .boxed()
                .flatMap(width ->
                        IntStream.rangeClosed(1, Math.max(1, width - 1)).mapToObj(k -> new Redundancy(k, width)))
                .toList();
    }

    /** A node without a location could be in any domain, so spread over the named ones proves nothing. */
    private static boolean isPartlyUnknown(final List<NodeRow> nodes, final Function<NodeRow, String> name) {
        return nodes.stream()
                        .map(node -> name.apply(node).equals(TopologyResolver.DEFAULT_DOMAIN))
                        .distinct()
                        .count()
                > 1;
    }

    private static Verdict bySpread(final List<NodeRow> hit, final List<NodeRow> all, final List<Redundancy> schemes) {
        if (isPartlyUnknown(all, NodeRow::zone) || isPartlyUnknown(all, NodeRow::rack)) {
            return Verdict.POSSIBLE;
        }
        final Predicate<Function<NodeRow, Object>> isSafe = domain -> schemes.stream()
                .allMatch(scheme -> maxLostSegments(hit, all, scheme.segments(), domain) <= scheme.tolerated());
        if (isSafe.test(node -> List.of(node.zone(), node.rack()))) {
            return Verdict.NONE_IF_SPREAD_OVER_RACKS;
        }
        return isSafe.test(NodeRow::zone) ? Verdict.NONE_IF_SPREAD_OVER_ZONES : Verdict.POSSIBLE;
    }

    /**
     * Bounds the loss in a pool whose redundancy is ruled out. Any data on the lost disks may have no other copy. A disk
     * never holds two copies, so what one lost disk holds beyond all the surviving bytes is certainly lost.
     */
    private static LossRisk withoutRedundancy(final List<Holder> holders, final List<Redundancy> schemes) {
        double largest = 0;
        double lostBytes = 0;
        double surviving = 0;
        for (final Holder holder : holders) {
            if (holder.isLost) {
                largest = Math.max(largest, holder.data.low());
                lostBytes += holder.data.high();
            } else {
                surviving += holder.data.high();
            }
        }
        final int dataSegments =
                schemes.stream().mapToInt(Redundancy::dataSegments).max().orElseThrow();
        final long least = (long) Math.max(0, largest - surviving);
        final long most = (long) Math.ceil(Math.min(lostBytes + surviving, lostBytes * dataSegments));
        return new LossRisk(least > 0 ? Verdict.CERTAIN : Verdict.POSSIBLE, least, most, most, true, false);
    }

    /** Returns the lost or the surviving data of each node if {@code nodesApart}, otherwise of each chunk. */
    private static Collection<Range> byHost(
            final List<Holder> holders, final boolean isLost, final boolean nodesApart) {
        return holders.stream()
                .filter(holder -> holder.isLost == isLost)
                .collect(Collectors.toMap(
                        holder -> nodesApart ? holder.node.node() : holder.chunk, Holder::data, Range::plus))
                .values();
    }

    /**
     * Returns the nodes of the given chunks: each node once if {@code nodesApart}, otherwise once for each of its
     * chunks.
     */
    private static List<NodeRow> hosts(final List<Holder> holders, final boolean nodesApart) {
        final Stream<NodeRow> nodes = holders.stream().map(Holder::node);
        return (nodesApart ? nodes.distinct() : nodes).toList();
    }

    /**
     * Returns the most segments that an extent of {@code width} segments can lose when the hosts in {@code hit} fail.
     * Assumes that its segments are spread as evenly as possible over the failure domains of {@code all} hosts.
     */
    private static long maxLostSegments(
            final List<NodeRow> hit, final List<NodeRow> all, final int width, final Function<NodeRow, Object> domain) {
        final Collection<Long> sizes = all.stream()
                .collect(Collectors.groupingBy(domain, Collectors.counting()))
                .values();
        final int perDomain = IntStream.range(1, width)
                .filter(most ->
                        sizes.stream().mapToLong(size -> Math.min(size, most)).sum() >= width)
                .findFirst()
                .orElse(width);
        return hit.stream().collect(Collectors.groupingBy(domain, Collectors.counting())).values().stream()
                .mapToLong(count -> Math.min(count, perDomain))
                .sum();
    }

    Map<String, @Nullable Object> json() {
        return Json.with("lostForGood", verdict)
                .with("leastLostBytes", leastLostBytes)
                .with("mostLostBytes", mostLostBytes)
                .with("degradedBytes", degradedBytes)
                .with("net", isNet)
                .with("located", isLocated);
    }
}
