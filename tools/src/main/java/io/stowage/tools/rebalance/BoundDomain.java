package io.stowage.tools.rebalance;

import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.TargetRow;
import io.stowage.codecs.BalanceRole;
import io.stowage.common.text.Text;
import io.stowage.server.health.Fleet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A zone, rack or node that balancing cannot bring to its pool's mean fill, because the segments of an extent must stay
 * in separate failure domains.
 *
 * @param domain a label such as {@code rack z1/r4}.
 */
record BoundDomain(String domain, long targetPpm, long poolPpm) {
    private static final long WHOLE_PPM = 1_000_000;

    /**
     * The tolerance for treating two fills as equal. Targets are whole bytes, so the fills within one domain differ
     * slightly.
     */
    private static final long TOLERANCE_PPM = 500;

    /**
     * Returns the zones, racks or nodes that balancing cannot bring to the pool's mean fill, because an extent's
     * segments must stay apart. A domain qualifies if all its chunks are held at the same fill; domains inside it are
     * not listed again.
     */
    static List<BoundDomain> of(final Fleet fleet, final List<TargetRow> targets) {
        final List<TargetRow> sharing = targets.stream()
                .filter(chunk -> chunk.role() == BalanceRole.SHARES || chunk.role() == BalanceRole.BOUND)
                .filter(chunk -> fleet.find(chunk.chunk()) != null)
                .toList();
        final List<Function<NodeRow, String>> levels = List.of(
                node -> "zone " + node.zone(),
                node -> "rack " + node.zone() + '/' + node.rack(),
                node -> "node " + fleet.nodeName(node.node()));
        return find(fleet, sharing, levels, ppm(sharing));
    }

    String text() {
        return domain + " ends at " + Text.percent(targetPpm, WHOLE_PPM) + ", not " + Text.percent(poolPpm, WHOLE_PPM)
                + ": "
                + (targetPpm < poolPpm
                        ? "it is too large, and more would put too many segments of an extent there"
                        : "it is small, and must hold its share of every extent");
    }

    private static List<BoundDomain> find(
            final Fleet fleet,
            final List<TargetRow> chunks,
            final List<Function<NodeRow, String>> levels,
            final long poolPpm) {
        final Map<String, List<TargetRow>> domains = chunks.stream()
                .collect(Collectors.groupingBy(
                        chunk -> levels.getFirst()
                                .apply(Objects.requireNonNull(fleet.node(fleet.nodeOf(chunk.chunk())))),
                        TreeMap::new,
                        Collectors.toList()));
        final List<BoundDomain> found = new ArrayList<>();
        domains.forEach((name, own) -> {
            final long ppm = ppm(own);
            final boolean isUniformlyBound = own.stream()
                    .allMatch(chunk ->
                            chunk.role() == BalanceRole.BOUND && Math.abs(ppm(List.of(chunk)) - ppm) <= TOLERANCE_PPM);
            if (isUniformlyBound && Math.abs(ppm - poolPpm) > TOLERANCE_PPM) {
                found.add(new BoundDomain(name, ppm, poolPpm));
            } else if (levels.size() > 1) {
                found.addAll(find(fleet, own, levels.subList(1, levels.size()), poolPpm));
            }
        });
        return found;
    }

    private static long ppm(final List<TargetRow> chunks) {
        return Math.round((double) WHOLE_PPM
                * chunks.stream().mapToLong(TargetRow::targetBytes).sum()
                / Math.max(
                        1, chunks.stream().mapToLong(TargetRow::capacityBytes).sum()));
    }
}
