package io.stowage.server.admin;

import java.util.ArrayList;
import java.util.List;

/**
 * Defines all metrics except the server's counters and the chunk metrics, in the order in which the manual lists them.
 */
public final class Metrics {
    private static final List<Metric> HOST = new ArrayList<>();
    private static final List<Metric> CLUSTER = new ArrayList<>();

    static final Metric INFO = host(
            Metric.Type.GAUGE,
            "stowage_build",
            "always 1; labels give the version and the cluster",
            "version",
            "cluster");
    static final Metric READY = host(
            Metric.Type.GAUGE, "stowage_ready", "1 while the server is ready, otherwise 0; /readyz gives the reason");
    static final Metric LEADS =
            host(Metric.Type.GAUGE, "stowage_leader", "1 on a leader or a standalone server, otherwise 0");
    static final Metric MEMBER_STATE = host(
            Metric.Type.GAUGE,
            "stowage_member_state",
            "1 for the member's present state, such as waiting, following or leading; standalone on a standalone server",
            "state");
    static final Metric RECENT_ELECTIONS = host(
            Metric.Type.GAUGE,
            "stowage_recent_elections",
            "elections that this member has seen in the last ten minutes");

    static final Metric OVERFLOWS = host(
            Metric.Type.COUNTER,
            "stowage_datagrams_overflowed",
            "datagrams of chunks that Linux dropped because the socket's buffer was full: raise `net.core.rmem_max`");

    static final Metric TLS_CONNECTIONS = host(
            Metric.Type.GAUGE,
            "stowage_tls_connections",
            "open [TLS](../operating/security.md#enable-tls) connections; 0 without a TLS listener");

    static final Metric LOG_DROPPED =
            host(Metric.Type.COUNTER, "stowage_log_lines_dropped", "log lines dropped because the output was blocked");
    static final Metric TLS_REFUSED = host(
            Metric.Type.COUNTER,
            "stowage_tls_refused",
            "connections refused at the connection limit or after a failed TLS handshake: the log has the reason");

    static final Metric PEER_ENCRYPTED = host(
            Metric.Type.GAUGE,
            "stowage_peer_encryption_required",
            "1 if this member exchanges only encrypted datagrams with the other members");
    static final Metric INVALID_FRAMES =
            host(Metric.Type.COUNTER, "stowage_invalid_frames", "datagrams dropped for a malformed Aeron frame");
    static final Metric PEER_HANDSHAKES =
            host(Metric.Type.COUNTER, "stowage_peer_handshakes", "key exchanges with members and backups");
    static final Metric PEER_REJECTED = host(
            Metric.Type.COUNTER,
            "stowage_peer_rejected",
            "datagrams dropped by encryption between members: plaintext, authentication, replay, forbidden, or unknown_session, which is normal after a restart or election",
            "reason");
    static final Metric TLS_EXPIRY = host(
            Metric.Type.GAUGE,
            "stowage_tls_certificate_expiry_timestamp_seconds",
            "expiry of this server's certificate, in seconds since 1970; 0 without a TLS listener");

    static final Metric TLS_CA_EXPIRY = host(
            Metric.Type.GAUGE,
            "stowage_tls_ca_expiry_timestamp_seconds",
            "earliest expiry of the CAs in `tls.client-ca` and of this server's own CA in `ca.crt`, in seconds since 1970; 0 without any");

    static final Metric STORAGE_DAMAGED =
            host(Metric.Type.GAUGE, "stowage_storage_damaged", "1 while a member has damaged stored data; otherwise 0");
    static final Metric LAST_BACKUP = host(
            Metric.Type.GAUGE, "stowage_last_backup_timestamp_seconds", "When a backup was last verified; 0: never");
    static final Metric RELOAD_FAILED = host(
            Metric.Type.GAUGE,
            "stowage_reload_failed",
            "1 while changed TLS files or secrets cannot be loaded, so that the previous ones are in use; otherwise 0");

    public static final Metric BATCH_TIME = host(
            Metric.Type.HISTOGRAM,
            "stowage_batch_seconds",
            "how long batches took to be journaled, applied and answered; in a cluster each command is one");

