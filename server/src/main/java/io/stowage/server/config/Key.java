package io.stowage.server.config;

import io.aeron.driver.ThreadingMode;
import io.stowage.codecs.wire.Protocol;
import io.stowage.engine.state.Limits;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of the configuration file, each with its path, type, default, optional range and description.
 * {@code stowage.conf}, the environment variables and {@code stowage config describe} are generated from this enum.
 *
 * <p>To add a setting, declare it in its section, and read it from {@link HostConfig} where it is used. Constraints
 * between settings are checked in {@code conclude()} of the context that uses them.
 */
@SuppressWarnings("ImmutableEnumChecker") // Defaults are numbers, texts and constants, and a range has no state.
public enum Key {
    SERVER_CLUSTER_ID(
            "server.cluster-id",
            text(""),
            "UUID of the cluster. A data directory of another cluster is refused. Empty: use the directory's UUID, or"
                    + " generate one for a new directory."),
    SERVER_SECRETS_FILE(
            "server.secrets-file",
            text(""),
            "File with the role secrets, readable only by its owner; relative to the data directory. Empty: 'secrets'"
                    + " in that directory, which a new server creates."),
    SERVER_ENDPOINT(
            "server.endpoint",
            text("localhost:" + Protocol.DEFAULT_PORT),
            "UDP listener, in addition to shared memory. Empty: shared memory only. Port 0: any free port."),
    SERVER_DATAGRAM_PORT(
            "server.datagram-port",
            text("next"),
            "Port for chunk datagrams, on the endpoint's host. 'next': the endpoint's port + 1. 'none': chunks use"
                    + " Aeron streams. Cluster members use their base port + 5, or none."),
    SERVER_IDLE(
            "server.idle",
            oneOf(IdleStrategyKind.BACKOFF),
            "Idle strategy of the server's threads: " + names(IdleStrategyKind.values()) + "."),
    SERVER_CPUS(
            "server.cpus",
            text(""),
            "CPU affinity of the event loop thread, as \"3\" or \"2-3,6\"; ideally a dedicated CPU (isolcpus). Empty: any CPU."),
    SERVER_LOCK_MEMORY(
            "server.lock-memory",
            bool(false),
            "Whether to lock the engine's tables in memory to prevent swapping. Needs a sufficient memlock limit."),
    SERVER_TICK_INTERVAL(
            "server.tick-interval",
            millis(1_000),
            Range.positive("tickIntervalMs").inMillis(),
            "Interval between the tick entries that advance time in the log."),
    SERVER_MAX_BATCH_COMMANDS(
            "server.max-batch-commands",
            count(1_024),
            Range.positive("maxBatchCommands"),
            "Maximum commands and queries per event loop iteration."),
    SERVER_MAX_COMMAND_BYTES(
            "server.max-command-bytes",
            smallSize(512 << 10),
            "Maximum command size; a larger command is refused as malformed."),

    TRIAL_ENABLED(
            "trial.enabled",
            bool(false),
            "Whether this is a trial, whose data may be lost. The data directory and the chunks may then be on tmpfs, and"
                    + " the agent chooses its directories itself. 'stowage up' implies it."),

    UPGRADE_LEVEL(
            "upgrade.level",
            oneOf(UpgradePolicy.AUTO),
            "Feature level policy for data written by an older version. 'auto' raises the level; 'hold' keeps it, so"
                    + " that you can roll back. A cluster raises it once no member holds it."),

