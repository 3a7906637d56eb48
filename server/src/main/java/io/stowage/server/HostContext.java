package io.stowage.server;

import io.stowage.engine.Limits;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.door.DoorHost;
import io.stowage.server.door.HttpsSide;
import io.stowage.server.door.ListenerSettings;
import io.stowage.server.door.TlsEndpoint;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalLayout;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SessionContext;
import io.stowage.server.snapshot.SnapshotSettings;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * What a server or a member of a cluster is launched with. The settings are in {@link #config()}, and {@link Key} declares and explains them;
 * the accessors here and in {@link #sessions()}, {@link #media()} and {@link #journal()} are only shorter ways to some of them, and a new
 * setting needs none. Fluent; concluded once, by who launches it. Not thread-safe.
 */
public abstract class HostContext<C extends HostContext<C>> implements ListenerSettings {
    private static final int MIN_COMMAND_BYTES = 4 << 10;

    private final HostConfig config;
    private final SessionContext sessions;
    private final MediaContext media;
    private final Journal.Context journal;
    private @Nullable Path directory;
    private @Nullable ErrorHandler errorHandler;
    private Runnable terminationHook = () -> {};
    private @Nullable AdminSettings admin;
    private @Nullable Function<DoorHost, HttpsSide> https;

    protected HostContext(final HostConfig config) {
        this.config = config;
        this.sessions = new SessionContext(config);
        this.media = new MediaContext(config);
        this.journal = new Journal.Context(config);
    }

    /** {@return the value of each key, to be changed there} */
    @Override
    public HostConfig config() {
        return config;
    }

    /** {@return this context} */
    protected abstract C self();

    /** {@return settings of the sessions, to be changed there} */
    @Override
    public SessionContext sessions() {
        return sessions;
    }

    /** {@return settings of media driver and channels, to be changed there; a member always has a driver of its own, and listens where the members are} */
    @Override
    public MediaContext media() {
        return media;
    }

    /** {@return settings of the journal, to be changed there; its directory, clock and error handler are those of the host} */
    public Journal.Context journal() {
        return journal;
    }

    /** Journal, snapshots, lock and error log. Created if it is not there. */
    public C directory(final Path value) {
        requireNotConcluded();
        directory = value;
        return self();
    }

    /** {@return directory of the host} */
    @Override
    public Path directory() {
        return Objects.requireNonNull(directory, "directory is not set");
    }

    public C limits(final Limits value) {
        config.limits(value);
        return self();
    }

    public Limits limits() {
        return config.limits();
    }

    public C maxCommandBytes(final int value) {
        config.set(Key.SERVER_MAX_COMMAND_BYTES, value);
        return self();
    }

    @Override
    public int maxCommandBytes() {
        return config.smallNumber(Key.SERVER_MAX_COMMAND_BYTES);
    }

    public C tickIntervalMs(final long value) {
        config.set(Key.SERVER_TICK_INTERVAL, TimeUnit.MILLISECONDS.toNanos(value));
        return self();
    }

    public long tickIntervalMs() {
        return config.millis(Key.SERVER_TICK_INTERVAL);
    }

    public C snapshots(final SnapshotSettings value) {
        config.set(Key.SNAPSHOT_INTERVAL_BYTES, value.intervalBytes())
                .set(Key.SNAPSHOT_KEEP, value.keep())
                .set(Key.SNAPSHOT_JOURNAL_KEEP_BYTES, value.journalKeepBytes())
                .set(Key.SNAPSHOT_JOURNAL_KEEP_TIME, TimeUnit.MILLISECONDS.toNanos(value.journalKeepMs()));
        return self();
    }

    public SnapshotSettings snapshots() {
        return new SnapshotSettings(
                config.number(Key.SNAPSHOT_INTERVAL_BYTES),
                config.smallNumber(Key.SNAPSHOT_KEEP),
                config.number(Key.SNAPSHOT_JOURNAL_KEEP_BYTES),
                config.millis(Key.SNAPSHOT_JOURNAL_KEEP_TIME));
    }

    /**
     * Secrets of the roles, as {@link SessionContext#secrets(Secrets)}.
     *
     * @param value secrets, or {@link Secrets#NONE}.
     */
    public C secrets(final Secrets value) {
        sessions.secrets(value);
        return self();
    }

    public C machine(final MachineSettings value) {
        config.set(Key.SERVER_CPUS, value.cpus()).set(Key.SERVER_LOCK_MEMORY, value.lockMemory());
        return self();
    }

    public MachineSettings machine() {
        return new MachineSettings(config.text(Key.SERVER_CPUS), config.isTrue(Key.SERVER_LOCK_MEMORY));
    }

    public C upgradePolicy(final UpgradePolicy value) {
        config.set(Key.UPGRADE_LEVEL, value);
        return self();
    }

    public UpgradePolicy upgradePolicy() {
        return config.choice(Key.UPGRADE_LEVEL, UpgradePolicy.class);
    }

    public C idleStrategy(final IdleStrategyKind kind) {
        config.set(Key.SERVER_IDLE, kind);
        return self();
    }

    public Supplier<IdleStrategy> idleStrategySupplier() {
        return media.idleStrategySupplier();
    }

    /**
     * Told about errors that do not stop the host, beside the error log in the directory, which counts distinct ones.
     *
     * @param value handler that may be called from any thread, or null.
     */
    public C errorHandler(final @Nullable ErrorHandler value) {
        requireNotConcluded();
        errorHandler = value;
        return self();
    }

    /** {@return told about errors, beside the error log} */
    public @Nullable ErrorHandler errorHandler() {
        return errorHandler;
    }

    /**
     * Called by a thread of the host where it ended by itself; its {@code failure()} says why. A member may call it more than once, and
     * where Aeron Cluster itself gave up the error log has the reason.
     *
     * @param value hook; must not close the host itself.
     */
    public C terminationHook(final Runnable value) {
        requireNotConcluded();
        terminationHook = value;
        return self();
    }

    /** {@return called where the host ended by itself} */
    public Runnable terminationHook() {
        return terminationHook;
    }

    /**
     * Where the host tells of itself over HTTP: metrics, health, readiness.
     *
     * @param value null: nowhere.
     */
    public C admin(final @Nullable AdminSettings value) {
        requireNotConcluded();
        admin = value;
        return self();
    }

    /** {@return where the host tells of itself; default: nowhere} */
    public @Nullable AdminSettings admin() {
        return admin;
    }

    /** What serves JSON at the door for TLS, should that be open. Default: nothing, so the door takes frames only. */
    public C https(final Function<DoorHost, HttpsSide> value) {
        requireNotConcluded();
        https = value;
        return self();
    }

    /** {@return what serves JSON at the door for TLS} */
    @Override
    public @Nullable Function<DoorHost, HttpsSide> https() {
        return https;
    }

    /** {@return where the door for TLS listens; null: nowhere} */
    public @Nullable TlsEndpoint tlsEndpoint() {
        final String told = config.text(Key.TLS_ENDPOINT).strip();
        return told.isEmpty() || told.equalsIgnoreCase("none") ? null : TlsEndpoint.parse(told);
    }

    /** Ends the time of changes, and checks what servers and members have in common. */
    protected final void concludeHost() {
        config.conclude();
        require(directory != null, "directory is not set: specify the data directory");
        // These check themselves when they are made: better now than half way through the start.
        limits();
        snapshots();
        machine();
        tlsEndpoint();
        media.conclude(directory());
        journal.directory(directory());
    }

    /** The longest command that fits into a batch of the journal, bytes. */
    protected final int longestCommandOfBatch() {
        return journal.maxBatchBytes()
                - JournalLayout.BATCH_HEADER_LENGTH
                - JournalLayout.ENTRY_HEADER_LENGTH
                - Long.BYTES;
    }

    /**
     * Checks {@link #maxCommandBytes}.
     *
     * @param longest that fits, bytes.
     */
    protected final void checkCommandLength(final int longest, final String where) {
        require(
                maxCommandBytes() >= MIN_COMMAND_BYTES && maxCommandBytes() <= longest,
                "maxCommandBytes must be between " + MIN_COMMAND_BYTES + " and " + longest + ", which fits into "
                        + where + ": " + maxCommandBytes());
    }

    /** A setting may be changed before the launch only. */
    protected final void requireNotConcluded() {
        config.requireNotConcluded();
    }

    /**
     * What has to hold of the settings.
     *
     * @throws ServerException if it does not.
     */
    public static void require(final boolean condition, final String message) {
        if (!condition) {
            throw new ServerException(message);
        }
    }

    @Override
    public String toString() {
        return "directory=" + directory + ", secrets=" + sessions.secrets() + ", " + config;
    }
}
