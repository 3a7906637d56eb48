package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.probe.linux.AtaCommand;
import io.stowage.probe.linux.NvmeCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests SMART parsing against recorded drive responses. The expected values are those that {@code nvme} and
 * {@code smartctl} read from the same pages.
 */
@Timeout(120)
final class DiskHealthProbeTest {
    private static final long LONG_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    @TempDir
    private Path directory;

    @BeforeEach
    void attachDisks() throws IOException {
        for (final String name : List.of("nvme0n1", "nvme1n1", "nvme2n1")) {
            sysfs().file("block/" + name + "/size", "2097152");
        }
        sysfs().file("block/sda/device/vendor", "ATA     ").file("block/sdc/device/vendor", "SEAGATE ");
    }

    @Test
    void shouldReadAWornNvmeDrive() throws IOException {
        final DiskHealthReport report = reportOf("nvme1n1", new RecordedDrives("worn"));

        assertThat(report)
                .isEqualTo(new DiskHealthReport(
                        "nvme1n1",
                        "QEMU NVMe Ctrl",
                        "WORN-2",
                        Reading.measured(87),
                        Reading.measured(4),
                        Reading.measured(10),
                        Reading.measured(66_051L),
                        Reading.measured(79),
                        Reading.measured(5),
                        true));
        assertThat(report.warnings()).containsExactly("spare below its threshold", "reliability degraded");
    }

    @Test
    void shouldNotTreatUnreportedSpareAsExhausted() throws IOException {
        final DiskHealthReport report = reportOf("nvme0n1", new RecordedDrives("watched"));

        assertThat(report.sparePercent()).isEqualTo(Reading.unavailable("nvme0n1 does not report its spare"));
        assertThat(report.failing()).isFalse();
        assertThat(report.warnings()).isEmpty();
    }

    @Test
    void shouldNotReportHotDriveAsFailing() throws IOException {
        final DiskHealthReport report = reportOf("nvme2n1", new RecordedDrives("watched"));

        assertThat(report.warnings()).containsExactly("temperature out of range");
        assertThat(report.failing()).isFalse();
    }

    @Test
    void shouldReadAHealthyAtaDisk() throws IOException {
        assertThat(reportOf("sda", new RecordedDrives("watched")))
                .isEqualTo(new DiskHealthReport(
                        "sda",
                        "Emulated ATA disk",
                        "ATA-4",
                        Reading.unavailable("sda does not report its wear"),
                        Reading.measured(100),
                        Reading.measured(36),
                        Reading.measured(0L),
                        Reading.measured(31),
                        Reading.unavailable("only NVMe drives have critical warnings"),
                        false));
    }

    @Test
    void shouldReadAWornAtaDisk() throws IOException {
        final DiskHealthReport report = reportOf("sda", new RecordedDrives("worn"));

        assertThat(report.percentageUsed()).isEqualTo(Reading.measured(23));
        assertThat(report.sparePercent()).isEqualTo(Reading.measured(30));
        assertThat(report.mediaErrors()).isEqualTo(Reading.measured(2_010L));
        assertThat(report.temperatureCelsius()).isEqualTo(Reading.measured(41));
        assertThat(report.failing()).isTrue();
    }

    @Test
    void shouldTakeTheVerdictFromSenseDataOfEitherFormatOrElseFromTheAttributes() throws IOException {
        final String fixed = "700001005000000a0000f42c001d00000000";
        final String descriptor = "7201001d0000000e090c00000000000000f4002c0050";

        assertThat(failsWithStatus("watched", fixed)).isTrue();
        assertThat(failsWithStatus("watched", descriptor)).isTrue();
        assertThat(failsWithStatus("watched", descriptor.substring(0, 40))).isFalse();
        assertThat(failsWithStatus("watched", "")).isFalse();
        assertThat(failsWithStatus("worn", "")).isTrue();
    }

    @Test
    void shouldOmitSpareThatIsNotAPercentage() throws IOException {
        final RecordedDrives drives = new RecordedDrives("watched").with("sda", AtaCommand.SMART_DATA, 41, 200);

        assertThat(reportOf("sda", drives).sparePercent())
                .isEqualTo(Reading.unavailable("sda does not report its spare"));
    }

    @Test
    void shouldExplainMissingAtaSmartValues() throws IOException {
        assertThat(unavailableReason("sda", new RecordedDrives("watched").with("sda", AtaCommand.IDENTIFY, 170, 0)))
                .startsWith("sda has SMART switched off; switch it on: smartctl --smart=on ");
        assertThat(unavailableReason("sda", new RecordedDrives("watched").with("sda", AtaCommand.IDENTIFY, 164, 0)))
                .isEqualTo("sda has no SMART");
        assertThat(unavailableReason(
                        "sda",
                        new RecordedDrives("watched")
                                .with("sda", AtaCommand.SMART_DATA, "0100050300")
                                .without("sda", AtaCommand.SMART_STATUS)))
                .isEqualTo("sda: its SMART data have a wrong checksum");
    }

    @Test
    void shouldKeepTheVerdictOfAnAtaDiskWhoseAttributesHaveAWrongChecksum() throws IOException {
        final DiskHealthReport report =
                reportOf("sda", new RecordedDrives("worn").with("sda", AtaCommand.SMART_DATA, "0100050300"));

        assertThat(report.failing()).isTrue();
        assertThat(report.mediaErrors()).isEqualTo(Reading.unavailable("sda: its SMART data have a wrong checksum"));
    }

