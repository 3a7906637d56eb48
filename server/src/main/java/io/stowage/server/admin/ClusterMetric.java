package io.stowage.server.admin;

import java.util.List;

/** What the host that leads tells of the cluster, its pools and its extent managers. */
public enum ClusterMetric implements Metric {
    /** Findings. */
    FINDING("stowage_finding", "1 while `stowage health` finds this, else 0", "code", "level"),
    /** Nodes. */
    NODES("stowage_nodes", "nodes that are known"),
    /** Nodes with a poor network. */
    POOR_NODES("stowage_nodes_poor", "nodes with a poor network that are too many to be isolated"),
    /** Nodes behind a broken uplink. */
    CUT_OFF_NODES("stowage_nodes_behind_uplinks", "nodes of racks that are hardly reached from outside"),
    /** Chunks that take segments. */
    ELIGIBLE("stowage_chunks_eligible", "chunks that are ready for new segments"),
    /** Rules in force. */
    LEVEL("stowage_rules_level", "level of the rules in force"),
    /** Extent managers that have not reported. */
    REPORTS_OWED("stowage_reports_owed", "extent managers that must report before anything is placed again"),
    /** Room of a pool. */
    POOL_NEW("stowage_pool_new_bytes", "what new data may still take of a pool", "pool", "tier"),
    /** Headroom of a pool. */
    POOL_KEPT("stowage_pool_kept_bytes", "room that is kept for a rebuild", "pool", "tier"),
    /** Room that is of no use. */
    POOL_STRANDED(
            "stowage_pool_stranded_bytes", "free room that extents over several nodes cannot use", "pool", "tier"),
    /** What a pool may lose. */
    POOL_LOSABLE(
            "stowage_pool_losable",
            "largest domains that may be lost one after the other, so that everything can still be rebuilt",
            "pool",
            "tier",
            "domain"),
    /** Silence of an extent manager. */
    EM_SILENCE("stowage_em_silence_seconds", "time since its last command", "em"),
    /** Held extents. */
    EM_REPORTED("stowage_em_reported_bytes", "full size of what it reported last", "em"),
    /** Open reservations. */
    EM_RESERVED("stowage_em_reserved_bytes", "reserved, and not yet reported", "em"),
    /** Versions with open reservations. */
    EM_RESERVATIONS("stowage_em_reservations", "space versions with open reservations", "em"),
    /** Age of reservations. */
    EM_OLDEST("stowage_em_oldest_reservation_seconds", "age of its oldest open reservation", "em"),
    /** Missing segments. */
    EM_MISSING(
            "stowage_em_missing_segments",
            "segments to be rebuilt, by what their extents may still lose: none, one, more",
            "em",
            "may_lose"),
    /** Missing segments that wait. */
    EM_WAITING("stowage_em_waiting_segments", "of these waiting for a slot, or for space", "em", "for"),
    /** Repositions. */
    EM_REPOSITIONS("stowage_em_repositions", "its repositions that hold slots", "em");

    private final String metricName;
    private final String description;
    /** With blanks between them. */
    private final String labels;

    ClusterMetric(final String metricName, final String description, final String... labels) {
        this.metricName = metricName;
        this.description = description;
        this.labels = String.join(" ", labels);
    }

    @Override
    public Type type() {
        return Type.GAUGE;
    }

    @Override
    public String metricName() {
        return metricName;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public List<String> labels() {
        return Metric.split(labels);
    }
}
