package io.stowage.server.health;

import static io.stowage.server.health.ApplicationFindings.concern;

import io.stowage.client.ResultText;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.wire.TableVersions;
import java.util.List;

/** Creates the findings for refused extent tables, and for extents and disks that a table cannot be reconciled with. */
final class TableFindings {
    private TableFindings() {}

    static void add(final List<Finding> findings, final List<TroubleRow> faults) {
        addRefused(findings, ofKind(faults, TroubleKind.TABLE_REFUSED));
        addIncomplete(findings, ofKind(faults, TroubleKind.TABLE_INCOMPLETE));
        add(
                findings,
                ofKind(faults, TroubleKind.TABLE_SUSPECT),
                HealthCode.TABLE_SUSPECT,
                "extent",
                " for which the disks contradict the table");
        add(
                findings,
                ofKind(faults, TroubleKind.SHARDS_DIFFER),
                HealthCode.SHARDS_DIFFER,
                "extent",
                " with too few shards of one generation");
        add(
                findings,
                ofKind(faults, TroubleKind.REFRESH_UNPROTECTED),
                HealthCode.REFRESH_UNPROTECTED,
                "extent",
                " refreshed in place without redundancy");
        add(
                findings,
                ofKind(faults, TroubleKind.DISKS_UNLISTED),
                HealthCode.DISKS_UNLISTED,
                "disk listing",
                " unanswered");
        add(
                findings,
                ofKind(faults, TroubleKind.BLOCKS_DAMAGED),
                HealthCode.BLOCKS_DAMAGED,
                "replica",
                " with damaged blocks in the last day");
    }

    private static void add(
            final List<Finding> findings,
            final List<TroubleRow> rows,
            final HealthCode code,
            final String unit,
            final String what) {
        if (!rows.isEmpty()) {
            findings.add(Finding.of(
                            code,
                            Figures.count(
                                            rows.stream()
                                                    .mapToLong(TroubleRow::found)
                                                    .sum(),
                                            unit)
                                    + what,
                            rows.stream()
                                    .map(row -> concern(
                                            row,
                                            Figures.count(row.found(), unit)
                                                    + (row.expected() == 0 ? "" : ", affecting chunk " + row.expected())
                                                    + examples(row)))
                                    .toList())
                    .naming("CHUNK", chunks(rows)));
        }
    }

    private static void addRefused(final List<Finding> findings, final List<TroubleRow> rows) {
        if (!rows.isEmpty()) {
            final List<Concern> ems = rows.stream()
                    .map(row -> concern(
                            row, ResultText.ofRefusedTable(row.subject(), row.reason(), row.expected(), row.found())))
                    .toList();
            findings.add(Finding.of(
                            HealthCode.TABLE_REFUSED, Figures.count(rows.size(), "extent table") + " refused", ems)
                    .naming(
                            "NAME",
                            rows.stream()
                                    .map(row -> TableVersions.format(row.found()))
                                    .toList()));
        }
    }

    private static void addIncomplete(final List<Finding> findings, final List<TroubleRow> rows) {
        if (rows.isEmpty()) {
            return;
        }
        final long missing = rows.stream().mapToLong(TroubleRow::found).sum();
        final List<Concern> ems = rows.stream()
                .map(row -> concern(
                        row,
                        "its table lacks " + Figures.count(row.found(), "segment") + " on "
                                + Figures.count(row.expected(), "chunk")))
                .toList();
        findings.add(Finding.of(
                        HealthCode.TABLE_INCOMPLETE,
                        Figures.count(missing, "segment")
                                + " vanished from the reports when an extent manager restarted",
                        ems)
                .naming(
                        "SEGMENTS",
                        rows.stream().map(row -> Long.toString(row.found())).toList()));
    }

    /** Returns the chunks that faults name as the most affected. */
    static List<String> chunks(final List<TroubleRow> faults) {
        return faults.stream()
                .filter(fault -> fault.expected() != 0)
                .map(fault -> Long.toString(fault.expected()))
                .distinct()
                .toList();
    }

    /** Returns the suffix that names a fault's example extents, or an empty string. */
    static String examples(final TroubleRow fault) {
        return fault.text().isEmpty()
                ? ""
                : "; for example extent" + (fault.text().contains(",") ? "s " : " ") + fault.text();
    }

    private static List<TroubleRow> ofKind(final List<TroubleRow> faults, final TroubleKind kind) {
        return ApplicationFindings.ofKind(faults, kind).toList();
    }
}
