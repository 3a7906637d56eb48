package io.stowage.server.health;

import io.stowage.client.blocking.internal.TroubleRow;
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
        ApplicationFindings.add(findings, seen.faults());
        TableFindings.add(findings, seen.faults());
        SafeguardFindings.add(findings, seen);
    }

    private static void add(
            final List<Finding> findings,
            final Observation seen,
            final TroubleKind kind,
            final HealthCode code,
            final String what) {
        final List<TroubleRow> reported = seen.faults().stream()
                .filter(fault -> fault.kind() == kind)
                .sorted(Comparator.comparingInt(TroubleRow::subject))
                .toList();
        if (!reported.isEmpty()) {
            findings.add(Finding.of(
                            code,
                            Figures.count(
                                            reported.stream()
                                                    .mapToLong(TroubleRow::found)
                                                    .sum(),
                                            "segment")
                                    + what,
                            reported.stream().map(SegmentFindings::concern).toList())
                    .naming("CHUNK", TableFindings.chunks(reported)));
        }
    }

    private static Concern concern(final TroubleRow fault) {
        final String where = (fault.found() == 1 ? "" : ", most")
                + (fault.kind() == TroubleKind.COPIES_FAILING ? " to chunk " : " on chunk ");
        return new Concern(
                "extent manager",
                fault.subject(),
                "",
                Figures.count(fault.found(), "segment") + where + fault.expected() + TableFindings.examples(fault));
    }
}
