package io.stowage.server.admin;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the metric samples of one scrape, in any order. Not thread-safe. */
final class MetricPage {
    /** One sample of a metric. */
    private record Value(double value, Labels labels) {}

    private final Map<Metric, List<Value>> values = new LinkedHashMap<>();

    void add(final Metric metric, final double value, final Labels labels) {
        values.computeIfAbsent(metric, first -> new ArrayList<>()).add(new Value(value, labels));
    }

    /** Adds a sample. The label values must be in the order of the metric's label names. */
    void add(final Metric metric, final double value, final String... labelValues) {
        add(metric, value, labels(metric.labels(), labelValues));
    }

    void add(final Metric metric, final long value, final String... labelValues) {
        add(metric, (double) value, labelValues);
    }

    void addAll(final MetricPage other) {
        values.putAll(other.values);
    }

    private static Labels labels(final List<String> names, final String... labelValues) {
        return Labels.of(names, List.of(labelValues));
    }

    List<MetricSnapshot> snapshots() {
        final List<MetricSnapshot> snapshots = new ArrayList<>();
        values.forEach((metric, all) -> snapshots.add(snapshot(metric, all)));
        return snapshots;
    }

    private static MetricSnapshot snapshot(final Metric metric, final List<Value> all) {
        final MetricMetadata metadata = new MetricMetadata(metric.metricName(), metric.description());
        return metric.type() == Metric.Type.COUNTER
                ? new CounterSnapshot(
                        metadata,
                        all.stream()
                                .map(each -> new CounterDataPointSnapshot(each.value, each.labels, null, 0))
                                .toList())
                : new GaugeSnapshot(
                        metadata,
                        all.stream()
                                .map(each -> new GaugeDataPointSnapshot(each.value, each.labels, null))
                                .toList());
    }
}
