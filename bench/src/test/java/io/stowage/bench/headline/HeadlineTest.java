package io.stowage.bench.headline;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.headline.HeadlineReport.Row;
import io.stowage.bench.load.Demand;
import io.stowage.bench.load.DurableBenchmark;
import io.stowage.bench.load.DurableReport;
import io.stowage.bench.output.Machine;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeadlineTest {
    @Test
    void shouldPrintPairsAndLeaveGapsWhereNothingWasMeasured() {
        final Row row = new Row("a second", 0, Map.of("ozone", List.of(7.0), "stowage", List.of(1_234.4, 56_000.0)));

        final String text = new HeadlineReport(
                        List.of(row), List.of(), List.of(), 900, List.of("hdfs is left out"), Machine.now())
                .text();

        assertThat(text)
                .containsPattern("stowage +hdfs +ozone +ceph")
                .containsPattern("a second +1,234 / 56,000 +- +7 +-")
                .contains("900 fdatasyncs", "note: hdfs is left out");
    }

    @Test
    void shouldComparePrefetchingWithSingleExtentRequestsOfPeers() {
        final DurableReport report = new DurableReport(
                List.of(
                        figures("stowage", 1, 20, 20.0),
                        figures("hdfs-namenode", 1, 10, 40.0),
                        figures("ozone-scm", 1, 100, 4.0),
                        figures(DurableBenchmark.PREFETCHING, 1, 400, 1.0),
                        figures("ozone-scm", 64, 150, null),
                        figures("hdfs-namenode", 64, 30, null)),
                List.of(
                        new DurableReport.WholeAllocation(8, 15, 15, 15, List.of(comparison(1, 1.5))),
                        new DurableReport.WholeAllocation(
                                256, 60, 60, 60, List.of(comparison(1, 6), comparison(64, 2)))),
                900,
                List.of());

        final String text = new HeadlineReport(
                        List.of(HeadlineBenchmark.prefetching(report), HeadlineBenchmark.wholeAllocations(report)),
                        HeadlineBenchmark.ratios(report),
                        report.wholeAllocations(),
                        900,
                        List.of(),
                        Machine.now())
                .text();

        assertThat(text)
                .containsPattern("8 clients +400 +10 +100 +-")
                .containsPattern("hdfs-namenode +>= +50 +40 +missed")
                .containsPattern("ozone-scm +>= +4 +4 +met")
                .containsPattern("SQLite table +15 / 60 +10 / 30 +- +-")
                .containsPattern("256 in flight / hdfs-namenode, 8 clients x 1 +>= +5 +6 +met")
                .containsPattern("256 in flight / hdfs-namenode, 8 clients x 64 +2.00")
                .containsPattern("8 in flight / hdfs-namenode, 8 clients x 1 +1.50");
    }

    private static DurableReport.Comparison comparison(final int extents, final double ratio) {
        return new DurableReport.Comparison("hdfs-namenode", new Demand(8, extents), ratio);
    }

    private static DurableReport.Figures figures(
            final String system, final int extents, final double rate, final @Nullable Double ratio) {
        return new DurableReport.Figures(
                system, !system.startsWith("ozone"), new Demand(8, extents), rate, ratio, 1, 1, 1);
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
        assertThat(report.rows()).hasSize(5);
        for (final Row row : report.rows().subList(0, 2)) {
            assertThat(row.figures()).containsOnlyKeys("stowage");
            assertThat(row.figures().get("stowage")).hasSize(2).allMatch(figure -> figure > 0);
        }
        assertThat(report.rows().get(3).figures().get("stowage")).hasSize(1).allMatch(figure -> figure > 0);
        assertThat(report.rows().get(4).figures().get("stowage")).hasSize(2).allMatch(figure -> figure > 0);
        assertThat(report.rows().get(2).figures()).containsOnlyKeys("stowage", "hdfs", "ozone", "ceph");
        assertThat(directory).isEmptyDirectory();
    }
}
