package io.stowage.bench.headline;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.bench.BenchException;
import io.stowage.bench.headline.HeadlineReport.Row;
import io.stowage.bench.output.Machine;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeadlineTest {
    @Test
    void shouldPrintPairsAndLeaveGapsWhereNothingWasMeasured() {
        final Row row = new Row("a second", 0, Map.of("ozone", List.of(7.0), "stowage", List.of(1_234.4, 56_000.0)));

        final String text = new HeadlineReport(List.of(row), 900, List.of("hdfs is left out"), Machine.now()).text();

        assertThat(text)
                .containsPattern("stowage +hdfs +ozone +ceph")
                .containsPattern("a second +1,234 / 56,000 +- +7 +-")
                .contains("900 fdatasyncs", "note: hdfs is left out");
    }

    @Test
    @Tag("long")
    void shouldMeasureWhatNeedsNoPeersWhereTheyCannotBeBuilt(@TempDir final Path directory) {
        final HeadlineReport report = HeadlineBenchmark.run(
                HeadlineBenchmark.Size.QUICK,
                directory,
                () -> {
                    throw new BenchException("no network");
                },
                new PrintStream(OutputStream.nullOutputStream()));

        assertThat(report.notes()).containsExactly("the peers are left out: no network");
        assertThat(report.rows()).hasSize(3);
        for (final Row row : report.rows().subList(0, 2)) {
            assertThat(row.figures()).containsOnlyKeys("stowage");
            assertThat(row.figures().get("stowage")).hasSize(2).allMatch(figure -> figure > 0);
        }
        assertThat(report.rows().getLast().figures()).containsOnlyKeys("stowage", "hdfs", "ozone", "ceph");
        assertThat(directory).isEmptyDirectory();
    }
}
