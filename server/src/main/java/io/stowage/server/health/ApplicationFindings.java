package io.stowage.server.health;

import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.ApplicationCall;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.TroubleKind;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates the health findings for two problems that extent managers report: failing callbacks into their application
 * code, and extent policies that they cannot apply.
 */
final class ApplicationFindings {
    private ApplicationFindings() {}

    static void add(final List<Finding> findings, final List<TroubleRow> faults) {
        final List<Concern> calls = ofKind(faults, TroubleKind.CALLS_FAILING)
                .map(row -> concern(row, call(row)))
                .toList();
        if (!calls.isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.CALLS_FAILING,
                    "calls keep failing or hang in " + Figures.count(calls.size(), "extent manager"),
                    calls));
        }
        ofKind(faults, TroubleKind.POLICY_NOT_APPLIED)
                .collect(Collectors.groupingBy(TroubleRow::expected, TreeMap::new, Collectors.toList()))
                .forEach((obstacle, rows) -> findings.add(policies(PolicyObstacle.get(obstacle.shortValue()), rows)));
    }

    static Stream<TroubleRow> ofKind(final List<TroubleRow> faults, final TroubleKind kind) {
        return faults.stream().filter(row -> row.kind() == kind).sorted(Comparator.comparingInt(TroubleRow::subject));
    }

    private static String call(final TroubleRow row) {
        return switch (ApplicationCall.get((short) row.expected())) {
            case LOOKUP -> "cannot read extent " + row.found() + " from its table";
            case POLICY -> "cannot read the policy of extent " + row.found();
            case WAS_DELETED -> "cannot check whether extent " + row.found() + " was deleted";
            case SAVE -> "cannot save extent " + row.found() + " in its table";
            case REMOVE -> "cannot remove extent " + row.found() + " from its table";
            case COPY -> "cannot copy segments to chunk " + row.found();
            case CONVERT -> "cannot convert extent " + row.found();
            case LIST -> "cannot list the segments of chunk " + row.found();
            case DELETE -> "cannot delete segments on chunk " + row.found();
            case CHUNK_LISTENER -> "its chunk listener fails for chunk " + row.found();
            case LEASE_LISTENER -> "its lease hint listener fails for chunk " + row.found();
            case CAPABILITY_LISTENER -> "its chunk capability listener fails";
            default -> "a call of the unknown kind " + row.expected() + " fails";
        };
    }

    private static Finding policies(final PolicyObstacle obstacle, final List<TroubleRow> rows) {
        return switch (obstacle) {
            case FEATURE_LEVEL ->
                policies(rows, "policies need feature level 4")
                        .withHint("upgrade all servers, and do not hold the feature level back with upgrade.level");
            case NO_CONVERSIONS ->
                policies(rows, "the application cannot convert extents")
                        .withHint(
                                "implement TieredDisks in the extent manager, or use policies that keep each extent's kind");
            case REFUSED ->
                policies(rows, "the space is refused")
                        .withHint(
                                "add disks to the tier that the policies name, bring back its chunks, or raise ELEVATE_LOAD_PPM");
            case SPREAD ->
                policies(rows, "a conversion would lower the spread")
                        .withHint(
                                "wait for the end of a maintenance; otherwise bring back or remove the other tier's failed chunks, or add disks where it is full");
            case UNKNOWN_LOCATION ->
                policies(rows, "its node or zone does not exist, or has no chunk")
                        .withHint(
                                "change the attached node or preferred zone of those volumes; the extent manager's log names one");
            case REDUNDANCY ->
                policies(rows, "existing extents keep their replica count or erasure code")
                        .withHint(
                                "enable applyReplicaCounts in the extent manager; for another erasure code, copy the volume or restore its policy");
            case SURVIVAL_RULE ->
                policies(rows, "the extents would not meet SURVIVE_LOSS_OF")
                        .withHint(
                                "give those volumes more redundancy, add space in the failure domains that lack it, or lower the rule");
            case FIXED_PROPERTY ->
                policies(rows, "existing extents keep their pool and segment size, and thin ones stay thin")
                        .withHint(
                                "copy the data to a new volume, or restore the policy; the extent manager's log names an extent");
            default -> policies(rows, "the extent manager's log has the cause");
        };
    }

    private static Finding policies(final List<TroubleRow> rows, final String cause) {
        return Finding.of(
                HealthCode.POLICY_NOT_APPLIED,
                "the policy of "
                        + Figures.count(
                                rows.stream().mapToLong(TroubleRow::found).sum(), "extent") + " is not applied: "
                        + cause,
                rows.stream()
                        .map(row -> concern(row, Figures.count(row.found(), "extent")))
                        .toList());
    }

    static Concern concern(final TroubleRow row, final String detail) {
        return new Concern("extent manager", row.subject(), "", detail);
    }
}
