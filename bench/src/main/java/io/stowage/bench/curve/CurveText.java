package io.stowage.bench.curve;

import io.stowage.bench.output.Numbers;
import io.stowage.bench.output.ReportText;
import io.stowage.bench.output.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The latency curve's part of a text report. */
public final class CurveText {
    private CurveText() {}

    /** Adds the tables, targets and notes, or nothing if there are no points. */
    public static void describe(final List<CurvePoint> points, final ReportText out) {
        if (points.isEmpty()) {
            return;
        }
        final List<CurvePoint> rows = points.stream()
                .sorted(Comparator.comparingInt(CurvePoint::rate))
                .toList();
        final Table<CurvePoint> latencies = out.table(rows)
                .column("latency, ms", CurvePoint::system)
                .column("rate", "%,d", CurvePoint::rate)
                .column("samples", "%,d", CurvePoint::samples);
        for (final Percentile percentile : Percentile.values()) {
            latencies.column(percentile.title(), "%,.3f", row -> row.latencyMs().get(percentile));
        }
        latencies.column(
                "", row -> row.saturated() ? Numbers.format("saturated at %,.0f/s", row.repliesPerSecond()) : null);
        out.table(rows)
                .column("for each request", CurvePoint::system)
                .column("rate", "%,d", CurvePoint::rate)
                .column("members' CPU, us", "%,.0f", row -> row.cost().membersCpuUs())
                .column("leader's garbage, B", "%,.0f", row -> row.cost().leaderGarbageBytes())
                .column("follower's, B", "%,.0f", row -> row.cost().followerGarbageBytes())
                .column("clients' CPU, us", "%,.0f", row -> row.cost().clientCpuUs())
                .column("clients' GC in all, ms", "%,d", row -> row.cost().clientGcMs());
        stalls(rows, out);
        target(points, out, 100, Percentile.P50, 0.5);
        target(points, out, 100, Percentile.P99, 0.7);
        target(points, out, 1_000, Percentile.P50, 0.2);
        target(points, out, 1_000, Percentile.P99, 0.25);
        target(points, out, 1_000, Percentile.P99_9, 0.25);
        out.note("Latency counts from when a request was due. A percentile needs " + Percentile.MIN_SAMPLES_ABOVE
                + " samples above it.");
        if (rows.stream().anyMatch(row -> row.system().equals(CurvePoint.ECHO))) {
            out.note("The echo has no TLS, no encryption and no wake-ups: its threads poll.");
        }
        for (final CurvePoint row : rows) {
            if (row.system().equals(CurvePoint.STOWAGE) && row.cost().leaderGarbageBytes() == null) {
                out.note("Stowage's leader changed at " + row.rate() + " a second, so its garbage is left out.");
            }
        }
    }

    /** Lists Stowage's stalls. The JSON has those of every system. */
    private static void stalls(final List<CurvePoint> points, final ReportText out) {
        out.table(points.stream()
                        .filter(point -> point.system().equals(CurvePoint.STOWAGE))
                        .flatMap(point -> point.stalls().stream().map(stall -> Map.entry(point.rate(), stall)))
                        .toList())
                .column("longest stalls of stowage", "%,d a second", Map.Entry::getKey)
                .column("due in second", "%.3f", row -> row.getValue().second())
                .column("ms", "%,.1f", row -> row.getValue().latencyMs())
                .column("sent late by, ms", "%,.1f", row -> row.getValue().sentLateMs())
                .column("due at", row -> row.getValue().time());
    }

    private static void target(
            final List<CurvePoint> points,
            final ReportText out,
            final int rate,
            final Percentile percentile,
            final double limit) {
        final String name = Numbers.format("%,d a second: ", rate) + percentile.title() + " / etcd";
        latencyMs(points, CurvePoint.STOWAGE, rate, percentile)
                .flatMap(ours ->
                        latencyMs(points, CurvePoint.ETCD, rate, percentile).map(etcd -> ours / etcd))
                .ifPresent(ratio -> out.atMost(name, limit, ratio, ""));
    }

    private static Optional<Double> latencyMs(
            final List<CurvePoint> points, final String system, final int rate, final Percentile percentile) {
        return points.stream()
                .filter(point -> point.system().equals(system) && point.rate() == rate)
                .findFirst()
                .map(point -> point.latencyMs().get(percentile));
    }
}