    static final Metric FINDING =
            cluster("stowage_finding", "1 while `stowage health` reports this finding, otherwise 0", "code", "level");
    static final Metric NODES = cluster("stowage_nodes", "nodes that are known");
    static final Metric DEGRADED_NODES =
            cluster("stowage_nodes_poor", "nodes with a degraded network, when there are too many to isolate");
    static final Metric CUT_OFF_NODES =
            cluster("stowage_nodes_behind_uplinks", "nodes in racks with a degraded uplink");
    static final Metric ELIGIBLE = cluster("stowage_chunks_eligible", "chunks that are ready for new segments");
    static final Metric LEVEL = cluster("stowage_rules_level", "active feature level");
    static final Metric REPORTS_OWED =
            cluster("stowage_reports_owed", "extent managers that must report before anything is placed again");
    static final Metric POOL_NEW =
            cluster("stowage_pool_new_bytes", "raw free space available to new data", "pool", "tier");
    static final Metric POOL_KEPT =
            cluster("stowage_pool_kept_bytes", "free space reserved as rebuild headroom", "pool", "tier");
    static final Metric POOL_STRANDED = cluster(
            "stowage_pool_stranded_bytes",
            "free space that is unusable because other nodes or failure domains lack matching space",
            "pool",
            "tier");
    static final Metric POOL_LOSABLE = cluster(
            "stowage_pool_losable",
            "domains that the free space could rebuild one after the other, whichever they are; not what the data survives",
            "pool",
            "tier",
            "domain");
    static final Metric POOL_SURVIVES = cluster(
            "stowage_pool_survives",
            "domains that may fail at once while all data stays readable; 3 means 3 or more. Absent where that is not known, or the pool has no extents",
            "pool",
            "tier",
            "domain");
    static final Metric POOL_SURVIVAL_KNOWN = cluster(
            "stowage_pool_survival_known",
            "1 while every extent manager with data there has a current spread report. At 0 the counts of extents are lower bounds",
            "pool",
            "tier");
    static final Metric POOL_DEPENDENT = cluster(
            "stowage_pool_dependent_extents",
            "readable extents that the failure of one domain would make unreadable",
            "pool",
            "tier",
            "domain");
    static final Metric POOL_UNREADABLE = cluster(
            "stowage_pool_unreadable_extents",
            "extents with too few current, reachable segments to be read",
            "pool",
            "tier");
    static final Metric POOL_DEGRADED =
            cluster("stowage_pool_degraded_extents", "extents with a stale or unreachable segment", "pool", "tier");
    static final Metric POOL_RULE_UNMET = cluster(
            "stowage_pool_survival_rule_unmet_extents",
            "extents that are known not to meet the pool's survival rule; 0 without a rule",
            "pool",
            "tier");
    static final Metric POOL_POORLY_SPREAD = cluster(
            "stowage_pool_poorly_spread_extents",
            "extents that a move would spread better, by whether that move is waiting or was refused",
            "pool",
            "tier",
            "move");
    static final Metric POOL_FILL = cluster(
            "stowage_pool_allocated_ratio",
            "allocated share of the raw size, without lost and leaving chunks",
            "pool",
            "tier");
    static final Metric POOL_USABLE_FILL = cluster(
            "stowage_pool_usable_allocated_ratio",
            "allocated share of the space that extents can use; the modes follow it",
            "pool",
            "tier");
    static final Metric POOL_PINNED =
            cluster("stowage_pool_pinned_bytes", "PRIORITIZED data in the PERFORMANCE tier", "pool");
    static final Metric POOL_MOVE_MODE = cluster(
            "stowage_pool_move_mode",
            "mode of the CAPACITY tier: 1 LOW, 2 MEDIUM, 3 HIGH, 4 VERY_HIGH; 0: none yet",
            "pool");
    static final Metric POOL_SINK_MODE =
            cluster("stowage_pool_sink_mode", "mode of the PERFORMANCE tier: 0 OFF, 1 SLOW, 2 NORMAL, 3 FAST", "pool");
    static final Metric POOL_ELEVATES =
            cluster("stowage_pool_elevation_allowed", "1 while extents may be elevated", "pool");
    static final Metric POOL_SINK_WAITING = cluster(
            "stowage_pool_sink_waiting_bytes",
            "nominal bytes that are due to sink; absent while a report is missing",
            "pool");
    static final Metric POOL_CONVERSIONS_REFUSED = cluster(
            "stowage_pool_refused_conversion_extents",
            "extents whose sink or pin was refused, by the current reports",
            "pool",
            "conversion");
    static final Metric POOL_ATTACHED = cluster(
            "stowage_pool_attached_extents",
            "replicated extents of attached volumes, by whether a replica is local; absent while a report is missing",
            "pool",
            "tier",
            "replica");
    static final Metric POOL_LOCALITY_MOVES = cluster(
            "stowage_pool_locality_move_extents",
            "extents without a local replica, by whether their move is waiting or was refused, by the current reports",
            "pool",
            "tier",
            "move");
    static final Metric LICENCE_LEFT = cluster(
            "stowage_licence_remaining_seconds",
            "time until the licence expires: negative afterwards, and +Inf if it never does");
    static final Metric LICENCE_USED = cluster(
            "stowage_licence_used_ratio",
            "share in use of the licensed `nodes`, `chunks` and raw `capacity`; 0 without a limit",
            "resource");
    static final Metric STOP_LOCK_LEFT =
            cluster("stowage_stop_lock_remaining_seconds", "time until the stop lock expires; 0 while it is free");
    static final Metric STOP_LOCK_NODES =
            cluster("stowage_stop_lock_nodes", "nodes that the stop lock keeps in maintenance");
    static final Metric BALANCE_STATE = cluster(
            "stowage_balance_state",
            "1 for the state that `stowage rebalance status` shows, else 0",
            "pool",
            "tier",
            "state");
    static final Metric BALANCE_TO_MOVE = cluster(
            "stowage_balance_to_move_bytes", "what balance has yet to move; 0 where the pool is even", "pool", "tier");
    static final Metric BALANCE_MOVED =
            cluster("stowage_balance_moved_bytes", "what balance has moved since it last started", "pool", "tier");
    static final Metric DRAIN_LEFT = cluster(
            "stowage_drain_left_bytes", "full size of the segments on chunks that are being removed", "pool", "tier");
    static final Metric EM_SILENCE = cluster("stowage_em_silence_seconds", "time since its last command", "em");
    static final Metric EM_REPORTED = cluster("stowage_em_reported_bytes", "full size of what it reported last", "em");
    static final Metric EM_RESERVED = cluster("stowage_em_reserved_bytes", "reserved, and not yet reported", "em");
    static final Metric EM_PREFETCHED =
            cluster("stowage_em_prefetched_bytes", "held in stock for future extents; absent if none", "em");
    static final Metric EM_RESERVATIONS =
            cluster("stowage_em_reservations", "space versions with open reservations", "em");
    static final Metric EM_OLDEST =
            cluster("stowage_em_oldest_reservation_seconds", "age of its oldest open reservation", "em");
    static final Metric EM_MISSING = cluster(
            "stowage_em_missing_segments",
            "segments to be rebuilt, by the further losses that their extents survive: none, one, more; unknown for segments on LOST chunks that the extent manager has not reported missing",
            "em",
            "may_lose");
    static final Metric EM_WAITING = cluster(
            "stowage_em_waiting_segments", "missing segments that are waiting for a slot or for space", "em", "for");
    static final Metric EM_REPOSITIONS = cluster("stowage_em_repositions", "its repositions that hold slots", "em");

    static final Metric MEMBER_LAG = cluster(
            "stowage_member_lag_bytes",
            "replicated log that a member has yet to apply; a member without a recent report has no `stowage_member_` series",
            "member");
    static final Metric MEMBER_FREE =
            cluster("stowage_member_disk_free_bytes", "free space on the disk of its data directory", "member");
    static final Metric MEMBER_FLUSH = cluster(
            "stowage_member_flush_seconds", "duration of its last test flush, or of one that still hangs", "member");

    private Metrics() {}

    /** Returns the metrics that every host exports about itself. */
    public static List<Metric> ofHost() {
        return List.copyOf(HOST);
    }

    /**
     * Returns the metrics of the cluster, its pools and its extent managers, which only a leader or standalone server
     * exports.
     */
    public static List<Metric> ofCluster() {
        return List.copyOf(CLUSTER);
    }

    private static Metric host(
            final Metric.Type type, final String name, final String description, final String... labels) {
        HOST.add(new Metric(type, name, description, List.of(labels)));
        return HOST.getLast();
    }

    private static Metric cluster(final String name, final String description, final String... labels) {
        CLUSTER.add(new Metric(Metric.Type.GAUGE, name, description, List.of(labels)));
        return CLUSTER.getLast();
    }
}
