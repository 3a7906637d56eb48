package io.stowage.server.health;

import io.stowage.client.blocking.RebuildLimitRow;
import io.stowage.client.blocking.internal.ObstacleRow;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.TroubleKind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Creates the findings for missing or lost segments, unresponsive extent managers, and nodes with a degraded network
 * that cannot be isolated.
 */
final class RecoveryFindings {
    /** How long an extent manager may leave most slots unused. A rebuild that ends sooner needs no tuning. */
    private static final long MAX_IDLE_SLOTS_MS = 120_000;

    private RecoveryFindings() {}

    static void add(final List<Finding> findings, final Observation seen) {
        addLostData(findings, seen);
        addNeededNodes(findings, seen);
    }

    static void addMissing(final List<Finding> findings, final Observation seen) {
        final MissingSegments missing = MissingSegments.of(seen);
        if (missing.segments() > 0) {
            addSegments(findings, seen, missing);
        }
        final List<MissingSegments.EmCount> unresponsive = missing.unresponsive();
        if (!unresponsive.isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.EM_SILENT,
                    Figures.count(unresponsive.size(), "extent manager") + " unresponsive: "
                            + (unresponsive.size() == 1 ? "its data" : "their data") + " cannot be rebuilt or moved",
                    unresponsive.stream()
                            .map(em -> new Concern("extent manager", em.em(), "", em.unresponsiveText()))
                            .toList()));
        }
    }

    private static void addSegments(
            final List<Finding> findings, final Observation seen, final MissingSegments missing) {
        final long atRisk =
                seen.recovery().stream().mapToLong(RecoveryRow::missingAtRisk).sum();
        final Optional<Finding> blocked = RebuildBlocker.ofAnyPool(seen).flatMap(blocker -> blocked(blocker, seen));
        final List<Concern> ems = missing.ems().stream()
                .filter(em -> em.segments() > 0)
                .map(em -> new Concern("extent manager", em.em(), "", Figures.count(em.segments(), "segment")))
                .toList();
        final Finding finding = Finding.of(
                HealthCode.SEGMENT_MISSING,
                Figures.count(missing.segments(), "segment") + " to be rebuilt"
                        + (atRisk == 0 ? "" : ", " + Figures.count(atRisk) + " of extents with no redundancy left")
                        + missing.notRebuildingText(),
                ems);
        if (!missing.unresponsiveWithMissing().isEmpty()) {
            findings.add(finding.withHint("start "
                    + (missing.unresponsiveWithMissing().size() == 1
                            ? "extent manager "
                                    + Integer.toUnsignedString(missing.unresponsiveWithMissing()
                                            .getFirst()
                                            .em())
                            : "the unresponsive extent managers")
                    + ": the server does not know which extents are affected"));
        } else if (blocked.isPresent()) {
            findings.add(finding.withHint("unblock the rebuild first"));
        } else if (missing.unreported() > 0) {
            findings.add(finding.withHint(
                    "wait if their number is falling; otherwise check the extent manager's log: it must rebuild "
                            + "the segments of LOST chunks, and report them (docs/concepts/recovery.md)"));
        } else {
            findings.add(finding);
        }
        blocked.ifPresent(findings::add);
        if (RebuildBlocker.lacksPlacement(seen, missing)) {
            findings.add(Finding.of(
                    HealthCode.RECOVERY_STUCK,
                    "nothing can be rebuilt: " + RebuildBlocker.NO_PLACEMENT.cause(seen),
                    ems));
        }
        if (RebuildBlocker.of(seen).isEmpty()) {
            addIdleSlots(findings, seen);
        }
    }

    private static void addIdleSlots(final List<Finding> findings, final Observation seen) {
        final List<RebuildLimitRow> idle = seen.rebuildLimits().stream()
                .filter(row -> row.idleSlotsMs() >= MAX_IDLE_SLOTS_MS)
                .toList();
        if (idle.isEmpty()) {
            return;
        }
        final Finding finding = Finding.of(
                HealthCode.RECOVERY_SLOTS_IDLE,
                "the rebuild is slower than it could be: " + Figures.count(idle.size(), "extent manager")
                        + (idle.size() == 1 ? " leaves" : " leave") + " most slots unused",
                idle.stream()
                        .map(row -> new Concern("extent manager", row.em(), "", whyIdle(row)))
                        .toList());
        final boolean isOneCause =
                idle.stream().map(RebuildLimitRow::limit).distinct().count() == 1;
        findings.add(isOneCause ? finding.withHint(idle.getFirst().remedy()) : finding);
    }

    private static String whyIdle(final RebuildLimitRow row) {
        final String copies = Figures.count(row.copyLimit()) + (row.copyLimit() == 1 ? " copy" : " copies");
        final String why = switch (row.limit()) {
            case COPY_LIMIT -> "at its limit of " + copies;
            case LIKELY_COPY_LIMIT -> "probably at its own limit on copies";
            default -> "requesting too few copies";
        };
        return why + " for " + Figures.duration(row.idleSlotsMs());
    }

    /** Returns the finding for a blocked rebuild; empty if {@code EM_SILENT} or {@code RECOVERY_STUCK} reports it. */
    private static Optional<Finding> blocked(final RebuildBlocker blocker, final Observation seen) {
        final Finding finding =
                Finding.of(HealthCode.RECOVERY_BLOCKED, "the rebuild is blocked: " + blocker.cause(seen), List.of());
        return switch (blocker) {
            case DISABLED -> Optional.of(finding.withHint(seen.settings().allowRebuilds(seen.rebuildingPools())));
            case SERVER_DISK_FULL -> Optional.of(finding.causedBy(HealthCode.SERVER_DISK_FULL));
            case REPORTS_AWAITED -> Optional.of(finding.causedBy(HealthCode.REPORTS_AWAITED));
            case EM_UNRESPONSIVE, NO_PLACEMENT -> Optional.empty();
        };
    }

    /**
     * Adds the finding for segments that cannot be rebuilt. For an extent manager that does not count them, its last
     * refused rebuild is the evidence.
     */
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
        for (final TroubleRow fault : seen.faults()) {
            if (fault.kind() == TroubleKind.DATA_LOST && !details.containsKey(fault.subject())) {
                details.put(
                        fault.subject(),
                        "an extent has " + Figures.count(fault.found(), "segment") + " left, and needs "
                                + fault.expected());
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
        final List<Concern> nodes = seen.faults().stream()
                .filter(fault -> fault.kind() == TroubleKind.NODE_NEEDED)
                .sorted(Comparator.comparingInt(TroubleRow::subject))
                .map(fault -> Concern.of("node", fault.subject(), seen.fleet().nodeName(fault.subject())))
                .toList();
        if (!nodes.isEmpty()) {
            findings.add(Finding.of(
                            HealthCode.NODE_POOR,
                            Figures.count(nodes.size(), "node")
                                    + " with a degraded network, not isolated: too few others would be left",
                            nodes)
                    .naming(
                            "CHUNK",
                            seen
                                    .fleet()
                                    .chunks(chunk -> nodes.size() == 1
                                            && chunk.node() == nodes.getFirst().id())
                                    .stream()
                                    .limit(1)
                                    .map(chunk -> Integer.toUnsignedString(chunk.chunk()))
                                    .toList()));
        }
    }
}
