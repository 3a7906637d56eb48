package io.stowage.server.journal;

import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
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
 * A journal that this process owns: opened, recovered, replayed, then appended to.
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
 * <p>Single-threaded, with its appender; readers may live on other threads, one each. Tools that only look use {@link
 * JournalReader#open}, {@link JournalStat} and {@link JournalVerifier}, on a live directory too.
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
     * Takes the directory and recovers the journal in it, which is created if there is none. What was cut off, if anything,
     * stands in {@link #recovery()}, and is for the host to log.
     *
     * @param context of the journal; concluded here.
     * @throws JournalDamagedException if the middle of the journal is damaged.
     * @throws JournalException        if the directory is in use, cannot be written, or belongs to a newer release.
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
     * Puts the journal of a directory out of the way, under another name in the same directory, where nobody looks for it.
     *
     * @param lock on the directory, in which no journal is open.
     * @throws JournalException if it cannot be moved.
     */
    public static Path setAside(final JournalDirectoryLock lock, final long position) {
        return JournalFiles.setAside(lock.directory(), position);
    }

    /** What the opening found: where the log goes on, and what was cut off. */
    public RecoveryReport recovery() {
        return recovery;
    }

    /**
     * Whether the log is shorter than when it was last closed in order: then what was cut off had been acknowledged, and no
     * crash explains it.
     *
     * @return true if acknowledged entries are gone.
     */
    public boolean lostSinceClose() {
        return previous.closedPosition() > recovery.position();
    }

    /**
     * The lock on the directory, for the host to write its cluster into the mark.
     *
     * @return the lock, which the journal closes unless it was given one.
     */
    public JournalDirectoryLock lock() {
        return lock;
    }

    /**
     * Reads the journal from a position on.
     *
     * @param fromPosition of the last entry that is known already; 0 for all.
     * @return a reader, to be closed by the caller.
     */
    public JournalReader reader(final long fromPosition) {
        return JournalReader.open(context.directory(), fromPosition);
    }

    /**
     * The appender. The first call starts a run: a Chronicle Queue of its own, which takes some 100 ms in a cold process.
     *
     * @return the one appender of this journal, which the journal closes.
     * @throws JournalException if the run cannot be started.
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
     * Somebody else could not force what was written: closing must not try again, for that may succeed without having written anything, nor
     * note an end in order. Any thread.
     */
    public void giveUp() {
        isGivenUp = true;
    }

    /** Closes the appender and gives the directory back. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            if (appender != null) {
                if (isGivenUp) {
                    appender.giveUp();
                }
                appender.close();
                if (!appender.isFailed()) {
                    // A level below forces no file before the last.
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

    /** Tries on a block that is there anyway, which also gets the first call's linking out of the way of the first commit. */
    private boolean canAllocate() throws IOException {
        return context.reserveBytes() > 0
                && BlockAllocation.allocate(context.directory().resolve(JournalFiles.MARK_FILE), 0, 1);
    }

    /** Settings of a journal. Fluent; concluded once, by {@link Journal#open}. Sizes in bytes. */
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

        /** With the defaults, and no directory yet. */
        public Context() {
            this(new HostConfig());
        }

        /** With the keys {@code journal.*} of a host, which {@link Key} explains. */
        public Context(final HostConfig config) {
            this.config = config;
        }

        /** The same settings again, for a journal that is opened a second time. */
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
         * Checks the settings; they may not be changed afterwards.
         *
         * @throws IllegalArgumentException if settings do not fit together, naming them.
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

        /** Directory of the server, in which the journal has its own; created if it is not there. */
        public Context directory(final Path path) {
            this.directory = path;
            return this;
        }

        /** Directory of the server. */
        public Path directory() {
            return Objects.requireNonNull(directory, "directory is not set: specify the journal directory");
        }

        /**
         * Where the log begins, if the directory has none yet: behind the state that something else holds, a snapshot. A journal
         * that has entries keeps its own beginning.
         *
         * @param position of the last entry that the journal will not have; 0 by default.
         */
        public Context firstPosition(final long position) {
            this.firstPosition = position;
            return this;
        }

        /** Where the log begins, if the directory has none yet: position. */
        public long firstPosition() {
            return firstPosition;
        }

        /** Up to where the journal is known to have been synced, as for a snapshot. No power cut explains damage before it. */
        public Context durablePosition(final long position) {
            this.durablePosition = position;
            return this;
        }

        long durablePosition() {
            return durablePosition;
        }

        /**
         * The lock on the directory, where the caller has taken it already. It stays the caller's when the journal is closed.
         */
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

        /**
         * Clock for the start time in the mark file.
         *
         * @param clock in ms since 1970.
         */
        public Context epochClock(final EpochClock clock) {
            this.epochClock = clock;
            return this;
        }

        /** Clock for the start time in the mark file. */
        public EpochClock epochClock() {
            return epochClock;
        }

        /** Takes what does not stop the journal; what does is thrown. */
        public Context errorHandler(final ErrorHandler handler) {
            this.errorHandler = handler;
            return this;
        }

        /** Takes what does not stop the journal. */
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
