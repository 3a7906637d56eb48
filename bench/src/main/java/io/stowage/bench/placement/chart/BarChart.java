package io.stowage.bench.placement.chart;

import java.awt.BasicStroke;
import java.util.Locale;
import java.util.Map;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * Draws a horizontal bar per policy, labelled at its end. The bars are thick lines, because XChart's own bars share one
 * colour and their long labels overlap.
 */
final class BarChart {
    private static final int BAR_HEIGHT = 46;
    private static final int FRAME_HEIGHT = 120;
    private static final float BAR_WIDTH = 24;
    private static final double LABEL_SPACE_FACTOR = 1.4;

    private BarChart() {}

    static XYChart of(final String title, final String axis, final String format, final Map<String, Double> bars) {
        final XYChart chart = new XYChartBuilder()
                .width(ChartStyle.WIDTH)
                .height(FRAME_HEIGHT + BAR_HEIGHT * bars.size())
                .title(title)
                .xAxisTitle(axis)
                .build();
        ChartStyle.apply(chart.getStyler());
        final double max =
                bars.values().stream().mapToDouble(Double::doubleValue).max().orElse(0);
        chart.getStyler().setPlotGridHorizontalLinesVisible(false);
        chart.getStyler().setYAxisTicksVisible(false);
        chart.getStyler().setXAxisMin(0.0);
        chart.getStyler().setXAxisMax(Math.max(max, 1) * LABEL_SPACE_FACTOR);
        chart.getStyler().setYAxisMin(0.4);
        chart.getStyler().setYAxisMax(bars.size() + 0.6);
        chart.getStyler().setXAxisTickLabelsFormattingFunction(ChartStyle::number);
        double y = bars.size();
        for (final Map.Entry<String, Double> bar : bars.entrySet()) {
            final XYSeries line = chart.addSeries(bar.getKey(), new double[] {0, bar.getValue()}, new double[] {y, y});
            line.setLineColor(ChartStyle.color(bar.getKey()));
            line.setLineStyle(new BasicStroke(BAR_WIDTH, BasicStroke.CAP_BUTT, BasicStroke.JOIN_BEVEL));
            line.setMarker(SeriesMarkers.NONE);
            final String figure = String.format(Locale.ROOT, format, bar.getValue());
            chart.addAnnotation(
                    new ChartLabel(bar.getKey() + ": " + figure, ChartStyle.color(bar.getKey()), bar.getValue(), y));
            y--;
        }
        return chart;
    }
}
