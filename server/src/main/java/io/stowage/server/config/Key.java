package io.stowage.server.config;

import io.aeron.driver.ThreadingMode;
import io.stowage.codecs.wire.Protocol;
import io.stowage.engine.Limits;
import io.stowage.server.IdleStrategyKind;
import io.stowage.server.UpgradePolicy;
import io.stowage.server.journal.SyncLevel;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every setting of the configuration file: its path, its kind and default, its range where it has one, and what it means. {@code stowage.conf},
 * the environment variables and {@code stowage config describe} are made of this.
 *
 * <p>To add a setting, declare it in its section, and read it from {@link HostConfig} where it is used. What must hold between several
 * settings is checked by the {@code conclude()} of the context that uses them.
 */
@SuppressWarnings("ImmutableEnumChecker") // Defaults are numbers, texts and constants, and a range has no state.
public enum Key {
    SERVER_CLUSTER_ID(
            "server.cluster-id",
            text(""),
            "UUID of the cluster. A data directory of another cluster is refused. Empty: that of the directory; a new directory"
                    + " gets a new one."),
    SERVER_SECRETS_FILE(
            "server.secrets-file",
            text(""),
            "File with the secrets of the roles, readable by its owner only; relative to the data directory. Empty: 'secrets' there,"
                    + " if it exists. Without secrets only clients on this machine are accepted."),
    SERVER_ACCOUNTS_FILE(
            "server.accounts-file",
            text("/etc/passwd"),
            "List of this machine's accounts. Where a server has no secrets and several people can log in, 'stowage health' warns."
                    + " Empty: it does not."),
    SERVER_ENDPOINT(
            "server.endpoint",
            text("localhost:" + Protocol.DEFAULT_PORT),
            "Where the server listens for UDP, beside shared memory. Empty: shared memory only. Port 0: any that is free."),
    SERVER_DATAGRAM_PORT(
            "server.datagram-port",
            text("next"),
            "Port on which chunks speak in datagrams, on the host of endpoint: 'next' is the one after the endpoint's, 'none' leaves them their streams."
                    + " Members of a cluster take them on the port behind their five, or not at all."),
    SERVER_IDLE(
            "server.idle",
            oneOf(IdleStrategyKind.BACKOFF),
            "What the server's threads do when there is nothing to do: " + names(IdleStrategyKind.values()) + "."),
    SERVER_CPUS(
            "server.cpus",
            text(""),
            "CPUs that the loop's thread may run on, as \"3\" or \"2-3,6\"; best one of its own (isolcpus). Empty: any."),
    SERVER_LOCK_MEMORY(
            "server.lock-memory",
            truth(false),
            "Whether the engine's tables are kept from being swapped out. Needs a memlock limit that allows it."),
    SERVER_TICK_INTERVAL(
            "server.tick-interval",
            millis(1_000),
            Range.positive("tickIntervalMs").inMillis(),
            "Time between the entries by which the log keeps time."),
    SERVER_MAX_BATCH_COMMANDS(
            "server.max-batch-commands",
            count(1_024),
            Range.positive("maxBatchCommands"),
            "Commands and queries that one turn of the loop takes at most."),
    SERVER_MAX_COMMAND_BYTES(
            "server.max-command-bytes", smallSize(512 << 10), "Longest command; a longer one is refused as malformed."),

    UPGRADE_LEVEL(
            "upgrade.level",
            oneOf(UpgradePolicy.AUTO),
            "What becomes of the level of the rules where an older version wrote the data: 'auto' raises it, 'hold' leaves it, so that the older"
                    + " program can be started again. In a cluster it rises once no member holds it."),

    ADMIN_ENDPOINT(
            "admin.endpoint",
            text("localhost"),
            "Where the console, metrics and readiness are served over HTTP: HOST or HOST:PORT. Without a port it is the number of the server's own, which TCP has"
                    + " free. 'none': nowhere."),
    ADMIN_HOST_NAMES(
            "admin.host-names",
            text(""),
            "Names by which browsers may ask for the console, such as a proxy's, with commas between. Addresses, localhost and the endpoint's host always may."),

