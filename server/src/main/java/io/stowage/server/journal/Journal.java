package io.stowage.server.journal;

import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.config.SyncLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.agrona.BitUtil;
import org.agrona.ErrorHandler;
import org.agrona.LangUtil;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.SystemEpochClock;
import org.jspecify.annotations.Nullable;

/**
 * A journal that this process owns. It is opened and recovered, replayed, and then appended to.
 *
 * <pre>{@code
 * try (Journal journal = Journal.open(new Journal.Context().directory(dir))) {
 *     try (JournalReader reader = journal.reader(snapshotPosition)) {
 *         while (reader.poll(handler) > 0) {}
 *     }
 *     JournalAppender appender = journal.appender();
 * }
 * }</pre>
 *
 * <p>The journal and its appender are confined to one thread; each reader may use another. Read-only tools use
 * {@link JournalReader#open}, {@link JournalStat} and {@link JournalVerifier}, which also work while a server is
 * running.
 */
public final class Journal implements AutoCloseable {
    private final Context context;
    private final JournalDirectoryLock lock;
    private final RecoveryReport recovery;
    private final MarkFile previous;
    private @Nullable JournalAppender appender;
    private boolean closed;
    private volatile boolean isGivenUp;

    private Journal(final Context context, final JournalDirectoryLock lock, final RecoveryReport recovery) {
        this.context = context;
        this.lock = lock;
        this.recovery = recovery;
        this.previous = lock.mark();
    }

    /**
     * Locks the directory and recovers its journal, or creates one. The caller should log any truncation that
     * {@link #recovery()} reports.
     *
     * @param context the settings, which are concluded here.
     * @throws JournalDamagedException if the journal is damaged before its tail.
     * @throws JournalException if the directory is in use, is not writable, or was written by a newer release.
     */
    public static Journal open(final Context context) {
        context.conclude();
        final JournalDirectoryLock held = context.lock();
        final JournalDirectoryLock lock =
                held == null ? JournalDirectoryLock.acquire(context.directory(), context.epochClock()) : held;
        boolean opened = false;
        try {
            final Journal journal = new Journal(
                    context, lock, JournalRecovery.recover(lock, context.firstPosition(), context.durablePosition()));
            opened = true;
            return journal;
        } finally {
            if (!opened && held == null) {
                lock.close();
            }
        }
    }

    /**
     * Renames a data directory's journal so that it is no longer used, and returns the new path.
     *
     * @param lock the lock on the directory, whose journal must not be open.
     * @param position a log position, used only in the new name.
     * @throws JournalException if it cannot be renamed.
     */
    public static Path setAside(final JournalDirectoryLock lock, final long position) {
        return JournalFiles.setAside(lock.directory(), position);
    }

    /** Returns the result of recovery: where the log continues, and what was truncated. */
    public RecoveryReport recovery() {
        return recovery;
    }

    /**
     * Returns whether the log is shorter than at its last clean close. In that case acknowledged entries are missing,
     * which a crash cannot explain.
     */
    public boolean lostSinceClose() {
        return previous.closedPosition() > recovery.position();
    }

    /**
     * Returns the directory lock, through which the host updates the mark file. The journal closes it unless the caller
     * supplied it.
     */
    public JournalDirectoryLock lock() {
        return lock;
    }

    /**
     * Opens a reader.
     *
     * @param fromPosition the position of the last entry to skip, or 0 to read all.
     * @return the reader, to be closed by the caller.
     */
    public JournalReader reader(final long fromPosition) {
        return JournalReader.open(context.directory(), fromPosition);
    }

    /**
     * Returns the journal's only appender, which is closed with the journal. The first call creates a new Chronicle
     * Queue in its own subdirectory, which takes some 100 ms in a cold process.
     *
     * @throws JournalException if that cannot be created.
     */
    public JournalAppender appender() {
        if (closed) {
            throw new IllegalStateException("the journal is closed");
        }
        if (appender == null) {
            appender = start();
        }
        return appender;
    }

    /**
     * Marks the journal as failed after a flush elsewhere has failed. Closing then records no clean close and does not
     * flush, because a second flush may succeed without writing anything. Thread-safe.
     */
    public void giveUp() {
        isGivenUp = true;
    }

