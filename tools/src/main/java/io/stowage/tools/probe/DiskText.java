package io.stowage.tools.probe;

import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Text;
import io.stowage.probe.DiskHealth;
import io.stowage.probe.DiskHealthReport;
import io.stowage.probe.DiskSpeedReport;
import io.stowage.probe.DiskSpeedReport.Result;
import io.stowage.probe.Reading;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Table;
import java.util.ArrayList;
import java.util.List;

/** Formats disk health and speed as tables. A value that a disk does not report is shown as a dash. */
final class DiskText {
    private static final String NONE = "-";

    private DiskText() {}

    static String health(final List<DiskHealth> disks, final OutputStyle style) {
        final List<DiskHealthReport> rows = disks.stream()
                .flatMap(disk -> disk.report().toOptional().stream())
                .toList();
        final List<String> lines = new ArrayList<>();
        lines.add(rows.isEmpty() ? "health of disks" : table(rows, style));
        for (final DiskHealthReport row : rows) {
            if (row.failing() || !row.warnings().isEmpty()) {
                lines.add("  " + row.device() + ": "
                        + (row.warnings().isEmpty() ? "it predicts its own failure" : String.join(", ", row.warnings()))
                        + "; " + advice(row));
            }
        }
        disks.forEach(disk -> disk.report().whyUnavailable().ifPresent(why -> lines.add("  not measured: " + why)));
        return String.join("\n", lines);
    }

    private static String table(final List<DiskHealthReport> rows, final OutputStyle style) {
        return Table.of(
                rows,
                List.of(
                        Column.word("DISK", DiskHealthReport::device),
                        Column.word("HEALTH", DiskText::verdict),
                        Column.figure("WEAR", row -> percent(row.percentageUsed())),
                        Column.figure("SPARE", row -> percent(row.sparePercent())),
                        Column.<DiskHealthReport>figure("FAILS AT", row -> percent(row.spareThresholdPercent()))
                                .optional(2),
                        Column.figure(
                                "ERRORS",
                                row -> row.mediaErrors().map(Text::count).orElse(NONE)),
                        Column.figure(
                                "TEMP",
                                row -> row.temperatureCelsius()
                                        .map(degrees -> degrees + " C")
                                        .orElse(NONE)),
                        Column.word("MODEL", DiskHealthReport::model).optional(1),
                        Column.word("SERIAL", DiskHealthReport::serial)),
                style);
    }

    static String speed(final Probe.Speed speed) {
        return switch (speed.report()) {
            case Reading.Unavailable<DiskSpeedReport>(String reason) ->
                "speed of " + speed.directory() + "\n  not measured: " + reason;
            case Reading.Measured<DiskSpeedReport>(DiskSpeedReport report) -> speed(report);
        };
    }

    private static String speed(final DiskSpeedReport report) {
        final String table = Table.of(
                report.results(),
                List.of(
                        Column.word("WORKLOAD", DiskText::workload),
                        Column.size("BLOCK", Result::blockBytes),
                        Column.figure("DEPTH", Result::queueDepth),
                        Column.count("IOPS", Result::requestsPerSecond),
                        Column.figure("BANDWIDTH", row -> Text.bytes(row.bytesPerSecond()) + "/s"),
                        Column.figure("P50", row -> Text.latency(row.p50Ns())),
                        Column.figure("P99", row -> Text.latency(row.p99Ns())),
                        Column.figure("MAX", row -> Text.latency(row.maxNs()))),
                false);
        return "speed of " + report.directory() + ": " + MachineText.mode(report.mode()) + ", by " + report.engine()
                + ", on a file of " + Text.bytes(report.fileBytes()) + '\n' + table
                + (report.whyNotIoUring().isEmpty() ? "" : "\n  no io_uring: " + report.whyNotIoUring());
    }

    private static String workload(final Result row) {
        return (row.workload().isSequential() ? "sequential " : "random ")
                + (row.workload().writes() ? "write" : "read");
    }

    private static String advice(final DiskHealthReport row) {
        if (row.failing()) {
            return "replace it";
        }
        return (row.criticalWarning().orElse(0) & DiskHealthReport.TEMPERATURE) != 0
                ? "check its cooling"
                : "it is worn, have a spare ready";
    }

    private static String verdict(final DiskHealthReport row) {
        if (row.failing()) {
            return "FAILING";
        }
        return row.warnings().isEmpty() ? "ok" : "warning";
    }

    private static String percent(final Reading<Integer> reading) {
        return reading.map(percent -> percent + " %").orElse(NONE);
    }
}
