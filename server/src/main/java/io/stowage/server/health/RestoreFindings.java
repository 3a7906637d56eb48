package io.stowage.server.health;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.Health;
import io.stowage.codecs.Reason;
import io.stowage.codecs.TroubleKind;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the findings for a lost state, and for one restored from a backup or copy while some extent managers or
 * chunks have not reported since.
 */
final class RestoreFindings {
    private RestoreFindings() {}

    static void add(final List<Finding> findings, final Observation seen) {
        for (final TroubleRow fault : seen.faults()) {
            if (fault.kind() == TroubleKind.STATE_RESTORED) {
                add(findings, seen, fault);
            } else if (fault.kind() == TroubleKind.STATE_LOST) {
                findings.add(Finding.of(
                        HealthCode.STATE_LOST,
                        "the cluster has lost its state: it started empty, but a disk is its chunk " + fault.found(),
                        List.of()));
            }
        }
    }

    private static void add(final List<Finding> findings, final Observation seen, final TroubleRow restore) {
        final long restoredAtMs = restore.expected();
        final long ems = restore.found();
        // Lost chunks are not waited for, and have their own finding.
        final List<ChunkRow> chunks = seen.fleet()
                .chunks(chunk -> chunk.lastKeepAliveMs() != 0
                        && chunk.lastKeepAliveMs() <= restoredAtMs
                        && chunk.health() != Health.LOST);
        final List<String> open = new ArrayList<>();
        if (ems > 0) {
            open.add(Figures.count(ems, "extent manager") + (ems == 1 ? " has" : " have") + " not reported");
        }
        if (!chunks.isEmpty()) {
            open.add(Figures.count(chunks.size(), "chunk") + (chunks.size() == 1 ? " has" : " have")
                    + " sent no keepalive");
        }
        if (open.isEmpty()) {
            return;
        }
        final List<Concern> concerns = new ArrayList<>();
        seen.faults().stream()
                .filter(fault -> fault.kind() == TroubleKind.REPORT_OUTDATED)
                .forEach(em -> concerns.add(new Concern("extent manager", em.subject(), "", why(seen, em.subject()))));
        chunks.forEach(chunk ->
                concerns.add(Concern.of("chunk", chunk.chunk(), seen.fleet().name(chunk))));
        findings.add(Finding.of(
                HealthCode.STATE_RESTORED,
                "the state is from a backup or copy, and since then " + String.join(" and ", open) + effect(restore),
                concerns));
    }

    private static String effect(final TroubleRow restore) {
        if (restore.reason() == Reason.REPORTS_MISSING) {
            return "; allocations and rebuilds wait for the reports";
        }
        return restore.found() > 0 ? "; space is granted on outdated totals" : "";
    }

    /**
     * Returns an explanation if the space report of extent manager {@code em} was refused because it names an unknown
     * chunk, which is the only sign of such a chunk. Otherwise returns an empty string.
     */
    private static String why(final Observation seen, final int em) {
        return seen.faults().stream()
                .filter(report -> report.kind() == TroubleKind.REPORT_REFUSED
                        && report.subject() == em
                        && report.reason() == Reason.UNKNOWN_CHUNK_IN_ROW)
                .map(report -> "has segments on chunk " + Integer.toUnsignedString((int) report.found())
                        + ", which joined after the backup or is not known: start its daemon")
                .findFirst()
                .orElse("");
    }
}
