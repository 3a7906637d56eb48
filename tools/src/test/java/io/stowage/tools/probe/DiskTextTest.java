package io.stowage.tools.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.text.OutputStyle;
import io.stowage.probe.DiskHealth;
import io.stowage.probe.DiskHealthReport;
import io.stowage.probe.DiskSpeedReport;
import io.stowage.probe.ReadMode;
import io.stowage.probe.Reading;
import io.stowage.probe.Workload;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DiskTextTest {
    @Test
    void shouldSayWhichDisksToReplace() {
        final List<DiskHealth> disks = List.of(
                disk("nvme0n1", 100, Reading.measured(0), false),
                disk("nvme1n1", 4, Reading.measured(DiskHealthReport.SPARE_LOW), true),
                disk("nvme2n1", 100, Reading.measured(DiskHealthReport.TEMPERATURE), false),
                disk("sda", 9, Reading.unavailable("none"), true),
                new DiskHealth("sdb", Reading.unavailable("sdb sleeps")));

        assertThat(DiskText.health(disks, OutputStyle.PLAIN) + "\n").isEqualTo("""
                 DISK     HEALTH   WEAR  SPARE  FAILS AT  ERRORS  TEMP  MODEL    SERIAL
                 nvme0n1  ok          -  100 %      10 %   1,200  41 C  Model 7  S1
                 nvme1n1  FAILING     -    4 %      10 %   1,200  41 C  Model 7  S1
                 nvme2n1  warning     -  100 %      10 %   1,200  41 C  Model 7  S1
                 sda      FAILING     -    9 %      10 %   1,200  41 C  Model 7  S1
                  nvme1n1: spare below its threshold; replace it
                  nvme2n1: temperature out of range; check its cooling
                  sda: it predicts its own failure; replace it
                  not measured: sdb sleeps
                """);
    }

    @Test
    void shouldSayHowSpeedWasMeasured() {
        final Path directory = Path.of("/data");
        final DiskSpeedReport report = new DiskSpeedReport(
                directory,
                new ReadMode.Buffered("refused"),
                DiskSpeedReport.PREAD,
                "io_uring_setup: forbidden",
                8L << 20,
                List.of(new DiskSpeedReport.Result(
                        Workload.RANDOM_READ_QUEUED,
                        4096,
                        32,
                        2048,
                        1,
                        25_600,
                        100L << 20,
                        80_000,
                        900_000,
                        2_000_000)));

        assertThat(DiskText.speed(new Probe.Speed(directory, Reading.measured(report))) + "\n")
                .isEqualTo("""
                        speed of /data: page cache, by pread, on a file of 8 MiB
                         WORKLOAD     BLOCK  DEPTH    IOPS  BANDWIDTH      P50       P99     MAX
                         random read  4 KiB     32  25,600  100 MiB/s  80.0 us  900.0 us  2.0 ms
                          no io_uring: io_uring_setup: forbidden
                        """);
    }

    private static DiskHealth disk(
            final String name, final int spare, final Reading<Integer> warnings, final boolean failing) {
        return new DiskHealth(
                name,
                Reading.measured(new DiskHealthReport(
                        name,
                        "Model 7",
                        "S1",
                        Reading.unavailable("none"),
                        Reading.measured(spare),
                        Reading.measured(10),
                        Reading.measured(1_200L),
                        Reading.measured(41),
                        warnings,
                        failing)));
    }
}
