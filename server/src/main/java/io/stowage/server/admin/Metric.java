package io.stowage.server.admin;

import java.util.List;

/** A figure that the admin port tells, as the manual lists it. */
public interface Metric {
    /** How its value behaves. */
    enum Type {
        /** Only grows, from 0 at the start. */
        COUNTER,
        /** Goes up and down. */
        GAUGE,
        /** Counts by size. */
        HISTOGRAM
    }

    /** How its value behaves. */
    Type type();

    /**
     * Its name, with the unit at the end; Prometheus adds {@code _total} to counters.
     *
     * @return as in {@code stowage_sessions}.
     */
    String metricName();

    /** What it counts. */
    String description();

    /** What tells its values apart: names of labels; none: there is one value. */
    List<String> labels();

    /** Labels as enums keep them, for a list may change. */
    static List<String> split(final String labels) {
        return labels.isEmpty() ? List.of() : List.of(labels.split(" "));
    }
}
