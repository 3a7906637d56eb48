package io.stowage.bench.placement.chart;

import java.awt.Color;
import java.awt.Graphics2D;
import org.knowm.xchart.internal.chartpart.Annotation;

/** A coloured label to the right of a point. XChart's own annotations all share one colour. */
final class ChartLabel extends Annotation {
    private static final int GAP = 12;
    private static final int HALF_HEIGHT = 5;

    private final String text;
    private final Color color;
    private final double x;
    private final double y;

    ChartLabel(final String text, final Color color, final double x, final double y) {
        super(false);
        this.text = text;
        this.color = color;
        this.x = x;
        this.y = y;
    }

    @Override
    public void paint(final Graphics2D graphics) {
        graphics.setFont(ChartStyle.labels());
        graphics.setColor(color);
        graphics.drawString(text, getXAxisScreenValue(x) + GAP, getYAxisScreenValue(y) + HALF_HEIGHT);
    }
}
