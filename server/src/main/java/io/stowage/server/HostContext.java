package io.stowage.server;

import io.stowage.engine.Limits;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalLayout;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SessionContext;
import io.stowage.server.snapshot.SnapshotSettings;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Settings that a server and a member of a cluster share. Fluent; concluded once, by who launches it. Not thread-safe. What belongs to
 * sessions, channels and journal stands in contexts of their own: {@link #sessions()}, {@link #media()}, {@link #journal()}.
 */
public abstract class HostContext<C extends HostContext<C>> {
    /** Default of {@link #maxCommandBytes(int)}. */
    public static final int MAX_COMMAND_BYTES_DEFAULT = 512 << 10;

    /** Default of {@link #tickIntervalMs(long)}. */
    public static final long TICK_INTERVAL_MS_DEFAULT = 1_000;

    private static final int MIN_COMMAND_BYTES = 4 << 10;

    private final SessionContext sessions = new SessionContext();
    private final MediaContext media = new MediaContext();
    private final Journal.Context journal = new Journal.Context();
    private @Nullable Path directory;
    private Limits limits;
    private MachineSettings machine = MachineSettings.SHARED;
    private int maxCommandBytes = MAX_COMMAND_BYTES_DEFAULT;
    private long tickIntervalMs = TICK_INTERVAL_MS_DEFAULT;
    private UpgradePolicy upgradePolicy = UpgradePolicy.AUTO;
    private SnapshotSettings snapshots = SnapshotSettings.DEFAULT;
    private Supplier<IdleStrategy> idleStrategySupplier = IdleStrategyKind.BACKOFF::create;
    private @Nullable ErrorHandler errorHandler;
    private Runnable terminationHook = () -> {};
    private @Nullable AdminSettings admin;
    private boolean concluded;

    /**
     * The defaults, without a directory.
     *
     * @param limits default of {@link #limits(Limits)}.
     */
    protected HostContext(final Limits limits) {
        this.limits = limits;
    }

    /** {@return this context} */
    protected abstract C self();

    /** {@return settings of the sessions, to be changed there} */
    public SessionContext sessions() {
        return sessions;
    }

    /** {@return settings of media driver and channels, to be changed there; a member always has a driver of its own, and listens where the members are} */
    public MediaContext media() {
        return media;
    }

    /**
     * Settings of the journal, to be changed there: sync level, lengths of files, free space. Its directory, clock and error handler are
     * those of the host, and so is the sync level of a member.
     */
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
    public Path directory() {
        return Objects.requireNonNull(directory, "directory is not set");
    }

    /** How much the engine holds; the same on all members of a cluster. Memory is taken for it at start. */
    public C limits(final Limits value) {
        requireNotConcluded();
        limits = value;
        return self();
    }

    /** {@return how much the engine holds} */
    public Limits limits() {
        return limits;
    }

    /**
     * Longest command; a longer one is refused as malformed. The same on all members of a cluster.
     *
     * @param value bytes.
     */
    public C maxCommandBytes(final int value) {
        requireNotConcluded();
        maxCommandBytes = value;
        return self();
    }

    /** {@return longest command, bytes} */
    public int maxCommandBytes() {
        return maxCommandBytes;
    }

    /**
     * Time between the entries by which the log keeps time.
     *
     * @param value milliseconds.
     */
    public C tickIntervalMs(final long value) {
        requireNotConcluded();
        tickIntervalMs = value;
        return self();
    }

    /** {@return time between ticks, milliseconds} */
    public long tickIntervalMs() {
        return tickIntervalMs;
    }

    /** How often a snapshot is made from the journal, and what is kept of snapshots and journal. */
    public C snapshots(final SnapshotSettings value) {
        requireNotConcluded();
        snapshots = value;
        return self();
    }

    /** {@return how often a snapshot is made} */
    public SnapshotSettings snapshots() {
        return snapshots;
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

    /**
     * What the host takes of its machine for itself: the thread that applies the log is pinned, also one that drives the loop by an invoker.
     *
     * @param value CPUs of that thread, and whether memory is locked.
     */
    public C machine(final MachineSettings value) {
        requireNotConcluded();
        machine = value;
        return self();
    }

    /** {@return what the host takes of its machine; default: nothing} */
    public MachineSettings machine() {
        return machine;
    }

    /**
     * Whether newer rules than those in force are agreed to. A server raises its level at start, a cluster once all members agree.
     */
    public C upgradePolicy(final UpgradePolicy value) {
        requireNotConcluded();
        upgradePolicy = value;
        return self();
    }

    /** {@return whether newer rules are agreed to; default: they are} */
    public UpgradePolicy upgradePolicy() {
        return upgradePolicy;
    }

    /** What all threads do when there is nothing to do, by name. */
    public C idleStrategy(final IdleStrategyKind kind) {
        media.idleStrategySupplier(kind::create);
        return idleStrategySupplier(kind::create);
    }

    /**
     * What the host's own threads do when there is nothing to do.
     *
     * @param value makes the strategy; back-off by default.
     */
    public C idleStrategySupplier(final Supplier<IdleStrategy> value) {
        requireNotConcluded();
        idleStrategySupplier = value;
        return self();
    }

    /** {@return what the host's own threads do when idle} */
    public Supplier<IdleStrategy> idleStrategySupplier() {
        return idleStrategySupplier;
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

    /** Ends the time of changes, and checks what needs no other setting. */
    protected final void concludeHost() {
        requireNotConcluded();
        concluded = true;
        require(directory != null, "directory is not set: say where the state shall be kept");
        require(tickIntervalMs > 0, "tickIntervalMs must be positive: " + tickIntervalMs);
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
                maxCommandBytes >= MIN_COMMAND_BYTES && maxCommandBytes <= longest,
                "maxCommandBytes must be between " + MIN_COMMAND_BYTES + " and " + longest + ", which fits into "
                        + where + ": " + maxCommandBytes);
    }

    /** A setting may be changed before the launch only. */
    protected final void requireNotConcluded() {
        if (concluded) {
            throw new IllegalStateException("the context was concluded already: use one for each launch");
        }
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
        return "directory=" + directory + ", limits=" + limits + ", maxCommandBytes=" + maxCommandBytes
                + ", tickIntervalMs=" + tickIntervalMs + ", " + machine + ", " + snapshots + ", " + sessions + ", "
                + media + ", " + journal;
    }
}