    ADMIN_ENDPOINT(
            "admin.endpoint",
            text("localhost"),
            "HTTP listener for the console, metrics and readiness: HOST or HOST:PORT. The TCP port defaults to the"
                    + " server's UDP port number. 'none': disabled."),
    ADMIN_LOGIN(
            "admin.login",
            bool(true),
            "Whether the console and metrics need the read-only secret; /livez and /readyz never do. Unless this is"
                    + " set, a data directory that has never needed a login needs none, and 'stowage health' warns."),
    ADMIN_HOST_NAMES(
            "admin.host-names",
            text(""),
            "Additional host names under which browsers may request the console, such as a proxy's; comma-separated."
                    + " IP addresses, localhost and the endpoint's host are always allowed."),
    ADMIN_PROBE_PORT(
            "admin.probe-port",
            count(0),
            Range.of(port -> port >= 0 && port <= 65_535, "admin.probe-port must be from 0 to 65535"),
            "TCP port that serves only /livez and /readyz, on all addresses and without authentication. 0: disabled."),

    TLS_ENDPOINT(
            "tls.endpoint",
            text(""),
            "TLS listener for binary and JSON clients: HOST or HOST:PORT (TCP; default " + Protocol.DEFAULT_TLS_PORT
                    + "). 0.0.0.0: all addresses. Empty: disabled."),
    TLS_CERTIFICATE(
            "tls.certificate",
            text("tls.crt"),
            "PEM file with the server's certificate chain; relative to the data directory. This file, tls.key and"
                    + " tls.client-ca are reloaded when they change."),
    TLS_KEY("tls.key", text("tls.key"), "PEM file with the server's private key, without a passphrase."),
    TLS_MEMBER_NAME(
            "tls.member-name",
            text(""),
            "Host name or address by which TLS clients reach this cluster member. If its certificate lacks that name,"
                    + " health warns and a leader hands over. Empty: its host in cluster.members."),
    TLS_CLIENT_CA(
            "tls.client-ca",
            text(""),
            "PEM file with the CAs trusted for client certificates. A certificate's OU gives the client's role."
                    + " Empty: clients authenticate with secrets only."),
    TLS_MAX_CONNECTIONS(
            "tls.max-connections",
            count(16_384),
            Range.positive("tls.max-connections"),
            "Maximum authenticated TLS connections. At the limit, the client with the most loses one."),

    SESSION_TIMEOUT(
            "session.timeout",
            millis(10_000),
            Range.positive("sessionTimeoutNs"),
            "Time without messages after which a session is closed."),
    SESSION_HANDSHAKE_TIMEOUT(
            "session.handshake-timeout",
            millis(5_000),
            Range.positive("handshakeTimeoutNs"),
            "Time that a client has to connect its response channel and to answer the challenge."),
    SESSION_MAX_SESSIONS("session.max-sessions", count(4_096), Range.positive("maxSessions"), "Maximum open sessions."),
    SESSION_REPLY_QUEUE_BYTES(
            "session.reply-queue-bytes",
            smallSize(1 << 20),
            Range.of(bytes -> bytes > 0 && bytes % 8 == 0, "replyQueueBytes must be a positive multiple of 8"),
            "Maximum queued replies for a slow client before its session is closed."),
    SESSION_RESPONSE_TERM_BYTES(
            "session.response-term-bytes",
            smallSize(4 << 20),
            Range.termLength("responseTermBufferLength"),
            "Aeron term length of response channels, a power of two. The maximum reply size is an eighth of it."),
    SESSION_CHUNK_RESPONSE_TERM_BYTES(
            "session.chunk-response-term-bytes",
            smallSize(64 << 10),
            Range.termLength("chunkResponseTermBufferLength"),
            "Aeron term length of the response channels of chunks, which are numerous and receive short replies."),
    SESSION_REMOTE_WITHOUT_TLS(
            "session.remote-without-tls",
            bool(true),
            "Whether clients on other machines may connect by Aeron or datagrams, which are not encrypted. 'stowage"
                    + " init' sets it to false. Unless it is set, 'stowage health' warns if such clients can connect."),
    SESSION_OPERATOR_MAY_ACT_FOR_OTHERS(
            "session.operator-may-act-for-others",
            bool(true),
            "Whether an operator may send commands on behalf of extent managers and chunks; 'stowage alloc' and"
                    + " 'scenario --connect' need it."),

