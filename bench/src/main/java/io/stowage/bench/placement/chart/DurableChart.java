package io.stowage.bench.placement.chart;

import io.stowage.bench.load.DurableReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.knowm.xchart.XYChart;

/** Draws how many extents each system placed and made durable. */
public final class DurableChart {
    private DurableChart() {}

    /**
     * Writes the picture of a run.
     *
     * @param directory to write to; made where it is not there.
     */
    public static void write(final DurableReport report, final Path directory) {
        final List<BarChart.Bar> bars = report.figures().stream()
                .map(each -> new BarChart.Bar(
                        each.title() + ", " + each.demand().text(), each.family(), each.extentsPerSecond()))
                .toList();
        final XYChart chart = BarChart.of(
                String.format(
                        Locale.ROOT,
                        "Extents placed and durable a second, 3 replicas, %,d chunks",
                        report.setup().chunks()),
                String.format(
                        Locale.ROOT,
                        "extents a second, by clients x extents a request; the disk takes %,.0f fdatasyncs a second",
                        report.floorSyncsPerSecond()),
                "%,.0f",
                bars);
        Look.write(chart, directory, "load-peers.svg");
    }
}