    TLS_ENDPOINT(
            "tls.endpoint",
            text(""),
            "Where clients are served over TLS, in frames and in JSON: HOST or HOST:PORT (TCP; default "
                    + Protocol.DEFAULT_TLS_PORT + "). 0.0.0.0: on all addresses. Empty: nowhere."),
    TLS_CERTIFICATE(
            "tls.certificate",
            text("tls.crt"),
            "PEM file with this server's certificate, and those up to its authority; relative to the data directory. Like the next two"
                    + " it is read again when it changes."),
    TLS_KEY("tls.key", text("tls.key"), "PEM file with the private key of that certificate, without a passphrase."),
    TLS_CLIENT_CA(
            "tls.client-ca",
            text(""),
            "PEM file with the authorities whose certificates let clients in, in the role that their OU names. Empty: only secrets do."),
    TLS_MAX_CONNECTIONS(
            "tls.max-connections",
            count(16_384),
            Range.positive("tls.max-connections"),
            "Connections over TLS that may be open."),

    SESSION_TIMEOUT(
            "session.timeout",
            millis(10_000),
            Range.positive("sessionTimeoutNs"),
            "Silence after which a session is closed."),
    SESSION_HANDSHAKE_TIMEOUT(
            "session.handshake-timeout",
            millis(5_000),
            Range.positive("handshakeTimeoutNs"),
            "Time that a client has to connect its response channel and to answer the challenge."),
    SESSION_MAX_SESSIONS(
            "session.max-sessions", count(4_096), Range.positive("maxSessions"), "Sessions that may be open."),
    SESSION_REPLY_QUEUE_BYTES(
            "session.reply-queue-bytes",
            smallSize(1 << 20),
            Range.of(bytes -> bytes > 0 && bytes % 8 == 0, "replyQueueBytes must be a positive multiple of 8"),
            "What may wait for a slow client before its session is closed."),
    SESSION_RESPONSE_TERM_BYTES(
            "session.response-term-bytes",
            smallSize(4 << 20),
            Range.termLength("responseTermBufferLength"),
            "Term length of response channels, a power of two; the longest reply is an eighth of it."),
    SESSION_CHUNK_RESPONSE_TERM_BYTES(
            "session.chunk-response-term-bytes",
            smallSize(64 << 10),
            Range.termLength("chunkResponseTermBufferLength"),
            "The same for the channels of chunks, which are many and get short replies."),
    SESSION_OPERATOR_MAY_ACT_FOR_OTHERS(
            "session.operator-may-act-for-others",
            truth(true),
            "Whether an operator may send what extent managers and chunks send; 'stowage alloc' and 'scenario --connect' need it."),

    MEDIA_AERON_DIRECTORY(
            "media.aeron-directory",
            text(""),
            "Directory of the media driver, best on a memory file system. Empty: one derived from the data directory."),
    MEDIA_EMBEDDED_DRIVER(
            "media.embedded-driver",
            truth(true),
            "Whether the server brings its own media driver, or uses one that runs in aeron-directory."),
    MEDIA_THREADING(
            "media.threading",
            oneOf(ThreadingMode.SHARED),
            "Threads of the embedded driver: " + names(ThreadingMode.values()) + "."),
    MEDIA_TERM_BYTES(
            "media.term-bytes",
            smallSize(4 << 20),
            "Term length of clients' publications at the embedded driver, a power of two; the longest command is an eighth of it."),
    MEDIA_LIVENESS_TIMEOUT(
            "media.liveness-timeout",
            millis(10_000),
            Range.of(ns -> ns >= TimeUnit.SECONDS.toNanos(1), "livenessTimeoutNs must be at least a second"),
            "Silence after which the driver and its clients take each other for dead."),

    JOURNAL_SYNC(
            "journal.sync",
            oneOf(SyncLevel.PROCESS),
            "What an acknowledged command survives: 'process' the death of the process, 'batch' a power loss too."),
    JOURNAL_CYCLE_BYTES(
            "journal.cycle-bytes", size(256L << 20), "Bytes of log after which another journal file begins."),
    JOURNAL_BLOCK_BYTES(
            "journal.block-bytes", size(64L << 20), "How much of a journal file is mapped at a time, a power of two."),
    JOURNAL_MAX_BATCH_BYTES("journal.max-batch-bytes", smallSize(1 << 20), "Longest batch that is written at once."),
    JOURNAL_RESERVE_BYTES(
            "journal.reserve-bytes",
            size(64L << 20),
            "How far ahead of the writer disk space is taken and brought into memory."),
    JOURNAL_MIN_FREE_BYTES(
            "journal.min-free-bytes",
            size(256L << 20),
            "Free space below which commands are refused with BUSY, before the disk is full."),