    MEDIA_AERON_DIRECTORY(
            "media.aeron-directory",
            text(""),
            "Directory of the media driver, ideally on tmpfs. Empty: derived from the data directory."),
    MEDIA_EMBEDDED_DRIVER(
            "media.embedded-driver",
            bool(true),
            "Whether the server runs an embedded media driver. If false, it uses the driver running in aeron-directory."),
    MEDIA_THREADING(
            "media.threading",
            oneOf(ThreadingMode.SHARED),
            "Threading mode of the embedded driver: " + names(ThreadingMode.values()) + "."),
    MEDIA_TERM_BYTES(
            "media.term-bytes",
            smallSize(4 << 20),
            "Aeron term length of client publications on the embedded driver, a power of two. The maximum command size is an eighth of it."),
    MEDIA_LIVENESS_TIMEOUT(
            "media.liveness-timeout",
            millis(10_000),
            Range.of(ns -> ns >= TimeUnit.SECONDS.toNanos(1), "livenessTimeoutNs must be at least a second"),
            "Time without a heartbeat after which the media driver and its clients consider each other dead."),

    JOURNAL_SYNC(
            "journal.sync",
            oneOf(SyncLevel.BATCH),
            "Durability of acknowledged commands: 'process' survives a process crash, 'batch' also survives a power loss."),
    JOURNAL_CYCLE_BYTES(
            "journal.cycle-bytes", size(256L << 20), "Amount of log after which a new journal file starts."),
    JOURNAL_BLOCK_BYTES(
            "journal.block-bytes",
            size(64L << 20),
            "Size of each memory-mapped block of a journal file, a power of two."),
    JOURNAL_MAX_BATCH_BYTES("journal.max-batch-bytes", smallSize(1 << 20), "Maximum size of one written batch."),
    JOURNAL_RESERVE_BYTES(
            "journal.reserve-bytes",
            size(64L << 20),
            "Disk space that is preallocated and paged in ahead of the writer."),
    JOURNAL_MIN_FREE_BYTES(
            "journal.min-free-bytes",
            size(256L << 20),
            "Free space below which a server refuses commands with BUSY, and a member suspends its journal."),

    SNAPSHOT_INTERVAL_BYTES(
            "snapshot.interval-bytes",
            size(1L << 30),
            "Amount of log between snapshots. Unless it is set, a cluster also takes them by their measured cost."
                    + " A standalone server also takes one at shutdown. 0: no automatic snapshots"
                    + " of any kind, so log and restart time grow until you run 'stowage snapshot' or 'stowage cluster snapshot'."),
    SNAPSHOT_KEEP("snapshot.keep", count(3), "Number of snapshots to retain for recovery."),
    SNAPSHOT_JOURNAL_KEEP_BYTES(
            "snapshot.journal-keep-bytes",
            size(16L << 30),
            "Amount of history to retain even if all snapshots for recovery cover it; older files are deleted. Up to a"
                    + " fifth of it holds older snapshots, from which the journal tools replay the rest."),
    SNAPSHOT_JOURNAL_KEEP_TIME(
            "snapshot.journal-keep-time",
            millis(0),
            "Minimum period of journal to retain, measured from its newest entry, as in 7d; applies even beyond"
                    + " journal-keep-bytes, unless disk space is low. 0s: retention by size only."),

