package io.stowage.planner;

import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.TargetRow;
import io.stowage.codecs.BalanceRole;
import io.stowage.common.text.Json;
import io.stowage.engine.Limits;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.server.health.Fleet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the lost disks of a pool's tier may have taken with them. Nobody here knows which data stands where, so these are bounds from sums: with a
 * share s of all bytes lost, an extent of w segments has lost s x w of them on average, and it is gone once it has lost more than it can spare.
 *
 * @param leastLostBytes of users' data are gone for certain; of bytes on the disks where the redundancy is not known, as are the other two.
 * @param mostLostBytes  at most, however the data was spread over nodes.
 * @param degradedBytes  at most lack some of their redundancy until they are rebuilt.
 * @param isNet          whether the redundancy is known.
 */
record LossRisk(Verdict verdict, long leastLostBytes, long mostLostBytes, long degradedBytes, boolean isNet) {
    /** Whether data is gone for good, from the best case to the worst. */
    enum Verdict {
        /** Too few nodes are hit for that. */
        NONE,
        /** Not if the segments of each extent are spread evenly over the racks. */
        NONE_IF_SPREAD_OVER_RACKS,
        /** The same of zones. */
        NONE_IF_SPREAD_OVER_ZONES,
        /** Whatever had too many of its segments there. */
        POSSIBLE,
        /** More is lost than the redundancy of all data could spare. */
        CERTAIN
    }

    /** Of an inventory's sums, which are never quite those of one redundancy. */
    private static final double TOLERANCE = 1.05;

    /**
     * @param widths     of the extents in use, a bit each.
     * @param nodesApart whether no two segments of an extent share a node.
     * @return null where nothing that holds data is lost.
     */
    static @Nullable LossRisk of(
            final List<TargetRow> rows,
            final Fleet fleet,
            final long widths,
            final Understood understood,
            final String pool,
            final boolean nodesApart) {
        final Undersized undersized = understood.undersized(pool);
        final List<TargetRow> holding =
                rows.stream().filter(row -> row.loadBytes() > 0).toList();
        final List<TargetRow> lost =
                holding.stream().filter(row -> row.role() == BalanceRole.LOST).toList();
        final long lostBytes = lost.stream().mapToLong(TargetRow::loadBytes).sum();
        if (lostBytes == (undersized == null ? 0 : undersized.missingBytes())) {
            return null;
        }
        final long total = holding.stream().mapToLong(TargetRow::loadBytes).sum();
        final double share = (double) lostBytes / total;
        final Redundancy told = understood.redundancy();
        final Redundancy known = told != null && (widths == 0 || widths == 1L << told.segments()) ? told : null;
        final int widest = known != null
                ? known.segments()
                : widths == 0 ? Limits.MAX_SEGMENTS_PER_EXTENT : Long.SIZE - 1 - Long.numberOfLeadingZeros(widths);
        // Where the code is not known, an extent spares one segment at least if it has two, and all but one at most.
        final int leastSpare =
                known != null ? widest - known.dataSegments() : widths == 0 || (widths & 1L << 1) != 0 ? 0 : 1;
        final int mostSpare = known != null ? leastSpare : widest - 1;
        final double data = understood.dataShare(pool) * (known == null ? total : known.netBytes(total));
        final double average = share * widest;

        final List<NodeRow> hit = places(lost, fleet, nodesApart);
        final List<NodeRow> all = places(holding, fleet, nodesApart);
        final Verdict verdict;
        if (average > mostSpare * TOLERANCE || lostBytes == total) {
            verdict = understood.isAllGuessed(pool) ? Verdict.POSSIBLE : Verdict.CERTAIN;
        } else if (understood.hasMissingData() || (known != null && all.size() < widest)) {
            // Data is missing already, or there are too few nodes to keep the segments of an extent apart.
            verdict = Verdict.POSSIBLE;
        } else if (hit.size() <= leastSpare) {
            verdict = Verdict.NONE;
        } else if (average > leastSpare * TOLERANCE) {
            verdict = Verdict.POSSIBLE;
        } else if (mostHit(hit, all, widest, node -> List.of(node.zone(), node.rack())) <= leastSpare) {
            verdict = Verdict.NONE_IF_SPREAD_OVER_RACKS;
        } else {
            verdict = mostHit(hit, all, widest, NodeRow::zone) <= leastSpare
                    ? Verdict.NONE_IF_SPREAD_OVER_ZONES
                    : Verdict.POSSIBLE;
        }
        return new LossRisk(
                verdict,
                verdict == Verdict.CERTAIN ? Math.round(data * (average - mostSpare) / (widest - mostSpare)) : 0,
                verdict == Verdict.NONE ? 0 : Math.round(data * Math.min(1, average / (leastSpare + 1))),
                Math.round(data * Math.min(1, average)),
                known != null);
    }

    /** The node of each place that holds one segment of an extent at most. */
    private static List<NodeRow> places(final List<TargetRow> rows, final Fleet fleet, final boolean nodesApart) {
        final Stream<NodeRow> nodes =
                rows.stream().map(row -> Objects.requireNonNull(fleet.node(fleet.nodeOf(row.chunk()))));
        return (nodesApart ? nodes.distinct() : nodes).toList();
    }

    /** The most segments of one extent that are hit, if they are spread over the domains as evenly as these have places. */
    private static long mostHit(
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
        return Json.object(
                "lostForGood",
                verdict,
                "leastLostBytes",
                leastLostBytes,
                "mostLostBytes",
                mostLostBytes,
                "degradedBytes",
                degradedBytes,
                "net",
                isNet);
    }
}