    SNAPSHOT_INTERVAL_BYTES(
            "snapshot.interval-bytes",
            size(1L << 30),
            "Bytes of log from one snapshot to the next; one more at each stop. 0: the server makes none, and starts from the"
                    + " journal alone or from what 'stowage snapshot' made."),
    SNAPSHOT_KEEP("snapshot.keep", count(3), "Newest snapshots that stay."),
    SNAPSHOT_JOURNAL_KEEP_BYTES(
            "snapshot.journal-keep-bytes",
            size(16L << 30),
            "Bytes of log that stay although every snapshot that is kept covers them; the rest is removed, file by file."
                    + " 'dump' reaches back as far as that, 'explain' and 'replay' as far as the oldest snapshot that is kept, or to the"
                    + " beginning while it is there."),
    SNAPSHOT_JOURNAL_KEEP_TIME(
            "snapshot.journal-keep-time",
            millis(0),
            "How far the log stays to reach back from its newest entry, as in 7d, also where journal-keep-bytes alone would let it go."
                    + " 0s: its size alone decides."),

    LIMIT_NODES("limits.nodes", count(Limits.defaults().nodes()), "Nodes." + Limit.NOTE),
    LIMIT_DOMAINS(
            "limits.domains", count(Limits.defaults().domains()), "Zones, racks and bricks together." + Limit.NOTE),
    LIMIT_POOLS("limits.pools", count(Limits.defaults().pools()), "Storage pools." + Limit.NOTE),
    LIMIT_CHUNKS("limits.chunks", count(Limits.defaults().chunks()), "Chunks." + Limit.NOTE),
    LIMIT_EXTENT_MANAGERS(
            "limits.extent-managers",
            count(Limits.defaults().extentManagers()),
            "Extent managers. A server that stands alone has room for 1024 in a new directory unless this is told."
                    + Limit.NOTE),
    LIMIT_SPACE_ROWS(
            "limits.space-rows",
            count(Limits.defaults().spaceRows()),
            "Rows of all reports: one for each extent manager, chunk and space class in use." + Limit.NOTE),
    LIMIT_STAGED_ROWS(
            "limits.staged-rows",
            count(Limits.defaults().stagedRows()),
            "Rows of all reports that arrive at the same time." + Limit.NOTE),
    LIMIT_RESERVATION_ROWS(
            "limits.reservation-rows",
            count(Limits.defaults().reservationRows()),
            "Rows of open reservations: one for each extent manager, space version, chunk and space class."
                    + Limit.NOTE),

