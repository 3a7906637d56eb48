package io.stowage.tools.probe;

import io.stowage.common.config.Settings;
import io.stowage.common.text.Json;
import io.stowage.common.text.MissingFile;
import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Page;
import io.stowage.probe.DirectReadLatency;
import io.stowage.probe.DiskSpeedProbe;
import io.stowage.probe.DiskSpeedReport;
import io.stowage.probe.KernelRoots;
import io.stowage.probe.LatencyReport;
import io.stowage.probe.NetworkCards;
import io.stowage.probe.NodeProbe;
import io.stowage.probe.NodeReport;
import io.stowage.probe.Reading;
import io.stowage.probe.TuningProbe;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.OutputOptions;
import io.stowage.tools.cli.Version;
import io.stowage.tools.settings.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code stowage probe}: shows this machine's hardware. It needs no server, and writes only the test files for its
 * measurements.
 */
@Command(
        name = "probe",
        description =
                "Show this machine's hardware: processors, memory, file systems, disks and their health, network cards.")
public final class Probe implements Runnable {
    private static final double TIMEOUT_MIN_SECONDS = 0.001;
    private static final int TIMEOUT_MAX_SECONDS = 120;
    /** The time limit of the whole probe, as a multiple of the timeout for one device. */
    private static final int TIMEOUTS_IN_ALL = 5;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Option(
            names = "--latency",
            paramLabel = "DIR",
            description =
                    "Also measure the read latency of this directory's disk (8 MiB file, at most 2 seconds). Repeatable.")
    private List<Path> latencyDirectories = List.of();

    @Option(
            names = "--speed",
            paramLabel = "DIR",
            description =
                    "Measure read and write latency and bandwidth in this directory, once (128 MiB file; loads the disk for 3"
                            + " seconds). Repeatable.")
    private List<Path> speedDirectories = List.of();

    @Option(
            names = "--advise",
            description =
                    "Report what adds server latency on this machine, and how to fix it. Reads the server's settings (--dir,"
                            + " --config); changes nothing.")
    private boolean advise;

    @Mixin
    private DataDirectory directory = new DataDirectory();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for each disk, file system and card. Default: 1.")
    private double timeoutSeconds = 1;

    // Reused across --watch refreshes, so that a probe whose disk still hangs does not start another thread.
    private final Map<Path, DirectReadLatency> latencyProbes = new HashMap<>();

    public Probe() {}

    /** The read latency measured in a directory. Public because it is serialised to JSON by reflection. */
    public record Latency(Path directory, Reading<LatencyReport> report) {}

    /** The disk speed measured in a directory. Public because it is serialised to JSON by reflection. */
    public record Speed(Path directory, Reading<DiskSpeedReport> report) {}

    @Override
    public void run() {
        if (timeoutSeconds < TIMEOUT_MIN_SECONDS || timeoutSeconds > TIMEOUT_MAX_SECONDS) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--timeout takes from " + TIMEOUT_MIN_SECONDS + " to " + TIMEOUT_MAX_SECONDS + " seconds, not "
                            + timeoutSeconds);
        }
        final long timeoutNs = (long) (timeoutSeconds * TimeUnit.SECONDS.toNanos(1));
        final NodeProbe probe = new NodeProbe.Context()
                .answerLimitNs(timeoutNs)
                .totalLimitNs(TIMEOUTS_IN_ALL * timeoutNs)
                .conclude();
        final Advisor advisor = advise ? advisor() : null;
        // Measured only once, because repeating it for each --watch refresh would wear the disk.
        final DiskSpeedProbe speed = new DiskSpeedProbe(
                DiskSpeedProbe.FILE_BYTES_DEFAULT, DiskSpeedProbe.WORKLOAD_LIMIT_NS_DEFAULT, timeoutNs);
        final List<Speed> speeds = speedDirectories.stream()
                .map(each -> new Speed(each, speed.measure(each)))
                .toList();
        output.show(() -> page(probe.probe(), speeds, advisor), () -> {});
    }

    private Advisor advisor() {
        if (directory.isSpecified() && !Files.isDirectory(directory.path())) {
            throw MissingFile.of(
                    directory.path(),
                    "there is no data directory " + directory.path() + "; specify the server's with --dir");
        }
        final Settings settings =
                Settings.load(configurationFile(), Invocation.of(spec).overrides());
        return new Advisor(new TuningProbe(KernelRoots.live()), ServerNeeds.of(settings));
    }

    private @Nullable Path configurationFile() {
        return directory.configurationFile(directory.ofServerOrMember());
    }

    private Latency latency(final Path place) {
        return new Latency(
                place,
                latencyProbes
                        .computeIfAbsent(
                                place,
                                each -> new DirectReadLatency.Context()
                                        .directory(each)
                                        .conclude())
                        .run());
    }

    private Page page(final NodeReport report, final List<Speed> speeds, final @Nullable Advisor advisor) {
        final Instant now = Instant.now();
        final List<Latency> latencies =
                latencyDirectories.stream().map(this::latency).toList();
        final List<Advice> advice =
                advisor == null ? List.of() : advisor.advise(report.cpus(), report.memory(), report.networkCards());
        final Map<String, @Nullable Object> json = Json.object(
                "version", Version.text(),
                "timeMs", now.toEpochMilli(),
                "hostName", report.hostName(),
                "operatingSystem", report.operatingSystem(),
                "kernel", report.kernel(),
                "architecture", report.architecture(),
                "cpus", report.cpus(),
                "memory", report.memory(),
                "fileSystems", report.fileSystems(),
                "blockDevices", report.blockDevices(),
                "disksBehind", report.disksBehind(),
                "disks", report.disks(),
                "networkCards", report.networkCards().map(NetworkCards::all),
                "latencies", latencies,
                "speeds", speeds,
                "advice", advice,
                "elapsedNs", report.elapsedNs());
        return Page.of(json, (final OutputStyle style) -> {
            final List<String> parts = new ArrayList<>();
            parts.add("stowage " + Version.text() + " at " + now.truncatedTo(ChronoUnit.SECONDS) + '\n'
                    + MachineText.summary(report));
            parts.add(MachineText.fileSystems(report, style));
            parts.add(MachineText.blockDevices(report, style));
            if (!report.disks().orElse(List.of()).isEmpty()) {
                parts.add(DiskText.health(report.disks().orElse(List.of()), style));
            }
            parts.add(NetworkText.of(report.networkCards()));
            if (!latencies.isEmpty()) {
                parts.add(MachineText.latencies(latencies));
            }
            speeds.forEach(each -> parts.add(DiskText.speed(each)));
            if (!advice.isEmpty()) {
                final Path file = configurationFile();
                parts.add(AdviceText.of(advice, file == null ? "no configuration file" : file.toString(), style));
            }
            return String.join("\n\n", parts);
        });
    }
}
