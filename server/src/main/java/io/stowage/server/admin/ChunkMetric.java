package io.stowage.server.admin;

import java.util.ArrayList;
import java.util.List;

/** The metrics of chunks. One page exports them summed by pool and rack, and another for each chunk. */
public enum ChunkMetric {
    CAPACITY("capacity_bytes", "valid capacity", "tier"),
    FAILED("failed_bytes", "failed capacity, not included in the valid capacity", "tier"),
    ALLOCATED("allocated_bytes", "allocated capacity, by the terms in docs/concepts/space.md", "tier", "term"),
    THIN_NOMINAL("thin_nominal_bytes", "full size of all thin segments", "tier"),
    SEGMENTS("segments", "segments that extent managers have reported", "tier"),
    RUNNING("running_commands", "recovers, migrates, sinks and elevates under way"),
    SLOTS("slots_taken", "slots that repositions hold"),
    READS("reads_per_second", "reads by chunks whose load is known; absent if there is none"),
    WRITES("writes_per_second", "writes by chunks whose load is known; absent if there is none"),
    READ_BYTES("read_bytes_per_second", "bytes read by chunks whose load is known; absent if there is none"),
    WRITTEN_BYTES("written_bytes_per_second", "bytes written by chunks whose load is known; absent if there is none"),
    LOAD_UNKNOWN("load_unknown", "chunks whose IOPS and bandwidth are not known: unresponsive, or not measuring them"),

    HEALTH("health", "chunks in each state of health", "health"),
    ISOLATED("isolated", "chunks excluded from placement by maintenance or a degraded network"),
    DEGRADED("ailing", "chunks with a degraded disk or link"),
    SCORE_LOST("health_score_lost", "100 minus the health score: 0 is healthy, and at 100 a chunk is emptied"),
    REMOVING("removing", "chunks that are being emptied");

    /** The level at which a page aggregates chunk metrics. */
    public enum Scope {
        /** One sum for each rack and pool. */
        RACK("stowage_rack_", "zone", "rack", "pool"),
        /** One value for each chunk. */
        CHUNK("stowage_chunk_", "chunk", "node", "brick", "zone", "rack", "pool");

        private final String prefix;
        private final String labels;

        Scope(final String prefix, final String... labels) {
            this.prefix = prefix;
            this.labels = String.join(" ", labels);
        }

        List<String> labels() {
            return split(labels);
        }
    }

    private final String suffix;
    private final String description;
    private final String ownLabels;

    ChunkMetric(final String suffix, final String description, final String... ownLabels) {
        this.suffix = suffix;
        this.description = description;
        this.ownLabels = String.join(" ", ownLabels);
    }

    List<String> ownLabels() {
        return split(ownLabels);
    }

    /** Returns the metric's definition, with the name prefix and labels of the given scope. */
    public Metric of(final Scope scope) {
        final List<String> labels = new ArrayList<>(scope.labels());
        labels.addAll(ownLabels());
        return new Metric(Metric.Type.GAUGE, scope.prefix + suffix, description, List.copyOf(labels));
    }

    /** Splits a space-separated list of labels. They are stored as a string because enum fields must be immutable. */
    private static List<String> split(final String labels) {
        return labels.isEmpty() ? List.of() : List.of(labels.split(" "));
    }
}
