package io.stowage.server.admin;

import java.util.List;

/**
 * The server's own Aeron counters, shown by AeronStat and exported as metrics by the admin listener. Type IDs are never
 * reused; the first thousand belong to Aeron.
 */
public enum ServerCounter {
    /** Commands written into the log and applied. */
    COMMANDS(1001, "commands", Metric.Type.COUNTER, "stowage_commands", "commands written into the log and applied"),

    /** Queries answered from the state. */
    QUERIES(1002, "queries", Metric.Type.COUNTER, "stowage_queries", "queries answered from the state"),

    /** Replies and events handed to sessions. */
    REPLIES(1003, "replies", Metric.Type.COUNTER, "stowage_replies", "replies and events handed to sessions"),

    /** Requests refused before they reached the log: malformed, unauthorised, or the disk is full. */
    REFUSED(
            1004,
            "refused",
            Metric.Type.COUNTER,
            "stowage_requests_refused",
            "commands and queries refused before the log"),

    /** Frames dropped because no reply could be sent. */
    DROPPED(
            1005,
            "dropped",
            Metric.Type.COUNTER,
            "stowage_frames_dropped",
            "frames dropped because no reply could be sent"),

    /** Open sessions, including the datagram sessions of chunks. */
    SESSIONS_OPEN(
            1006,
            "sessions open",
            Metric.Type.GAUGE,
            "stowage_sessions",
            "open sessions, including the datagram sessions of chunks"),

    /** Handshakes that were refused. */
    SESSIONS_REFUSED(
            1007,
            "sessions refused",
            Metric.Type.COUNTER,
            "stowage_handshakes_refused",
            "refused handshakes, on all listeners"),

    /** Handshakes refused for a wrong or missing secret. */
    SECRETS_REFUSED(
            1024,
            "secrets refused",
            Metric.Type.COUNTER,
            "stowage_secrets_refused",
            "handshakes refused for a wrong or missing secret; `stowage health` lists the clients"),

    /** Sessions closed because the client read its replies too slowly. */
    SESSIONS_CLOSED_SLOW(
            1008,
            "sessions closed slow",
            Metric.Type.COUNTER,
            "stowage_slow_sessions_closed",
            "sessions closed because the client was too slow"),

    /** Frames that had to wait because a client's response channel was full. */
    BACK_PRESSURE(
            1009,
            "back pressure",
            Metric.Type.COUNTER,
            "stowage_replies_delayed",
            "replies and events that had to wait for a client"),

    /** Position of the log, bytes. */
    JOURNAL_POSITION(
            1010,
            "journal position",
            Metric.Type.GAUGE,
            "stowage_journal_position_bytes",
            "position of the log, bytes"),

    /** Batches written into the journal. */
    BATCHES(1011, "batches", Metric.Type.COUNTER, "stowage_batches", "batches written into the journal"),

    /**
     * 1 while the disk is nearly full, otherwise 0. A standalone server then refuses commands, and a member is about to
     * stop.
     */
    DISK_FULL(
            1012,
            "disk full",
            Metric.Type.GAUGE,
            "stowage_journal_disk_full",
            "1 while the disk is nearly full; a standalone server then refuses commands"),

    /** Errors that the error log counted. */
    ERRORS(1013, "errors", Metric.Type.COUNTER, "stowage_errors", "errors; see the error log for details"),

    /** The most requests handled in one duty cycle. */
    BATCH_LARGEST(
            1014,
            "batch largest",
            Metric.Type.GAUGE,
            "stowage_batch_largest_requests",
            "most requests handled in one duty cycle"),

    /** Duty cycles that reached their request limit, so that more requests were probably waiting. */
    TURNS_FULL(
            1015,
            "turns full",
            Metric.Type.COUNTER,
            "stowage_turns_full",
            "duty cycles that reached their work limit: more was probably waiting"),

    /** Time spent on writing batches, nanoseconds. */
    JOURNAL_TIME(
            1016,
            "journal time ns",
            Metric.Type.COUNTER,
            "stowage_journal_seconds",
            "time spent receiving batches and writing them to the journal"),

    /** Longest time that writing one batch took, nanoseconds. */
    JOURNAL_TIME_LONGEST(
            1017,
            "journal time longest ns",
            Metric.Type.GAUGE,
            "stowage_journal_longest_seconds",
            "longest time to receive and write one batch"),

    /** Time spent applying batches and sending their replies, in nanoseconds. */
    APPLY_TIME(
            1018,
            "apply time ns",
            Metric.Type.COUNTER,
            "stowage_apply_seconds",
            "time spent on applying batches and answering"),

    /** Longest time that applying one batch took, nanoseconds. */
    APPLY_TIME_LONGEST(
            1019,
            "apply time longest ns",
            Metric.Type.GAUGE,
            "stowage_apply_longest_seconds",
            "longest time to apply one batch"),

    /** Bytes of replies currently queued for slow clients. */
    REPLIES_WAITING(
            1020,
            "replies waiting",
            Metric.Type.GAUGE,
            "stowage_replies_waiting_bytes",
            "bytes of replies that wait for slow clients now"),

    /** Hashes of members' states that were compared with this member's. */
    STATE_HASH_VOTES(
            1021,
            "state hash votes",
            Metric.Type.COUNTER,
            "stowage_state_hashes_compared",
            "hashes of members' states that were compared with this member's"),

    /** Positions of the log at which a majority of the members had the same state as this one. */
    STATE_HASHES_AGREED(
            1022,
            "state hashes agreed",
            Metric.Type.COUNTER,
            "stowage_state_hashes_agreed",
            "positions at which a majority of the members had this member's state"),

    /** Datagrams from chunks that were malformed, late, unauthenticated or over the rate limit. */
    DATAGRAMS_DROPPED(
            1023,
            "datagrams dropped",
            Metric.Type.COUNTER,
            "stowage_datagrams_dropped",
            "datagrams that were malformed, late, unauthenticated or over the rate limit");

    private final int typeId;
    private final String label;
    private final Metric.Type type;
    private final String metricName;
    private final String description;

    ServerCounter(
            final int typeId,
            final String label,
            final Metric.Type type,
            final String metricName,
            final String description) {
        this.typeId = typeId;
        this.label = label;
        this.type = type;
        this.metricName = metricName;
        this.description = description;
    }

    /** Returns the Aeron counter type ID, which is at least 1000. */
    public int typeId() {
        return typeId;
    }

    /** Returns the label that AeronStat shows. */
    public String label() {
        return "stowage: " + label;
    }

    /** Returns the metric under which the admin listener exports this counter. */
    public Metric metric() {
        return new Metric(type, metricName, description, List.of());
    }
}
