package io.stowage.tools.probe;

import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Text;
import io.stowage.probe.BlockDeviceReport;
import io.stowage.probe.CpuReport;
import io.stowage.probe.FileSystemReport;
import io.stowage.probe.FileSystemSpace;
import io.stowage.probe.LatencyReport;
import io.stowage.probe.NodeReport;
import io.stowage.probe.ReadMode;
import io.stowage.probe.Reading;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Formats a machine's hardware report as text and tables. A value that could not be read is shown as a question mark,
 * with the reasons below the table.
 */
final class MachineText {
    private static final String UNKNOWN = "?";

    private MachineText() {}

    static String summary(final NodeReport report) {
        final CpuReport cpus = report.cpus();
        final List<String> lines = new ArrayList<>();
        lines.add("host    " + report.hostName().orElse(UNKNOWN) + "   " + report.operatingSystem() + ' '
                + report.kernel().orElse(UNKNOWN) + ' ' + report.architecture());
        lines.add("cpus    " + cpus.availableCount() + " usable, online "
                + cpus.online().map(Object::toString).orElse(UNKNOWN)
                + cpus.isolated()
                        .map(Object::toString)
                        .toOptional()
                        .filter(text -> !text.isEmpty() && !text.equals("none"))
                        .map(text -> ", isolated " + text)
                        .orElse("")
                + ", "
                + cpus.numaNodes().map(nodes -> Integer.toString(nodes.size())).orElse(UNKNOWN)
                + " NUMA node(s)   " + cpus.model().orElse(""));
        lines.add("memory  " + bytes(report.memory().totalBytes()) + ", "
                + bytes(report.memory().availableBytes()) + " available, swap "
                + bytes(report.memory().swapTotalBytes()) + ", huge pages "
                + report.memory().hugePageCount().map(Text::count).orElse(UNKNOWN) + " x "
                + bytes(report.memory().hugePageBytes()) + ", transparent "
                + report.memory().transparentHugePages().orElse(UNKNOWN));
        return String.join("\n", lines);
    }

    static String fileSystems(final NodeReport report, final OutputStyle style) {
        final Reading<List<FileSystemReport>> reading = report.fileSystems();
        final Optional<String> why = reading.whyUnavailable();
        if (why.isPresent()) {
            return "file systems: " + why.get();
        }
        final List<FileSystemReport> rows = reading.orElse(List.of());
        if (rows.isEmpty()) {
            return "no real file system is mounted";
        }
        final String table = Table.of(
                rows,
                List.of(
                        Column.word("MOUNTED ON", FileSystemReport::mountPoint),
                        Column.word("TYPE", FileSystemReport::type),
                        Column.word("DEVICE", FileSystemReport::device),
                        Column.<FileSystemReport>word("NUMBER", row -> blank(row.deviceNumber()))
                                .optional(2),
                        Column.word("DISKS", row -> disksBehind(report, row.mountPoint())),
                        Column.word("KIND", FileSystemReport::kind).optional(1),
                        Column.figure("SIZE", row -> bytes(row.space().map(FileSystemSpace::totalBytes))),
                        Column.figure("AVAILABLE", row -> bytes(row.space().map(FileSystemSpace::availableBytes))),
                        Column.word("", row -> row.readOnly() ? "read-only" : "")),
                style);
        final Set<String> reasons = new LinkedHashSet<>();
        rows.forEach(row -> row.space().whyUnavailable().ifPresent(reasons::add));
        return withReasons(table, reasons);
    }

