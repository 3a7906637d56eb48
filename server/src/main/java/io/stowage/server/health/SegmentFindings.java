package io.stowage.server.health;

import io.stowage.client.blocking.TroubleRow;
import io.stowage.codecs.TroubleKind;
import java.util.Comparator;
import java.util.List;

/**
 * Creates the findings for the segment faults that extent managers report: gone, stale or unknown segments, and failing
 * copies.
 */
final class SegmentFindings {
    private SegmentFindings() {}

    static void add(final List<Finding> findings, final Observation seen) {
        add(
                findings,
                seen,
                TroubleKind.SEGMENTS_GONE,
                HealthCode.SEGMENTS_GONE,
                " gone from the disks, with too few others left to rebuild from");
        add(
                findings,
                seen,
                TroubleKind.SEGMENTS_STALE,
                HealthCode.SEGMENTS_STALE,
                " stale or missing from the disks, to be rewritten");
        add(
                findings,
                seen,
                TroubleKind.SEGMENTS_UNKNOWN,
                HealthCode.SEGMENTS_UNKNOWN,
                " on the disks but in no extent table, not deleted");
        add(findings, seen, TroubleKind.COPIES_FAILING, HealthCode.COPIES_FAILING, " whose copies keep failing");
        ApplicationFindings.add(findings, seen.troubles());
    }

    private static void add(
            final List<Finding> findings,
            final Observation seen,
            final TroubleKind kind,
            final HealthCode code,
            final String what) {
        final List<TroubleRow> told = seen.troubles().stream()
                .filter(trouble -> trouble.kind() == kind)
                .sorted(Comparator.comparingInt(TroubleRow::subject))
                .toList();
        if (!told.isEmpty()) {
            findings.add(Finding.of(
                    code,
                    Figures.count(told.stream().mapToLong(TroubleRow::found).sum(), "segment") + what,
                    told.stream().map(SegmentFindings::concern).toList()));
        }
    }

    private static Concern concern(final TroubleRow trouble) {
        final String where = (trouble.found() == 1 ? "" : ", most")
                + (trouble.kind() == TroubleKind.COPIES_FAILING ? " to chunk " : " on chunk ");
        return new Concern(
                "extent manager",
                trouble.subject(),
                "",
                Figures.count(trouble.found(), "segment") + where + trouble.expected());
    }
}