    @ParameterizedTest
    @EnumSource(names = {"SMART_DATA", "SMART_THRESHOLDS", "SMART_STATUS"})
    void shouldUseOtherResponsesIfOneAtaCommandFails(final AtaCommand refused) throws IOException {
        final DiskHealthReport report = reportOf("sda", new RecordedDrives("worn").without("sda", refused));

        assertThat(report.failing()).isTrue();
        assertThat(report.mediaErrors().orElse(0L)).isEqualTo(refused == AtaCommand.SMART_DATA ? 0 : 2_010);
        assertThat(reportOf("sda", new RecordedDrives("watched").without("sda", refused))
                        .failing())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"100, 100, 0, false", "99, 100, 0, true", "100, 60, 0, true", "100, 100, 1, true"})
    void shouldDistinguishWornFromFailingNvmeDrive(
            final int wear, final int spare, final int errors, final boolean fails) throws IOException {
        final RecordedDrives drives = new RecordedDrives("watched")
                .withLog("nvme0n1", 0, DiskHealthReport.RELIABILITY_DEGRADED)
                .withLog("nvme0n1", 3, spare)
                .withLog("nvme0n1", 5, wear)
                .withLog("nvme0n1", 160, errors);

        assertThat(reportOf("nvme0n1", drives).failing()).isEqualTo(fails);
    }

    @Test
    void shouldNotWakeADiskThatSleeps() throws IOException {
        final RecordedDrives drives = new RecordedDrives("asleep");

        assertThat(unavailableReason("sda", drives)).isEqualTo("sda sleeps, and is not woken for its SMART values");
        assertThat(drives.sent).containsExactly("sda CHECK_POWER_MODE");

        sysfs().file("block/sda/device/power/runtime_status", "suspended");
        assertThat(unavailableReason("sda", drives)).startsWith("sda sleeps");
        assertThat(drives.sent).hasSize(1);
    }

    @Test
    void shouldSendNothingToUnsupportedOrMissingDisk() throws IOException {
        final RecordedDrives drives = new RecordedDrives("watched");

        assertThat(unavailableReason("sdc", drives)).startsWith("sdc is neither an NVMe nor an ATA disk");
        assertThat(unavailableReason("sdz", drives)).startsWith("sdz is gone");
        assertThat(drives.sent).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldReportDiskRemovedBetweenCommands() throws IOException {
        final RecordedDrives drives = new RecordedDrives("watched") {
            @Override
            byte[] send(final NvmeCommand command, final Path device) throws IOException {
                return command == NvmeCommand.IDENTIFY ? super.send(command, device) : command.sendTo(device);
            }
        };

        assertThat(unavailableReason("nvme0n1", drives)).contains("/dev/nvme0n1: no such file or directory");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldReportUnsupportedIoctl() throws IOException {
        final Path nodes = Files.createDirectories(sysfs().roots().dev());
        Files.createFile(nodes.resolve("nvme0n1"));
        Files.createFile(nodes.resolve("sda"));

        assertThat(unavailableReason("nvme0n1", new DriveCommands())).contains("ioctl NVMe IDENTIFY", "ENOTTY");
        assertThat(unavailableReason("sda", new DriveCommands())).contains("ioctl ATA CHECK_POWER_MODE", "ENOTTY");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldReportMissingSysfs() {
        final Path nothing = directory.resolve("nothing");
        final DiskHealthProbe probe =
                new DiskHealthProbe(new KernelRoots(Path.of("/proc"), nothing, nothing), LONG_TIMEOUT_NS);

        assertThat(probe.of("sda").report()).isEqualTo(Reading.unavailable("sda: no sysfs is mounted on " + nothing));
        assertThat(probe.behind(directory).whyUnavailable()).isPresent();
    }

    @Test
    void shouldTimeOutAndNotQueryAHungDriveAgain() throws Exception {
        // given
        final Semaphore responsePermits = new Semaphore(0);
        final RecordedDrives drives = new RecordedDrives("watched") {
            @Override
            byte[] send(final NvmeCommand command, final Path device) throws IOException {
                if (device.endsWith("nvme0n1")) {
                    responsePermits.acquireUninterruptibly();
                }
                return super.send(command, device);
            }
        };
        final DiskHealthProbe probe = new DiskHealthProbe(sysfs().roots(), LONG_TIMEOUT_NS, drives);

        // when / then
        assertThat(probe.of(List.of("nvme0n1"), 1_000_000).getFirst().report().whyUnavailable())
                .contains("SMART of nvme0n1: no answer within 1 ms; the device or server behind it may hang");
        final List<DiskHealth> both = probe.of(List.of("nvme0n1", "nvme1n1"), LONG_TIMEOUT_NS);
        assertThat(both.get(0).report().whyUnavailable().orElseThrow()).contains("still no answer");
        assertThat(both.get(1).report()).isInstanceOf(Reading.Measured.class);

        // once the drive responds, it is queried again
        responsePermits.release(Integer.MAX_VALUE);
        Waiting.until(disk -> disk.report() instanceof Reading.Measured, () -> probe.of("nvme0n1"));
        assertThat(drives.sent).filteredOn("nvme0n1 IDENTIFY"::equals).hasSize(2);
    }

    private boolean failsWithStatus(final String stage, final String senseData) throws IOException {
        return reportOf("sda", new RecordedDrives(stage).with("sda", AtaCommand.SMART_STATUS, senseData))
                .failing();
    }

    private DiskHealthReport reportOf(final String name, final DriveCommands drives) {
        final Reading<DiskHealthReport> reading = read(name, drives);
        return reading.toOptional().orElseThrow(() -> new AssertionError(reading));
    }

    private String unavailableReason(final String name, final DriveCommands drives) {
        return read(name, drives).whyUnavailable().orElseThrow();
    }

    private Reading<DiskHealthReport> read(final String name, final DriveCommands drives) {
        return new DiskHealthProbe(sysfs().roots(), LONG_TIMEOUT_NS, drives)
                .of(name)
                .report();
    }

    private SysfsTree sysfs() {
        return new SysfsTree(directory);
    }
}
