package io.stowage.server.health;

import io.stowage.client.blocking.ObstacleRow;
import io.stowage.client.blocking.TroubleRow;
import io.stowage.codecs.TroubleKind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What Stowage cannot mend by itself: data that is lost, and poor nodes that it cannot do without. */
final class RecoveryFindings {
    private RecoveryFindings() {}

    static void add(final List<Finding> findings, final Observation seen) {
        addLostData(findings, seen);
        addNeededNodes(findings, seen);
    }

    /** An extent manager that does not count what it has lost is known by the refusal that it got last. */
    private static void addLostData(final List<Finding> findings, final Observation seen) {
        final Map<Integer, String> details = new TreeMap<>();
        long segments = 0;
        for (final ObstacleRow row : seen.obstacles()) {
            if (row.unrecoverable() > 0) {
                details.put(row.em(), Figures.count(row.unrecoverable(), "segment"));
                segments += row.unrecoverable();
            }
        }
        final long counted = segments;
        for (final TroubleRow trouble : seen.troubles()) {
            if (trouble.kind() == TroubleKind.DATA_LOST && !details.containsKey(trouble.subject())) {
                details.put(
                        trouble.subject(),
                        "an extent has " + Figures.count(trouble.found(), "segment") + " left, and needs "
                                + trouble.expected());
                segments++;
            }
        }
        if (segments > 0) {
            findings.add(Finding.of(
                    HealthCode.DATA_LOST,
                    "data is lost: " + (segments > counted ? "at least " : "") + Figures.count(segments, "segment")
                            + " cannot be rebuilt from what is left",
                    details.entrySet().stream()
                            .map(em -> new Concern("extent manager", em.getKey(), "", em.getValue()))
                            .toList()));
        }
    }

    private static void addNeededNodes(final List<Finding> findings, final Observation seen) {
        final List<Concern> nodes = seen.troubles().stream()
                .filter(trouble -> trouble.kind() == TroubleKind.NODE_NEEDED)
                .sorted(Comparator.comparingInt(TroubleRow::subject))
                .map(trouble ->
                        Concern.of("node", trouble.subject(), seen.fleet().nodeName(trouble.subject())))
                .toList();
        if (!nodes.isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.NODE_POOR,
                    Figures.count(nodes.size(), "node")
                            + " with a poor network, not isolated: too few others would be left",
                    nodes));
        }
    }
}
