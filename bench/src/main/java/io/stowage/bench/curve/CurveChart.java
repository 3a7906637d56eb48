package io.stowage.bench.curve;

import io.stowage.bench.output.Numbers;
import io.stowage.bench.placement.chart.ChartStyle;
import java.awt.BasicStroke;
import java.awt.Color;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.knowm.xchart.AnnotationLine;
import org.knowm.xchart.AnnotationText;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.Styler;
import org.knowm.xchart.style.XYStyler;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Draws the percentiles of each system, with one panel for each rate. */
public final class CurveChart {
    private static final int HEIGHT = 460;

    /** A panel has one unit of the x-axis for each percentile. */
    private static final int PANEL = Percentile.values().length;

    private CurveChart() {}

    /** Writes {@code latency-curve.svg}, creating the directory if needed. Writes nothing if no point has latencies. */
    public static void write(final List<CurvePoint> points, final Path directory) {
        final DoubleSummaryStatistics range = points.stream()
                .flatMap(point -> point.latencyMs().values().stream())
                .collect(Collectors.summarizingDouble(Double::doubleValue));
        if (range.getCount() == 0) {
            return;
        }
        final List<Integer> rates =
                points.stream().map(CurvePoint::rate).distinct().sorted().toList();
        // The margins hold the labels.
        final double bottomMs = Math.pow(10, Math.floor(Math.log10(range.getMin()) - 0.3));
        final double topMs = Math.pow(10, Math.ceil(Math.log10(range.getMax()) + 0.5));
        final XYChart chart = new XYChartBuilder()
                .width(ChartStyle.WIDTH)
                .height(HEIGHT)
                .title("Latency of a reservation or put, three members")
                .yAxisTitle("ms from the due time")
                .build();
        style(chart.getStyler(), rates.size(), bottomMs, topMs);
        final Set<String> inLegend = new HashSet<>();
        for (int panel = 0; panel < rates.size(); panel++) {
            final int rate = rates.get(panel);
            final double left = panel * PANEL;
            final StringBuilder saturated = new StringBuilder();
            for (final CurvePoint point : points) {
                if (point.rate() == rate && point.saturated()) {
                    saturated.append(saturated.isEmpty() ? "saturated: " : ", ").append(point.system());
                } else if (point.rate() == rate) {
                    add(chart, point, left, inLegend.add(point.system()));
                }
            }
            label(chart, Numbers.format("%,d a second", rate), left + PANEL / 2.0, topMs / 1.3);
            if (!saturated.isEmpty()) {
                label(chart, saturated.toString(), left + PANEL / 2.0, topMs / 2.4);
            }
            for (final Percentile percentile : Percentile.values()) {
                label(chart, percentile.title(), x(left, percentile), bottomMs * 1.3);
            }
            if (panel > 0) {
                chart.addAnnotation(new AnnotationLine(left, true, false));
            }
        }
        ChartStyle.write(chart, directory, "latency-curve.svg");
    }

    private static void style(final XYStyler styler, final int panels, final double bottomMs, final double topMs) {
        ChartStyle.apply(styler);
        styler.setXAxisMin(0.0);
        styler.setXAxisMax((double) panels * PANEL);
        styler.setXAxisTicksVisible(false);
        styler.setYAxisLogarithmic(true);
        styler.setYAxisLogarithmicDecadeOnly(true);
        styler.setYAxisMin(bottomMs);
        styler.setYAxisMax(topMs);
        styler.setYAxisDecimalPattern("#,##0.####");
        styler.setPlotGridVerticalLinesVisible(false);
        styler.setLegendVisible(true);
        styler.setLegendPosition(Styler.LegendPosition.OutsideS);
        styler.setLegendLayout(Styler.LegendLayout.Horizontal);
        styler.setLegendBorderColor(Color.WHITE);
        styler.setAnnotationLineColor(Color.LIGHT_GRAY);
        styler.setAnnotationLineStroke(new BasicStroke(1));
        styler.setAnnotationTextFont(styler.getAxisTickLabelsFont());
    }

    private static void add(final XYChart chart, final CurvePoint point, final double left, final boolean isInLegend) {
        final List<Percentile> percentiles =
                point.latencyMs().keySet().stream().sorted().toList();
        final XYSeries series = chart.addSeries(
                isInLegend ? point.system() : point.system() + " " + point.rate(),
                percentiles.stream().map(percentile -> x(left, percentile)).toList(),
                percentiles.stream().map(point.latencyMs()::get).toList());
        series.setShowInLegend(isInLegend);
        series.setLineColor(ChartStyle.color(point.system()));
        series.setMarkerColor(ChartStyle.color(point.system()));
        series.setMarker(SeriesMarkers.CIRCLE);
        series.setLineStyle(new BasicStroke(2, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
    }

    private static double x(final double left, final Percentile percentile) {
        return left + List.of(Percentile.values()).indexOf(percentile) + 0.5;
    }

    private static void label(final XYChart chart, final String text, final double x, final double y) {
        chart.addAnnotation(new AnnotationText(text, x, y, false));
    }
}