    static String blockDevices(final NodeReport report, final OutputStyle style) {
        final Reading<List<BlockDeviceReport>> reading = report.blockDevices();
        final Optional<String> why = reading.whyUnavailable();
        if (why.isPresent()) {
            return "block devices: " + why.get();
        }
        // Loop and RAM devices without a size are unused placeholders, not disks.
        final List<BlockDeviceReport> rows = reading.orElse(List.of()).stream()
                .filter(row -> !row.virtual() || row.sizeBytes().orElse(0L) > 0)
                .toList();
        if (rows.isEmpty()) {
            return "no block device is visible";
        }
        final String table = Table.of(
                rows,
                List.of(
                        Column.word("DEVICE", BlockDeviceReport::node),
                        Column.<BlockDeviceReport>word(
                                        "NUMBER", row -> row.deviceNumber().orElse(UNKNOWN))
                                .optional(4),
                        Column.figure("SIZE", row -> bytes(row.sizeBytes())),
                        Column.word("MEDIA", row -> media(report, row)),
                        Column.figure("BLOCK", row -> block(row)),
                        Column.word("NUMA", row -> text(row.numaNode())),
                        Column.<BlockDeviceReport>word("SCHEDULER", row -> text(row.scheduler()))
                                .optional(3),
                        Column.<BlockDeviceReport>word("CACHE", row -> text(row.writeCache()))
                                .optional(2),
                        Column.<BlockDeviceReport>word(
                                        "MODEL", row -> row.model().orElse("-"))
                                .optional(1),
                        Column.word("", row -> row.readOnly().orElse(false) ? "read-only" : "")),
                style);
        final Set<String> reasons = new LinkedHashSet<>();
        rows.forEach(row -> row.geometry().whyUnavailable().ifPresent(reasons::add));
        return withReasons(table, reasons);
    }

    static String latencies(final List<Probe.Latency> latencies) {
        final List<LatencyReport> measured = latencies.stream()
                .flatMap(latency -> latency.report().toOptional().stream())
                .toList();
        final Set<String> reasons = new LinkedHashSet<>();
        latencies.forEach(latency -> latency.report().whyUnavailable().ifPresent(reasons::add));
        if (measured.isEmpty()) {
            return withReasons("read latency", reasons);
        }
        final String table = Table.of(
                measured,
                List.of(
                        Column.word("READ LATENCY OF", LatencyReport::directory),
                        Column.word("MODE", row -> mode(row.mode())),
                        Column.figure("READS", row -> Text.count(row.readCount())),
                        Column.figure("BLOCK", row -> Text.bytes(row.blockBytes())),
                        Column.figure("MIN", row -> Text.latency(row.minNs())),
                        Column.figure("P50", row -> Text.latency(row.p50Ns())),
                        Column.figure("P99", row -> Text.latency(row.p99Ns())),
                        Column.figure("P99.9", row -> Text.latency(row.p999Ns())),
                        Column.figure("MAX", row -> Text.latency(row.maxNs()))),
                false);
        return withReasons(table, reasons);
    }

    private static String withReasons(final String text, final Set<String> reasons) {
        return reasons.isEmpty() ? text : text + "\n  not measured: " + String.join("\n  not measured: ", reasons);
    }

    static String mode(final ReadMode mode) {
        return mode instanceof ReadMode.Direct ? "direct" : "page cache";
    }

    private static String disksBehind(final NodeReport report, final Path path) {
        return report.disksBehind()
                .getOrDefault(path, Reading.unavailable(""))
                .map(names -> String.join(",", names))
                .orElse("-");
    }

    private static String media(final NodeReport report, final BlockDeviceReport row) {
        if (!row.virtual()) {
            return row.rotational().map(spins -> spins ? "disk" : "flash").orElse(UNKNOWN);
        }
        final String disks = disksBehind(report, row.node());
        return disks.equals(row.name()) || disks.equals("-") ? "virtual" : "on " + disks;
    }

    private static String block(final BlockDeviceReport row) {
        return text(row.logicalBlockBytes()) + '/' + text(row.physicalBlockBytes());
    }

    private static String text(final Reading<?> reading) {
        return reading.map(String::valueOf).orElse(UNKNOWN);
    }

    private static String bytes(final Reading<Long> reading) {
        return reading.map(Text::bytes).orElse(UNKNOWN);
    }

    private static String blank(final String text) {
        return text.isBlank() ? "-" : text;
    }
}
