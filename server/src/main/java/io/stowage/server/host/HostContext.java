package io.stowage.server.host;

import io.stowage.engine.state.Limits;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.Key;
import io.stowage.server.config.MachineSettings;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.driver.MediaContext;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalLayout;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SessionContext;
import io.stowage.server.snapshot.SnapshotSettings;
import io.stowage.server.tls.HttpsSide;
import io.stowage.server.tls.ListenerHost;
import io.stowage.server.tls.ListenerSettings;
import io.stowage.server.tls.TlsEndpoint;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * The launch settings common to a standalone server and a cluster member. The values are in {@link #config()}, and
 * {@link Key} declares and documents them. The accessors here and in {@link #sessions()}, {@link #media()} and
 * {@link #journal()} are shortcuts, and a new setting needs none. Launching concludes the context, after which it
 * cannot be changed. Not thread-safe.
 */
public abstract class HostContext<C extends HostContext<C>> implements ListenerSettings {
    /** The cluster of a member, and its ID there. */
    public record Membership(UUID clusterId, int memberId) {}

    private static final int MIN_COMMAND_BYTES = 4 << 10;

    private final HostConfig config;
    private final SessionContext sessions;
    private final MediaContext media;
    private final Journal.Context journal;
    private @Nullable Path directory;
    private @Nullable ErrorHandler errorHandler;
    private Runnable terminationHook = () -> {};
    private @Nullable AdminSettings admin;
    private boolean needsAdminLogin;
    private @Nullable AdminSettings tlsPages;
    private @Nullable Function<ListenerHost, HttpsSide> https;

    protected HostContext(final HostConfig config) {
        this.config = config;
        this.sessions = new SessionContext(config);
        this.media = new MediaContext(config);
        this.journal = new Journal.Context(config);
    }

    /** {@return the mutable values of all configuration keys} */
    @Override
    public HostConfig config() {
        return config;
    }

    /** {@return this context as its concrete type, for chaining setters} */
    protected abstract C self();

    /** {@return which member this host is, or null for a standalone server} */
    protected abstract @Nullable Membership membership();

    /** {@return the mutable session settings} */
    @Override
    public SessionContext sessions() {
        return sessions;
    }

    /**
     * Returns the mutable settings of the media driver and channels. A member always uses an embedded driver, and
     * listens on its address in the member list.
     */
    @Override
    public MediaContext media() {
        return media;
    }

    /**
     * Returns the mutable journal settings. The journal shares its directory, clock and error handler with the host.
     */
    public Journal.Context journal() {
        return journal;
    }

    /** Sets the data directory, which holds the journal, snapshots, lock and error log. It is created if missing. */
    public C directory(final Path value) {
        requireNotConcluded();
        directory = value;
        return self();
    }

    /** {@return the data directory, which must have been set} */
    @Override
    public Path directory() {
        return Objects.requireNonNull(directory, "directory is not set");
    }

    protected final void requireDirectory() {
        require(directory != null, "directory is not set: specify the data directory");
    }

    public C limits(final Limits value) {
        config.limits(value);
        return self();
    }

    public Limits limits() {
        return config.limits();
    }

    /** Returns this host's own values of the settings that the log records. */
    public LoggedLimits configuredLimits() {
        return new LoggedLimits(limits(), maxCommandBytes(), sessions().operatorMayActForOthers());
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
     * Sets the secret of each role; a shortcut for {@link SessionContext#secrets(Secrets)}.
     *
     * @param value the secrets, or {@link Secrets#NONE}.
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
     * Sets a handler that receives the host's errors, in addition to the error log in the data directory.
     *
     * @param value a handler that may be called from any thread, or null.
     */
    public C errorHandler(final @Nullable ErrorHandler value) {
        requireNotConcluded();
        errorHandler = value;
        return self();
    }

    /** {@return the additional error handler, or null} */
    public @Nullable ErrorHandler errorHandler() {
        return errorHandler;
    }

    /**
     * Sets a hook that a host thread calls when the host stops on its own; the host's {@code failure()} gives the
     * reason. A member may call it more than once. If Aeron Cluster itself terminated, the reason is in the error log.
     *
     * @param value the hook, which must not close the host.
     */
    public C terminationHook(final Runnable value) {
        requireNotConcluded();
        terminationHook = value;
        return self();
    }

    /** {@return the hook that is called when the host stops on its own} */
    public Runnable terminationHook() {
        return terminationHook;
    }

    /**
     * Configures the admin listener, which serves metrics, health and readiness over HTTP.
     *
     * @param value the settings, or null to disable it.
     */
    public C admin(final @Nullable AdminSettings value) {
        requireNotConcluded();
        admin = value;
        return self();
    }

    /** {@return the admin listener's settings, or null (the default) if it is disabled} */
    public @Nullable AdminSettings admin() {
        return admin;
    }

    /** Sets whether the admin listener needs a login while the host has secrets. By default it does not. */
    public C needsAdminLogin(final boolean value) {
        requireNotConcluded();
        needsAdminLogin = value;
        return self();
    }

    public boolean needsAdminLogin() {
        return needsAdminLogin;
    }

    /**
     * Sets the pages that the TLS listener serves if the admin listener is disabled. Otherwise it serves that listener's.
     *
     * @param value the settings, whose address is not used.
     */
    public C tlsPages(final @Nullable AdminSettings value) {
        requireNotConcluded();
        tlsPages = value;
        return self();
    }

    /** {@return the pages of the TLS listener without an admin listener, or null (the default) for none} */
    public @Nullable AdminSettings tlsPages() {
        return tlsPages;
    }

    /**
     * Sets the factory of the JSON API on the TLS listener. By default there is none, and the listener accepts only
     * binary frames.
     */
    public C https(final Function<ListenerHost, HttpsSide> value) {
        requireNotConcluded();
        https = value;
        return self();
    }

    /** {@return the factory of the JSON API on the TLS listener, or null} */
    @Override
    public @Nullable Function<ListenerHost, HttpsSide> https() {
        return https;
    }

    /** {@return the address of the TLS listener, or null if it is disabled} */
    public @Nullable TlsEndpoint tlsEndpoint() {
        final String configured = config.text(Key.TLS_ENDPOINT).strip();
        return configured.isEmpty() || configured.equalsIgnoreCase("none") ? null : TlsEndpoint.parse(configured);
    }

    /** Freezes the settings, and validates those common to servers and members. */
    protected final void concludeHost() {
        config.conclude();
        requireDirectory();
        // These validate their values on construction. Fail now rather than halfway through startup.
        limits();
        snapshots();
        machine();
        tlsEndpoint();
        media.conclude(directory());
        journal.directory(directory());
    }

    /** Returns the length in bytes of the longest command that fits into a journal batch. */
    protected final int longestCommandOfBatch() {
        return journal.maxBatchBytes()
                - JournalLayout.BATCH_HEADER_LENGTH
                - JournalLayout.ENTRY_HEADER_LENGTH
                - Long.BYTES;
    }

    /**
     * Throws unless {@link #maxCommandBytes} is between 4 KiB and {@code longest} bytes. In the error message,
     * {@code where} names what a command must fit into.
     */
    protected final void checkCommandLength(final int longest, final String where) {
        require(
                maxCommandBytes() >= MIN_COMMAND_BYTES && maxCommandBytes() <= longest,
                "maxCommandBytes must be between " + MIN_COMMAND_BYTES + " and " + longest + ", which fits into "
                        + where + ": " + maxCommandBytes());
    }

    /** Throws if the host has been launched, after which settings cannot change. */
    protected final void requireNotConcluded() {
        config.requireNotConcluded();
    }

    /**
     * Checks a condition on the settings.
     *
     * @throws ServerException if it is false.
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