    /**
     * Flushes and closes the journal and records a clean close, unless it has failed or no appender was created.
     * Releases the directory lock unless the caller supplied it.
     */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            if (appender != null) {
                if (isGivenUp) {
                    appender.markFailed();
                }
                appender.close();
                if (!appender.isFailed()) {
                    // With SyncLevel.PROCESS, the files before the last have not been flushed yet.
                    JournalDurability.force(context.directory(), recovery.position(), context.cycleForce());
                    UnsyncedRun.end(context.directory());
                    lock.closedPosition(appender.position());
                }
            }
        } finally {
            if (context.lock() == null) {
                lock.close();
            }
        }
    }

    private JournalAppender start() {
        final Path run = JournalFiles.runDirectory(context.directory(), recovery.nextCycle());
        try {
            Files.createDirectories(run);
            JournalFiles.forceDirectory(JournalFiles.journalDirectory(context.directory()));
            JournalFiles.forceDirectory(context.directory());
            if (recovery.position() > context.durablePosition()) {
                // A killed run may have left its files in the page cache, and this one builds on them.
                JournalDurability.force(context.directory(), context.durablePosition());
            }
            if (context.syncLevel() == SyncLevel.PROCESS) {
                UnsyncedRun.begin(context.directory(), recovery.position());
            } else {
                UnsyncedRun.end(context.directory());
            }
            lock.closedPosition(MarkFile.NOT_CLOSED);
            final CycleWriter writer = new CycleWriter(
                    run,
                    recovery.nextCycle(),
                    context.blockBytes(),
                    canAllocate(),
                    context.syncLevel() == SyncLevel.BATCH ? null : PageAdvice.in(run),
                    context.cycleForce(),
                    context.errorHandler());
            return new JournalAppender(context, recovery, writer);
        } catch (final IOException ex) {
            throw new JournalException(
                    run + " cannot be created (" + ex + "); make the directory writable and give it free space", ex);
        }
    }

    /**
     * Returns whether preallocation is enabled and the file system supports it, by trying it on a block that already
     * exists. This also links the native call before the first commit.
     */
    private boolean canAllocate() throws IOException {
        return context.reserveBytes() > 0
                && BlockAllocation.allocate(context.directory().resolve(JournalFiles.MARK_FILE), 0, 1);
    }

    /**
     * The settings of a journal, with fluent setters and sizes in bytes. {@link Journal#open} validates them, and
     * accepts each instance only once.
     */
    public static final class Context {
        private static final long BLOCK_BYTES_MIN = 64L << 10;
        private static final long FILE_BYTES_MAX = Integer.MAX_VALUE;
        private static final int BLOCK_SHARE_OF_BATCH = 4;
        private static final int PAGE_LENGTH = 4096;

        private final HostConfig config;
        private @Nullable Path directory;
        private EpochClock epochClock = SystemEpochClock.INSTANCE;
        private ErrorHandler errorHandler = LangUtil::rethrowUnchecked;
        private CycleForce cycleForce = CycleForce.SYSTEM;
        private long firstPosition;
        private long durablePosition;
        private @Nullable JournalDirectoryLock lock;
        private boolean concluded;

        /** Creates a context with default settings. The directory must still be set. */
        public Context() {
            this(new HostConfig());
        }

        /** Creates a context backed by a host's {@code journal.*} keys, which {@link Key} documents. */
        public Context(final HostConfig config) {
            this.config = config;
        }

        /**
         * Returns a copy of these settings with which a journal can be opened again, since each instance may be used
         * only once.
         */
        public Context copy() {
            final Context copied = new Context(config.copy());
            copied.directory = directory;
            copied.epochClock = epochClock;
            copied.errorHandler = errorHandler;
            copied.cycleForce = cycleForce;
            copied.firstPosition = firstPosition;
            copied.durablePosition = durablePosition;
            copied.lock = lock;
            return copied;
        }

        /**
         * Validates the settings, which must not be changed afterwards.
         *
         * @throws IllegalArgumentException if they are invalid or inconsistent; the message names them.
         */
        public Context conclude() {
            if (concluded) {
                throw new IllegalStateException("the context was already used: create one for each journal");
            }
            concluded = true;
            final long cycleBytes = cycleBytes();
            final long blockBytes = blockBytes();
            final int maxBatchBytes = maxBatchBytes();
            final long reserveBytes = reserveBytes();
            check(directory != null, "directory is not set: specify the journal directory");
            check(cycleBytes > 0, "cycleBytes must be positive: " + cycleBytes);
            check(
                    firstPosition >= 0 && BitUtil.isAligned(firstPosition, Long.BYTES),
                    "firstPosition must be that of an entry, a multiple of 8: " + firstPosition);
            check(maxBatchBytes >= PAGE_LENGTH, "maxBatchBytes must be at least " + PAGE_LENGTH + ": " + maxBatchBytes);
            check(reserveBytes >= 0, "reserveBytes must not be negative: " + reserveBytes);
            check(minFreeBytes() >= 0, "minFreeBytes must not be negative: " + minFreeBytes());
            check(
                    blockBytes >= BLOCK_BYTES_MIN && Long.bitCount(blockBytes) == 1,
                    "blockBytes must be a power of two of at least " + BLOCK_BYTES_MIN + ": " + blockBytes);
            check(
                    maxBatchBytes + PAGE_LENGTH <= blockBytes / BLOCK_SHARE_OF_BATCH,
                    "maxBatchBytes (" + maxBatchBytes + ") must be less than a quarter of blockBytes (" + blockBytes
                            + ")");
            check(
                    2 * cycleBytes + 2 * blockBytes + reserveBytes <= FILE_BYTES_MAX,
                    "cycleBytes (" + cycleBytes
                            + "), with blockBytes and reserveBytes, makes cycle files too long to map");
            return this;
        }

        /** Sets the data directory, in which the journal has a subdirectory. It is created if missing. */
        public Context directory(final Path path) {
            this.directory = path;
            return this;
        }

        /** Returns the data directory. */
        public Path directory() {
            return Objects.requireNonNull(directory, "directory is not set: specify the journal directory");
        }

        /**
         * Sets the position at which a new journal starts, when a snapshot holds the earlier state. It is ignored if
         * the journal has entries.
         *
         * @param position the position of the last entry that the journal will not contain; 0 by default.
         */
        public Context firstPosition(final long position) {
            this.firstPosition = position;
            return this;
        }

        /** Returns the position at which a new journal starts. */
        public long firstPosition() {
            return firstPosition;
        }

        /**
         * Sets the position up to which the journal is known to be flushed, for example for a snapshot. Recovery does
         * not attribute earlier damage to a power cut.
         */
        public Context durablePosition(final long position) {
            this.durablePosition = position;
            return this;
        }

        long durablePosition() {
            return durablePosition;
        }

        /** Supplies a directory lock that the caller already holds. Closing the journal does not release it. */
        public Context lock(final JournalDirectoryLock held) {
            this.lock = held;
            return this;
        }

        @Nullable
        JournalDirectoryLock lock() {
            return lock;
        }

        public Context syncLevel(final SyncLevel level) {
            config.set(Key.JOURNAL_SYNC, level);
            return this;
        }

        public SyncLevel syncLevel() {
            return config.choice(Key.JOURNAL_SYNC, SyncLevel.class);
        }

        public Context cycleBytes(final long bytes) {
            config.set(Key.JOURNAL_CYCLE_BYTES, bytes);
            return this;
        }

        public long cycleBytes() {
            return config.number(Key.JOURNAL_CYCLE_BYTES);
        }

        public Context blockBytes(final long bytes) {
            config.set(Key.JOURNAL_BLOCK_BYTES, bytes);
            return this;
        }

        public long blockBytes() {
            return config.number(Key.JOURNAL_BLOCK_BYTES);
        }

        public Context maxBatchBytes(final int bytes) {
            config.set(Key.JOURNAL_MAX_BATCH_BYTES, bytes);
            return this;
        }

        public int maxBatchBytes() {
            return config.smallNumber(Key.JOURNAL_MAX_BATCH_BYTES);
        }

        public Context reserveBytes(final long bytes) {
            config.set(Key.JOURNAL_RESERVE_BYTES, bytes);
            return this;
        }

        public long reserveBytes() {
            return config.number(Key.JOURNAL_RESERVE_BYTES);
        }

        public Context minFreeBytes(final long bytes) {
            config.set(Key.JOURNAL_MIN_FREE_BYTES, bytes);
            return this;
        }

        public long minFreeBytes() {
            return config.number(Key.JOURNAL_MIN_FREE_BYTES);
        }

        /** Sets the clock for the start time in the mark file. */
        public Context epochClock(final EpochClock clock) {
            this.epochClock = clock;
            return this;
        }

        /** Returns the clock for the start time in the mark file. */
        public EpochClock epochClock() {
            return epochClock;
        }

        /** Sets the handler for non-fatal errors. Fatal errors are thrown. */
        public Context errorHandler(final ErrorHandler handler) {
            this.errorHandler = handler;
            return this;
        }

        /** Returns the handler for non-fatal errors. */
        public ErrorHandler errorHandler() {
            return errorHandler;
        }

        Context cycleForce(final CycleForce force) {
            this.cycleForce = force;
            return this;
        }

        CycleForce cycleForce() {
            return cycleForce;
        }

        private static void check(final boolean condition, final String message) {
            if (!condition) {
                throw new IllegalArgumentException(message);
            }
        }
    }
}