    LIMIT_NODES("limits.nodes", count(Limits.defaults().nodes()), "Maximum nodes." + Limit.NOTE),
    LIMIT_DOMAINS(
            "limits.domains",
            count(Limits.defaults().domains()),
            "Maximum zones, racks and bricks in total." + Limit.NOTE),
    LIMIT_POOLS("limits.pools", count(Limits.defaults().pools()), "Maximum storage pools." + Limit.NOTE),
    LIMIT_CHUNKS("limits.chunks", count(Limits.defaults().chunks()), "Maximum chunks." + Limit.NOTE),
    LIMIT_EXTENT_MANAGERS(
            "limits.extent-managers",
            count(Limits.defaults().extentManagers()),
            "Maximum extent managers. If this is not set, a standalone server with a new data directory allows 1024."
                    + Limit.NOTE),
    LIMIT_SPACE_ROWS(
            "limits.space-rows",
            count(Limits.defaults().spaceRows()),
            "Maximum rows of all space reports: one per extent manager, chunk and space class in use." + Limit.NOTE),
    LIMIT_STAGED_ROWS(
            "limits.staged-rows",
            count(Limits.defaults().stagedRows()),
            "Maximum rows of all space reports being received at the same time." + Limit.NOTE),
    LIMIT_RESERVATION_ROWS(
            "limits.reservation-rows",
            count(Limits.defaults().reservationRows()),
            "Maximum rows of open reservations: one per extent manager, space version, chunk and space class."
                    + Limit.NOTE),

    CLUSTER_MEMBERS(
            "cluster.members",
            text(""),
            "Members of the cluster, identical on all members and clients, as in"
                    + " 0=host0:5710,1=host1:5710,2=host2:5710. Each member uses six consecutive UDP ports, starting at the"
                    + " given one. Empty: standalone server."),
    CLUSTER_MEMBER(
            "cluster.member",
            text(""),
            "Member number of this data directory. Empty: given by 'stowage serve --member N'."),
    CLUSTER_NODE(
            "cluster.node",
            text(""),
            "Node that this member runs on, by name or id as in 'stowage node list'. A leader steps down when its"
                    + " node enters maintenance. Empty: the node whose data IP is this member's address."),
    CLUSTER_ENCRYPTION(
            "cluster.encryption",
            oneOf(EncryptionMode.OFF),
            "Encryption between members: 'off', 'required', or 'optional' while you turn it on by rolling restarts."
                    + " Once a member has required it, the file 'encryption-required' in its data directory overrides this."),
    CLUSTER_HASH_INTERVAL_BYTES(
            "cluster.hash-interval-bytes",
            size(64L << 20),
            Range.of(bytes -> bytes == 0 || bytes >= 4_096, "hashIntervalBytes must be 0 or at least 4096"),
            "Amount of log between comparisons of the members' state hashes; a member that differs from the majority"
                    + " stops. Must be equal on all members. 0: compare only when a new leader is elected."),
    CLUSTER_JOURNAL(
            "cluster.journal",
            bool(true),
            "Whether a member also writes applied commands to a local journal, which 'stowage journal' and 'explain' read."),
    CLUSTER_ELECTION_TIMEOUT(
            "cluster.election-timeout",
            millis(1_000),
            "Time without a leader heartbeat after which the followers start an election. If not set: ten heartbeat"
                    + " intervals, from 1s to 2s."),
    CLUSTER_HEARTBEAT_INTERVAL(
            "cluster.heartbeat-interval",
            millis(100),
            "Interval between leader heartbeats. If not set: a tenth of the election timeout, at most 100ms."),
    CLUSTER_CANDIDATE_TIMEOUT(
            "cluster.candidate-timeout",
            millis(100),
            "How long a candidate waits for the votes of unresponsive members. Without a majority it waits longer on a slow disk"
                    + " and after each failed ballot, up to 10s. If not set: a tenth of the election timeout, from 100ms to 1s."),
    CLUSTER_STARTUP_CANVASS_TIMEOUT(
            "cluster.startup-canvass-timeout",
            millis(60_000),
            "How long starting members wait for all others before a majority continues without them. If it is not set, a majority with intact logs waits only five election timeouts."),
    CLUSTER_BOOTSTRAP_NEEDS_ALL(
            "cluster.bootstrap-needs-all",
            bool(true),
            "Whether empty members form a new cluster only if all members are running and empty. Otherwise a majority does, even while a member with the state is down."),
    CLUSTER_LOG_TERM_BYTES(
            "cluster.log-term-bytes",
            smallSize(64 << 20),
            Range.termLength("termLength of the log"),
            "Aeron term length of the replicated log, a power of two; three terms are mapped. The maximum command size is an eighth of it. An existing log keeps the length with which it was created."),
    CLUSTER_LOG_SEGMENT_BYTES(
            "cluster.log-segment-bytes",
            smallSize(128 << 20),
            "Size of the log's archive files: a power of two, and at least one term."),
    CLUSTER_LOG_KEEP_BYTES(
            "cluster.log-keep-bytes",
            size(1L << 30),
            Range.of(bytes -> bytes >= 0, "keepBytes of the log must be 0 or more"),
            "Amount of replicated log to retain even if all retained snapshots (snapshot.keep) cover it; older files"
                    + " are deleted. A member that falls further behind fetches the state from the leader."
                    + " Unless this is set higher, so does one that starts 64 MiB behind the newest snapshot."),
    CLUSTER_LOG_EARLY_SNAPSHOT_BYTES(
            "cluster.log-early-snapshot-bytes",
            size(64L << 20),
            Range.of(bytes -> bytes >= 0, "cluster.log-early-snapshot-bytes must be 0 or more"),
            "Amount of replicated log after which the leader takes a snapshot as soon as the load is light (less than"
                    + " 256 KiB of log per second, for 5 s). 0: wait for snapshot.interval-bytes. If neither is set,"
                    + " snapshots are scheduled by their measured cost instead."),