    CLUSTER_MEMBERS(
            "cluster.members",
            text(""),
            "Members of the cluster, the same text on each of them and for clients, as in 0=host0:5710,1=host1:5710,2=host2:5710. A"
                    + " member takes five UDP ports from the one that is named on. Empty: the server stands alone."),
    CLUSTER_MEMBER(
            "cluster.member",
            text(""),
            "Which of the members this data directory is: its number. Empty: 'stowage serve --member N' says it."),
    CLUSTER_NODE(
            "cluster.node",
            text(""),
            "Node on which this member stands, its name or id as 'stowage node list' shows them: a leader lets another member lead"
                    + " when its node enters maintenance. Empty: the node whose data IP is the address of this member."),
    CLUSTER_HASH_INTERVAL_BYTES(
            "cluster.hash-interval-bytes",
            size(64L << 20),
            Range.of(bytes -> bytes == 0 || bytes >= 4_096, "hashIntervalBytes must be 0 or at least 4096"),
            "Bytes of log after which the members compare their states; a member that differs from a majority stops. The same on all"
                    + " members. 0: only when one of them begins to lead."),
    CLUSTER_JOURNAL(
            "cluster.journal",
            truth(true),
            "Whether a member writes what it applies into a journal of its own too, which 'stowage journal' and 'explain' read."),
    CLUSTER_ELECTION_TIMEOUT(
            "cluster.election-timeout",
            millis(2_000),
            "Silence of the leader after which the others elect another one."),
    CLUSTER_HEARTBEAT_INTERVAL("cluster.heartbeat-interval", millis(200), "Time between the leader's signs of life."),
    CLUSTER_CANDIDATE_TIMEOUT(
            "cluster.candidate-timeout",
            millis(1_000),
            "How long a member that would lead waits for those it does not hear of, and then for votes."),
    CLUSTER_STARTUP_CANVASS_TIMEOUT(
            "cluster.startup-canvass-timeout",
            millis(60_000),
            "How long members that start wait for all others before a majority of them goes on alone."),
    CLUSTER_LOG_TERM_BYTES(
            "cluster.log-term-bytes",
            smallSize(64 << 20),
            Range.termLength("termLength of the log"),
            "Term length of the replicated log, a power of two; three are mapped. The longest command is an eighth of it."),
    CLUSTER_LOG_SEGMENT_BYTES(
            "cluster.log-segment-bytes",
            smallSize(128 << 20),
            "Length of the archive's files of the log, a power of two, at least a term."),
    CLUSTER_LOG_KEEP_BYTES(
            "cluster.log-keep-bytes",
            size(1L << 30),
            Range.of(bytes -> bytes >= 0, "keepBytes of the log must be 0 or more"),
            "Bytes of the replicated log that stay although every snapshot that is kept (snapshot.keep) covers them; the rest is"
                    + " removed, file by file. A member that was away while more came than that needs 'stowage cluster"
                    + " replace-member'."),

    CLIENT_CONNECT(
            "client.connect",
            text(""),
            "Server that the commands speak to: HOST:PORT, ipc, or the members of a cluster as in"
                    + " cluster:0=HOST:PORT,1=HOST:PORT,2=HOST:PORT; tls:HOST:PORT,... for TLS. Empty: that of the data directory;"
                    + " where none with a server is named, localhost."),
    CLIENT_TLS_CA(
            "client.tls-ca",
            text(""),
            "PEM file with the authorities that may vouch for the server over TLS; relative to the data directory. Empty: 'ca.crt'"
                    + " there, if it exists, else those that Java trusts."),
    CLIENT_TLS_CERTIFICATE(
            "client.tls-certificate",
            text(""),
            "PEM file with the certificate that is shown in place of a secret. Empty: none."),
    CLIENT_TLS_KEY(
            "client.tls-key",
            text(""),
            "PEM file with the private key of that certificate. Empty: it is in the same file."),

    AGENT_DATA_IP(
            "agent.data-ip",
            text(""),
            "Data IP of this node. Empty: the address of the default route, kept from the first start on."),
    AGENT_NODE_NAME("agent.node-name", text(""), "Name of this node for people. Empty: the host name."),
    AGENT_ZONE("agent.zone", text("zone-1"), "Zone in which this node stands."),
    AGENT_RACK("agent.rack", text("rack-1"), "Rack in which this node stands."),
    AGENT_BRICK("agent.brick", text(""), "Chassis in which this node stands. Empty: none."),
    AGENT_POOL("agent.pool", text(""), "Storage pool of this node's chunks. Empty: the default pool."),
    AGENT_CHUNKS("agent.chunks", count(3), "Chunks on this node, where chunk-directories does not name them."),
    AGENT_CHUNK_DIRECTORIES(
            "agent.chunk-directories",
            emptyList(),
            "Directories of the chunks, one each. Empty: folders on this machine's real file systems."),
    AGENT_FIRST_PORT("agent.first-port", count(10_201), "Port of the first chunk; the others follow."),
    AGENT_KEEP_ALIVE_INTERVAL(
            "agent.keep-alive-interval",
            millis(2_000),
            "Time from one measurement and keepalive to the next; well below CHUNK_SESSION_TIMEOUT_MS of the cluster.");

    private final String path;
    private final Default preset;
    private final Range range;
    private final String meaning;

    Key(final String path, final Default preset, final String meaning) {
        this(path, preset, Range.ANY, meaning);
    }

    Key(final String path, final Default preset, final Range range, final String meaning) {
        this.path = path;
        this.preset = preset;
        this.range = range;
        this.meaning = meaning;
    }

