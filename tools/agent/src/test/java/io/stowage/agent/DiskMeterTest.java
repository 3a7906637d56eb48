package io.stowage.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.probe.DiskHealthReport;
import io.stowage.probe.Reading;
import io.stowage.probe.TimedRead;
import io.stowage.probe.linux.Errno;
import io.stowage.probe.linux.SystemCallException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskMeterTest {
    @Test
    void shouldHaveNoLatencyOnceTheFileIsGone(@TempDir final Path directory) throws IOException {
        final ReadTimer timer = new ReadTimer(TimedRead::nanosOf);
        final Path file = Files.writeString(directory.resolve("file"), "text");
        timer.measure(file);
        assumeTrue(timer.micros() > 0, "this file system takes no direct reads");

        Files.delete(file);
        timer.measure(file);

        assertThat(timer.micros()).isZero();
        assertThat(timer.hasIoErrors()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"EIO, true", "ENODATA, true", "EUCLEAN, true", "EINVAL, false", "EACCES, false", "EMFILE, false"})
    void shouldReportAnIoErrorUntilEnoughReadsSucceed(final Errno errno, final boolean isDiskError) {
        final Path bad = Path.of("bad");
        final ReadTimer timer = new ReadTimer(file -> {
            if (file.equals(bad)) {
                throw new SystemCallException("pread", errno.code());
            }
            return 1_000;
        });

        timer.measure(bad);
        for (int i = 0; i < ReadTimer.CLEAN_MEASUREMENTS; i++) {
            assertThat(timer.hasIoErrors()).isEqualTo(isDiskError);
            timer.measure(Path.of("good"));
        }

        assertThat(timer.hasIoErrors()).isFalse();
    }

    @Test
    void shouldUseTheOverallSmartStatusOfADiskWithoutWarningBits() {
        assertThat(DiskMeter.warnings(report(Reading.unavailable("ATA"), true)))
                .isEqualTo(DiskHealthReport.RELIABILITY_DEGRADED);
        assertThat(DiskMeter.warnings(report(Reading.unavailable("ATA"), false)))
                .isZero();
        assertThat(DiskMeter.warnings(report(Reading.measured(DiskHealthReport.SPARE_LOW), true)))
                .isEqualTo(DiskHealthReport.SPARE_LOW);
    }

    @ParameterizedTest
    @CsvSource({"0x40, 0", "0x44, 4", "0x80, 0", "0xFF, 0x3F"})
    void shouldNotReportNvmeBitsAsAnAtaStatusOrIoErrors(final int criticalWarning, final int sent) {
        assertThat(DiskMeter.warnings(report(Reading.measured(criticalWarning), true)))
                .isEqualTo(sent);
    }

    @Test
    void shouldUpdateTheReportedLoadOnlyAfterALargeChange() {
        assertThat(DiskActivity.withHysteresis(0, 3, 8)).isZero();
        assertThat(DiskActivity.withHysteresis(0, 100, 8)).isEqualTo(100);
        assertThat(DiskActivity.withHysteresis(100, 120, 8)).isEqualTo(100);
        assertThat(DiskActivity.withHysteresis(100, 60, 8)).isEqualTo(60);
        assertThat(DiskActivity.withHysteresis(9, 8, 8)).isZero();
    }

    private static DiskHealthReport report(final Reading<Integer> warning, final boolean isFailing) {
        final Reading<Integer> none = Reading.unavailable("none");
        return new DiskHealthReport("sda", "", "", none, none, none, Reading.measured(0L), none, warning, isFailing);
    }
}
