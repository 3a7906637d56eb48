package io.stowage.bench.placement.chart;

import io.stowage.bench.output.Numbers;
import io.stowage.bench.placement.figure.Filling;
import io.stowage.bench.placement.figure.Timing;
import io.stowage.bench.placement.own.RequestShape;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Draws the garbage per decision and the fill evenness of each policy, for the largest cluster of a run. */
public final class PlacementCharts {
    private static final Set<String> VARIANTS = Set.of(RequestShape.SINGLE, RequestShape.CHOICE, RequestShape.CODED);

    private PlacementCharts() {}

    /**
     * Writes SVG charts of garbage per decision and of fill evenness, each for the largest cluster measured. A chart
     * without data is skipped. A policy that filled the cluster several times is shown with its best result.
     */
    public static void write(final List<Timing> timings, final List<Filling> fillings, final Path directory) {
        final int timed = timings.stream().mapToInt(Timing::chunks).max().orElse(0);
        final Map<String, Double> garbage = new LinkedHashMap<>();
        timings.stream()
                .filter(each -> each.chunks() == timed && each.fullPercent() == 0)
                .filter(each -> each.bytesPerDecision() >= 0 && !VARIANTS.contains(each.peer()))
                .forEach(each -> garbage.put(each.peer(), each.bytesPerDecision()));
        if (!garbage.isEmpty()) {
            final String title = Numbers.format("Garbage per decision, 3 replicas, %,d chunks, none full", timed);
            ChartStyle.write(BarChart.of(title, "heap bytes", "%,.0f", garbage), directory, "placement-garbage.svg");
        }

        final int filled = fillings.stream().mapToInt(Filling::chunks).max().orElse(0);
        final Map<String, Double> excess = new LinkedHashMap<>();
        fillings.stream()
                .filter(each -> each.chunks() == filled)
                .forEach(each -> excess.merge(each.peer(), (each.maxOverMean() - 1) * 100, Math::min));
        if (!excess.isEmpty()) {
            final String title = Numbers.format("Utilisation of the fullest of %,d chunks, filled to 80 %%", filled);
            ChartStyle.write(
                    BarChart.of(title, "% above the mean", "%.2f", excess), directory, "placement-evenness.svg");
        }
    }
}
