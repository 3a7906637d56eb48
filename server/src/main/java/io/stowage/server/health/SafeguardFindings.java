package io.stowage.server.health;

import io.stowage.client.ResultText;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the findings for registered clients that lack a safeguard, and for disks that a safeguard keeps out. */
final class SafeguardFindings {
    private SafeguardFindings() {}

    static void add(final List<Finding> findings, final Observation seen) {
        addMissing(findings, seen);
        final List<Concern> refused = ApplicationFindings.ofKind(seen.faults(), TroubleKind.DISK_MAYBE_EMPTY)
                .map(row ->
                        chunk(seen, row, ResultText.of(ResultCode.CONFLICT, row.reason(), row.expected(), row.found())))
                .toList();
        if (!refused.isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.DISK_MAYBE_EMPTY,
                    Figures.count(refused.size(), "possibly empty disk") + " refused",
                    refused));
        }
    }

    private static void addMissing(final List<Finding> findings, final Observation seen) {
        final List<TroubleRow> rows = ApplicationFindings.ofKind(seen.faults(), TroubleKind.SAFEGUARD_MISSING)
                .toList();
        if (rows.isEmpty()) {
            return;
        }
        final List<TroubleRow> ems =
                rows.stream().filter(row -> row.reason() != Reason.NO_STORED_ID).toList();
        final List<TroubleRow> chunks =
                rows.stream().filter(row -> row.reason() == Reason.NO_STORED_ID).toList();
        final String summary = Stream.concat(
                        total(ems, "extent manager", " without a table identity or fencing"),
                        total(chunks, "chunk", " without a stored id"))
                .collect(Collectors.joining(", and "));
        final List<Concern> concerns = Stream.concat(
                        ems.stream()
                                .map(row -> ApplicationFindings.concern(
                                        row, row.reason() == Reason.NO_FENCING ? "no fencing" : "no table identity")),
                        chunks.stream().map(row -> chunk(seen, row, "no stored id")))
                .toList();
        findings.add(Finding.of(HealthCode.SAFEGUARD_MISSING, summary, concerns));
    }

    /** Only the first few are listed, and each row has the total. */
    private static Stream<String> total(final List<TroubleRow> rows, final String unit, final String lack) {
        return rows.stream().limit(1).map(row -> Figures.count(row.found(), unit) + lack);
    }

    private static Concern chunk(final Observation seen, final TroubleRow row, final String detail) {
        return new Concern("chunk", row.subject(), seen.fleet().chunkName(row.subject()), detail);
    }
}