    CLIENT_CONNECT(
            "client.connect",
            text(""),
            "Server that commands connect to: HOST:PORT, ipc, cluster:0=HOST:PORT,1=HOST:PORT,2=HOST:PORT for a"
                    + " cluster, or tls:HOST:PORT,... for TLS. Empty: the data directory's server; if no directory with a"
                    + " server is given, localhost."),
    CLIENT_TLS_CA(
            "client.tls-ca",
            text(""),
            "PEM file with the CAs trusted for the server's certificate; relative to the data directory. Empty:"
                    + " 'ca.crt' in that directory if it exists, else Java's trust store."),
    CLIENT_TLS_CERTIFICATE(
            "client.tls-certificate",
            text(""),
            "PEM file with the client certificate, used instead of a secret. Empty: none."),
    CLIENT_TLS_KEY(
            "client.tls-key",
            text(""),
            "PEM file with the client's private key. Empty: the key is in the certificate file."),

    AGENT_DATA_IP(
            "agent.data-ip",
            text(""),
            "Data IP of this node. Empty: the saved one; at the first start, the address from which the server is reached."),
    AGENT_NODE_NAME("agent.node-name", text(""), "Display name of this node. Empty: the host name."),
    AGENT_ZONE("agent.zone", text(""), "Zone of this node. Empty: not known."),
    AGENT_RACK("agent.rack", text(""), "Rack of this node. Empty: not known."),
    AGENT_BRICK("agent.brick", text(""), "Chassis of this node. Empty: none."),
    AGENT_POOL("agent.pool", text(""), "Storage pool of this node's chunks. Empty: the default pool."),
    AGENT_CHUNKS(
            "agent.chunks",
            count(3),
            "Number of directories that the agent chooses on the local file systems, if chunk-directories is empty. The default applies only in a trial."),
    AGENT_CHUNK_DIRECTORIES(
            "agent.chunk-directories",
            emptyList(),
            "One directory per chunk. Empty: a new agent waits for them, unless agent.chunks or trial.enabled is set."),
    AGENT_PERFORMANCE_DIRECTORIES(
            "agent.performance-directories",
            emptyList(),
            "One directory per chunk of the PERFORMANCE tier. With these, name the others in chunk-directories."),
    AGENT_SHARED_SPACE(
            "agent.shared-space",
            emptyList(),
            "Groups of directories whose chunks share free space, such as /data/a+/data/b. With =SIZE, they offer at most that together."),
    AGENT_SEPARATE_SPACE(
            "agent.separate-space",
            emptyList(),
            "Directories whose chunks each offer all the free space that they report, although they seem to share it."),
    AGENT_REQUIRE_MOUNT_POINTS(
            "agent.require-mount-points",
            bool(false),
            "Whether a directory becomes a new chunk only if a disk is mounted exactly there."),
    AGENT_HOST_ROOT(
            "agent.host-root",
            text("/"),
            "In a container, the directory that holds the host's etc. The agent reads fstab and the systemd mount units there."),
    AGENT_FIRST_PORT("agent.first-port", count(10_201), "Port of the first chunk; the others use consecutive ports."),
    AGENT_WRITE_PROBE(
            "agent.write-probe",
            bool(true),
            "Whether the agent writes and flushes 4 KiB in each chunk directory every 5 s, to prove that the disk is writable."),
    AGENT_KEEP_ALIVE_INTERVAL(
            "agent.keep-alive-interval",
            millis(2_000),
            "Interval between measurements and keepalives. Keep it well below the cluster's CHUNK_SESSION_TIMEOUT_MS.");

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

