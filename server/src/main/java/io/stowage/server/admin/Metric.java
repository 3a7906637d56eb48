package io.stowage.server.admin;

import java.util.List;

/**
 * The definition of a Prometheus metric, used by the admin listener and the manual.
 *
 * @param metricName the name, ending in the unit, such as {@code stowage_journal_seconds}; Prometheus adds
 *     {@code _total} to counters.
 * @param labels the label names; empty if the metric has a single value.
 */
public record Metric(Type type, String metricName, String description, List<String> labels) {
    /** The Prometheus metric type. */
    public enum Type {
        /** Only grows, from 0 at the start. */
        COUNTER,
        /** Goes up and down. */
        GAUGE,
        /** Counts observations in buckets. */
        HISTOGRAM
    }
}
