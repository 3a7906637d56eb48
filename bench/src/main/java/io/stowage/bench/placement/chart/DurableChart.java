package io.stowage.bench.placement.chart;

import io.stowage.bench.load.DurableReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.knowm.xchart.XYChart;

/** Draws how many extents each system placed and made durable. */
public final class DurableChart {
    private DurableChart() {}

    /** Writes {@code load-peers.svg}, creating the directory if needed. */
    public static void write(final DurableReport report, final Path directory) {
        final List<BarChart.Bar> bars = report.figures().stream()
                .map(each -> new BarChart.Bar(
                        each.title() + ", " + each.demand().text(), each.family(), each.extentsPerSecond()))
                .toList();
        final XYChart chart = BarChart.of(
                String.format(
                        Locale.ROOT,
                        "Durable placements per second, 3 replicas, %,d chunks",
                        report.setup().chunks()),
                String.format(
                        Locale.ROOT,
                        "extents/s, by clients x extents per request; disk baseline: %,.0f fdatasyncs/s",
                        report.floorSyncsPerSecond()),
                "%,.0f",
                bars);
        ChartStyle.write(chart, directory, "load-peers.svg");
    }
}
