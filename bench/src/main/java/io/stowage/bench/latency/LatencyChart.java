package io.stowage.bench.latency;

import io.stowage.bench.output.Numbers;
import io.stowage.bench.placement.chart.ChartStyle;
import java.awt.BasicStroke;
import java.awt.Color;
import java.nio.file.Path;
import java.util.function.ToLongFunction;
import org.knowm.xchart.AnnotationLine;
import org.knowm.xchart.AnnotationText;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.Styler;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Draws the longest latencies over the time of a run, with its events. */
public final class LatencyChart {
    private static final int HEIGHT = 460;
    private static final double LOWEST_MS = 0.01;

    private LatencyChart() {}

    /** Writes {@code latency.svg}, creating the directory if needed. */
    public static void write(final LatencyReport report, final Path directory) {
        final XYChart chart = new XYChartBuilder()
                .width(ChartStyle.WIDTH)
                .height(HEIGHT)
                .title(Numbers.format("Allocation latency at %,d a second", report.rate())
                        + Numbers.format(", three members, %,d chunks", report.chunks()))
                .xAxisTitle("seconds")
                .yAxisTitle("longest latency of each 250 ms, in ms")
                .build();
        // A decade above the highest peak is left for the names of the events.
        final double topMs =
                Math.pow(10, Math.ceil(Math.log10(report.total().roundTrip().maxNs() / LatencyReport.NS_PER_MS) + 0.5));
        ChartStyle.apply(chart.getStyler());
        chart.getStyler().setYAxisLogarithmic(true);
        chart.getStyler().setYAxisLogarithmicDecadeOnly(true);
        chart.getStyler().setYAxisMin(LOWEST_MS);
        chart.getStyler().setYAxisMax(topMs);
        chart.getStyler().setYAxisDecimalPattern("#,##0.##");
        chart.getStyler().setPlotGridVerticalLinesVisible(false);
        chart.getStyler().setLegendVisible(true);
        chart.getStyler().setLegendPosition(Styler.LegendPosition.OutsideS);
        chart.getStyler().setLegendLayout(Styler.LegendLayout.Horizontal);
        chart.getStyler().setLegendBorderColor(Color.WHITE);
        chart.getStyler().setAnnotationLineColor(Color.LIGHT_GRAY);
        chart.getStyler().setAnnotationLineStroke(new BasicStroke(1));
        chart.getStyler().setAnnotationTextFont(chart.getStyler().getAxisTickLabelsFont());
        add(chart, report, "baseline: an idle thread", ChartStyle.color("baseline"), LatencyReport.Peak::baselineNs);
        add(chart, report, "without prefetching", Color.DARK_GRAY, LatencyReport.Peak::roundTripNs);
        add(chart, report, "with prefetching", ChartStyle.color("stowage"), LatencyReport.Peak::prefetchingNs);
        for (final LatencyReport.Event event : report.events()) {
            chart.addAnnotation(new AnnotationLine(event.fromSecond(), true, false));
            chart.addAnnotation(
                    new AnnotationText(event.name(), (event.fromSecond() + event.toSecond()) / 2, topMs / 1.5, false));
        }
        ChartStyle.write(chart, directory, "latency.svg");
    }

    private static void add(
            final XYChart chart,
            final LatencyReport report,
            final String name,
            final Color color,
            final ToLongFunction<LatencyReport.Peak> latencyNs) {
        final XYSeries series = chart.addSeries(
                name,
                report.timeline().stream()
                        .mapToDouble(LatencyReport.Peak::second)
                        .toArray(),
                report.timeline().stream()
                        .mapToDouble(peak -> Math.max(LOWEST_MS, latencyNs.applyAsLong(peak) / LatencyReport.NS_PER_MS))
                        .toArray());
        series.setLineColor(color);
        series.setLineStyle(new BasicStroke(1.5f, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
        series.setMarker(SeriesMarkers.NONE);
    }
}