    /** The type of a setting's value. */
    public enum Kind {
        /** Any text. */
        TEXT,
        /** A whole number. */
        COUNT,
        /** Bytes, as in {@code 4 MiB}. */
        SIZE,
        /** A duration, as in {@code 10s}. */
        DURATION,
        /** A boolean. */
        TRUTH,
        /** A list of strings. */
        LIST
    }

    /** Holds text shared by the limit keys, because enum constants cannot use the enum's own static fields. */
    private static final class Limit {
        static final String NOTE =
                " Memory is allocated as it is used. In a cluster, it rises once all members have the higher value.";

        private Limit() {}
    }

    /**
     * A setting's type, default value, and that value's text in the file. {@code isSmall} means that values must fit
     * into an {@code int}.
     */
    private record Default(Kind kind, boolean isSmall, Object value, String text) {}

    /** Returns the key's path in the configuration file, such as {@code server.endpoint}. */
    public String path() {
        return path;
    }

    /** Returns the first part of the path, such as {@code server}. */
    public String section() {
        return path.substring(0, path.indexOf('.'));
    }

    public Kind kind() {
        return preset.kind;
    }

    /** Returns whether the value must fit into an {@code int}. */
    public boolean isSmall() {
        return preset.isSmall;
    }

    /** Returns the allowed values if the setting is an enum, or an empty array otherwise. */
    public Enum<?>[] choices() {
        return preset.value instanceof Enum<?> one ? one.getDeclaringClass().getEnumConstants() : new Enum<?>[0];
    }

    /** Returns the default value as written in the configuration file, without quotes. */
    public String defaultText() {
        return preset.text;
    }

    /** Returns the default of a count, a size in bytes, or a duration in nanoseconds. */
    public long defaultNumber() {
        return (Long) preset.value;
    }

    Object defaultValue() {
        return preset.value;
    }

    Range range() {
        return range;
    }

    /** Returns the description shown to users. */
    public String meaning() {
        return meaning;
    }

    /** Returns the environment variable that sets this key, such as {@code STOWAGE_SERVER_ENDPOINT}. */
    public String variable() {
        return "STOWAGE_" + path.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    /** Returns the paths of all keys. */
    public static List<String> paths() {
        return Stream.of(values()).map(Key::path).toList();
    }

    /** Returns the key with a path such as {@code server.endpoint}, if there is one. */
    public static Optional<Key> ofPath(final String path) {
        return Stream.of(values()).filter(key -> key.path.equals(path)).findFirst();
    }

    /** Returns the keys of a section, in file order. */
    public static List<Key> ofSection(final String section) {
        return Stream.of(values()).filter(key -> key.section().equals(section)).toList();
    }

    /** Returns the keys that servers and members use, omitting those of the command line and the agent. */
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

    private static Default bool(final boolean value) {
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
