package io.stowage.bench.placement.chart;

import io.stowage.bench.harness.BenchException;
import io.stowage.codecs.wire.FileErrors;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.knowm.xchart.ChartEncoder;
import org.knowm.xchart.internal.chartpart.IChart;
import org.knowm.xchart.style.AxesChartStyler;

/**
 * The shared style and SVG output of all charts. Each policy has the same colour in every chart, and Stowage's is the
 * most prominent.
 */
public final class ChartStyle {
    /** The width of every chart in pixels. */
    public static final int WIDTH = 920;

    private static final Color OURS = new Color(0xC2410C);
    private static final Color INK = new Color(0x1F2937);
    private static final Color FAINT = new Color(0xE5E7EB);
    private static final Color AXIS = new Color(0x6B7280);
    private static final String FAMILY = Font.SANS_SERIF;
    private static final int LABEL_SIZE = 13;

    /** Placement policies that ignore free space are blue or green, and those that consider it are purple. */
    private static final Map<String, Color> COLORS = Map.of(
            "stowage", OURS,
            "crush", new Color(0x4B5563),
            "ozone-rack-aware", new Color(0x0369A1),
            "ozone-rack-scatter", new Color(0x38A3D1),
            "ozone-capacity", new Color(0x7E22CE),
            "hdfs-default", new Color(0x15803D),
            "hdfs-available-space", new Color(0xB0489E),
            "hdfs", new Color(0x15803D),
            "ozone", new Color(0x0369A1),
            "ceph", new Color(0x7E22CE));

    /** The systems beside Stowage in the latency curve. */
    private static final Map<String, Color> CURVE_COLORS =
            Map.of("etcd", new Color(0x0369A1), "echo", new Color(0x4B5563));

    private static final Color OTHERS = new Color(0x9CA3AF);

    private ChartStyle() {}

    /** Returns the chart colour of a placement policy or system, or grey for an unknown one. */
    public static Color color(final String policy) {
        return COLORS.getOrDefault(policy, CURVE_COLORS.getOrDefault(policy, OTHERS));
    }

    /** Writes a chart as an SVG file, creating the directory if needed. */
    public static void write(final IChart chart, final Path directory, final String fileName) {
        try (OutputStream out =
                Files.newOutputStream(Files.createDirectories(directory).resolve(fileName))) {
            ChartEncoder.saveChart(chart, out, "svg");
        } catch (final IOException e) {
            throw new BenchException(
                    "cannot write " + fileName + " to " + directory + ": " + FileErrors.describe(e, directory), e);
        }
    }

    static Font labels() {
        return new Font(FAMILY, Font.PLAIN, LABEL_SIZE);
    }

    /** Formats an axis value without an exponent. */
    static String number(final double value) {
        return String.format(Locale.ROOT, value < 10 && value != Math.rint(value) ? "%.1f" : "%,.0f", value);
    }

    /** Applies the shared style. */
    public static void apply(final AxesChartStyler styler) {
        styler.setLocale(Locale.ROOT);
        styler.setChartBackgroundColor(Color.WHITE);
        styler.setPlotBackgroundColor(Color.WHITE);
        styler.setPlotBorderVisible(false);
        styler.setChartFontColor(INK);
        styler.setChartTitleFont(new Font(FAMILY, Font.BOLD, 17));
        styler.setChartTitleBoxVisible(false);
        styler.setChartTitlePadding(10);
        styler.setChartPadding(16);
        styler.setAxisTitleFont(new Font(FAMILY, Font.PLAIN, LABEL_SIZE));
        styler.setAxisTitlePadding(10);
        styler.setAxisTickLabelsFont(labels());
        styler.setAxisTickLabelsColor(INK);
        styler.setAxisTickMarksColor(AXIS);
        styler.setPlotGridLinesColor(FAINT);
        styler.setPlotGridLinesStroke(new BasicStroke(1));
        styler.setPlotTicksMarksVisible(false);
        styler.setLegendVisible(false);
        styler.setAntiAlias(true);
    }
}
