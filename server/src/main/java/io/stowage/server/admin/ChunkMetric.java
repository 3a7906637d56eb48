package io.stowage.server.admin;

import java.util.ArrayList;
import java.util.List;

/** What is told of chunks: summed by pool and rack on one page, for each of them on another one. */
public enum ChunkMetric {
    /** Capacity. */
    CAPACITY("capacity_bytes", "valid capacity", "tier"),
    /** Failed capacity. */
    FAILED("failed_bytes", "failed capacity, not included in the valid capacity", "tier"),
    /** Allocated space. */
    ALLOCATED("allocated_bytes", "allocated capacity, by the terms in docs/concepts/space.md", "tier", "term"),
    /** Nominal size of thin data. */
    THIN_NOMINAL("thin_nominal_bytes", "full size of all thin segments", "tier"),
    /** Segments. */
    SEGMENTS("segments", "segments that extent managers have reported", "tier"),
    /** Commands. */
    RUNNING("running_commands", "recovers, migrates, sinks and elevates under way"),
    /** Slots. */
    SLOTS("slots_taken", "slots that repositions hold"),
    /** Reads. */
    READS("reads_per_second", "reads by chunks whose load is known; absent if there is none"),
    /** Writes. */
    WRITES("writes_per_second", "writes by chunks whose load is known; absent if there is none"),
    /** Bytes read. */
    READ_BYTES("read_bytes_per_second", "bytes read by chunks whose load is known; absent if there is none"),
    /** Bytes written. */
    WRITTEN_BYTES("written_bytes_per_second", "bytes written by chunks whose load is known; absent if there is none"),
    /** Unknown load. */
    LOAD_UNKNOWN("load_unknown", "chunks whose IOPS and bandwidth are not known: unresponsive, or not measuring them"),

    /** Health. */
    HEALTH("health", "chunks in each state of health", "health"),
    /** Isolation. */
    ISOLATED("isolated", "chunks excluded from placement by maintenance or a degraded network"),
    /** Poor disks and links. */
    AILING("ailing", "chunks with a degraded disk or link"),
    /** Health scores. */
    SCORE_LOST("health_score_lost", "100 minus the health score: 0 is healthy, and at 100 a chunk is emptied"),
    /** Removal. */
    REMOVING("removing", "chunks that are being emptied");

    /** Whose figures a page tells. */
    public enum Scope {
        /** All chunks of a rack that are in a pool. */
        RACK("stowage_rack_", "zone", "rack", "pool"),
        /** Each chunk. */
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

    /** The figure as one page tells it. */
    public Metric of(final Scope scope) {
        final List<String> labels = new ArrayList<>(scope.labels());
        labels.addAll(ownLabels());
        return new Metric(Metric.Type.GAUGE, scope.prefix + suffix, description, List.copyOf(labels));
    }

    /** Enums keep labels as one text, for a list may change. */
    private static List<String> split(final String labels) {
        return labels.isEmpty() ? List.of() : List.of(labels.split(" "));
    }
}
