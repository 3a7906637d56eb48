package io.stowage.tools.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.probe.DiskHealthReport;
import io.stowage.probe.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskMeterTest {
    @Test
    void shouldHaveNoLatencyOnceTheFileIsGone(@TempDir final Path directory) throws IOException {
        final ReadTimer timer = new ReadTimer();
        final Path file = Files.writeString(directory.resolve("file"), "text");
        timer.measure(file);
        assumeTrue(timer.micros() > 0, "this file system takes no direct reads");

        Files.delete(file);
        timer.measure(file);

        assertThat(timer.micros()).isZero();
    }

    @Test
    void shouldTellTheVerdictOfADiskThatHasNoWarningBits() {
        assertThat(DiskMeter.warnings(report(Reading.unavailable("ATA"), true)))
                .isEqualTo(DiskHealthReport.RELIABILITY_DEGRADED);
        assertThat(DiskMeter.warnings(report(Reading.unavailable("ATA"), false)))
                .isZero();
        assertThat(DiskMeter.warnings(report(Reading.measured(DiskHealthReport.SPARE_LOW), true)))
                .isEqualTo(DiskHealthReport.SPARE_LOW);
    }

    @Test
    void shouldTellALoadAnewOnlyWhenItHasMovedFar() {
        assertThat(DiskActivity.steadied(0, 3, 8)).isZero();
        assertThat(DiskActivity.steadied(0, 100, 8)).isEqualTo(100);
        assertThat(DiskActivity.steadied(100, 120, 8)).isEqualTo(100);
        assertThat(DiskActivity.steadied(100, 60, 8)).isEqualTo(60);
        assertThat(DiskActivity.steadied(9, 8, 8)).isZero();
    }

    private static DiskHealthReport report(final Reading<Integer> warning, final boolean isFailing) {
        final Reading<Integer> none = Reading.unavailable("none");
        return new DiskHealthReport("sda", "", "", none, none, none, Reading.measured(0L), none, warning, isFailing);
    }
}
