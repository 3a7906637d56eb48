package io.stowage.server.admin;

import java.util.List;

/**
 * A figure that the admin port tells, as the manual lists it.
 *
 * @param metricName with the unit at the end, as in {@code stowage_journal_seconds}; Prometheus adds {@code _total} to counters.
 * @param labels     that tell its values apart; none: there is one value.
 */
public record Metric(Type type, String metricName, String description, List<String> labels) {
    /** How its value behaves. */
    public enum Type {
        /** Only grows, from 0 at the start. */
        COUNTER,
        /** Goes up and down. */
        GAUGE,
        /** Counts by size. */
        HISTOGRAM
    }
}