    /** What a value is. */
    public enum Kind {
        /** Any text. */
        TEXT,
        /** A whole number. */
        COUNT,
        /** Bytes, as in {@code 4 MiB}. */
        SIZE,
        /** A time, as in {@code 10s}. */
        DURATION,
        /** true or false. */
        TRUTH,
        /** Texts. */
        LIST
    }

    /** A holder, for constants of an enum cannot be used in its own constructor calls. */
    private static final class Limit {
        static final String NOTE =
                " Memory is taken for it at start; a journal is replayed with the limits it was written with.";

        private Limit() {}
    }

    /** A value, and how it is written in the file. Small: the setting's numbers must fit 32 bits. */
    private record Default(Kind kind, boolean isSmall, Object value, String text) {}

    /** Where it stands in the file: as in {@code server.endpoint}. */
    public String path() {
        return path;
    }

    /** The first part of its path: as in {@code server}. */
    public String section() {
        return path.substring(0, path.indexOf('.'));
    }

    /** What its value is. */
    public Kind kind() {
        return preset.kind;
    }

    /** Whether its numbers must fit 32 bits. */
    public boolean isSmall() {
        return preset.isSmall;
    }

    /** The constants of which its text names one; none where any text will do. */
    public Enum<?>[] choices() {
        return preset.value instanceof Enum<?> one ? one.getDeclaringClass().getEnumConstants() : new Enum<?>[0];
    }

    /** Its value where nobody says another: as it stands in the file, without quotes. */
    public String defaultText() {
        return preset.text;
    }

    /** The default of a count, of a size in bytes, or of a time in nanoseconds. */
    public long defaultNumber() {
        return (Long) preset.value;
    }

    Object defaultValue() {
        return preset.value;
    }

    Range range() {
        return range;
    }

    /** What it means. */
    public String meaning() {
        return meaning;
    }

    /** The environment variable that sets it: as in {@code STOWAGE_SERVER_ENDPOINT}. */
    public String variable() {
        return "STOWAGE_" + path.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    /** All paths. */
    public static List<String> paths() {
        return Stream.of(values()).map(Key::path).toList();
    }

    /**
     * Finds a key.
     *
     * @param path as in {@code server.endpoint}.
     */
    public static Optional<Key> ofPath(final String path) {
        return Stream.of(values()).filter(key -> key.path.equals(path)).findFirst();
    }

    /** The keys of a section, in the order of the file. */
    public static List<Key> ofSection(final String section) {
        return Stream.of(values()).filter(key -> key.section().equals(section)).toList();
    }

    /** The keys of servers and members; the others are those of commands and agents. */
    public static List<Key> ofHosts() {
        return Stream.of(values())
                .filter(key -> !List.of("client", "agent").contains(key.section()))
                .toList();
    }

    private static Default text(final String value) {
        return new Default(Kind.TEXT, false, value, value);
    }

    private static Default oneOf(final Enum<?> value) {
        return new Default(Kind.TEXT, false, value, lower(value));
    }

    private static Default truth(final boolean value) {
        return new Default(Kind.TRUTH, false, value, Boolean.toString(value));
    }

    private static Default count(final int value) {
        return new Default(Kind.COUNT, true, (long) value, Integer.toString(value));
    }

    private static Default size(final long bytes) {
        final String text = bytes % (1 << 20) == 0
                ? (bytes >> 20) + "MiB"
                : bytes % (1 << 10) == 0 ? (bytes >> 10) + "KiB" : bytes + "B";
        return new Default(Kind.SIZE, false, bytes, text);
    }

    private static Default smallSize(final int bytes) {
        return new Default(Kind.SIZE, true, (long) bytes, size(bytes).text);
    }

    private static Default millis(final long ms) {
        return new Default(
                Kind.DURATION,
                false,
                TimeUnit.MILLISECONDS.toNanos(ms),
                ms % 1_000 == 0 ? ms / 1_000 + "s" : ms + "ms");
    }

    private static Default emptyList() {
        return new Default(Kind.LIST, false, List.of(), "[]");
    }

    private static String lower(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static String names(final Enum<?>... values) {
        return Stream.of(values).map(Key::lower).collect(Collectors.joining(", "));
    }
}
