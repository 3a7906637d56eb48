package io.stowage.server.journal;

import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.files.OwnerOnly;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.concurrent.EpochClock;
import org.jspecify.annotations.Nullable;

/**
 * An exclusive lock on a data directory. It is an operating system file lock, which is released however the process
 * ends; the {@link MarkFile} only records who the owner is. Not thread-safe once acquired.
 */
public final class JournalDirectoryLock implements AutoCloseable {
    /**
     * Directories that this process owns. POSIX drops all locks of a process on a file when it closes any of its descriptors of
     * that file, so a second attempt in the same process must not even open it.
     */
    private static final Set<Path> OWNED_HERE = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final Path key;
    private final FileChannel channel;
    private final FileLock lock;
    private boolean isCopy;
    private volatile MarkFile mark;
    private boolean isSigned;
    private boolean closed;

    private JournalDirectoryLock(
            final Path directory,
            final Path key,
            final FileChannel channel,
            final FileLock lock,
            final boolean isCopy,
            final MarkFile mark) {
        this.directory = directory;
        this.key = key;
        this.channel = channel;
        this.lock = lock;
        this.isCopy = isCopy;
        this.mark = mark;
    }

    /**
     * Locks a directory, creating it if missing.
     *
     * @param clock supplies the start time recorded in the mark file.
     * @return the lock, to be closed by the caller.
     * @throws JournalException if this or another process has already locked it, it is not writable, or a newer release
     *     wrote it.
     */
    public static JournalDirectoryLock acquire(final Path directory, final EpochClock clock) {
        final Path key;
        try {
            OwnerOnly.createDirectory(directory);
            key = directory.toRealPath();
        } catch (final IOException ex) {
            throw notWritable(directory, ex);
        }
        if (!OWNED_HERE.add(key)) {
            throw inUse(directory);
        }
        boolean acquired = false;
        try {
            final JournalDirectoryLock lock = acquire(directory, key, clock);
            acquired = true;
            return lock;
        } finally {
            if (!acquired) {
                OWNED_HERE.remove(key);
            }
        }
    }

    private static JournalDirectoryLock acquire(final Path directory, final Path key, final EpochClock clock) {
        FileChannel channel = null;
        boolean acquired = false;
        try {
            channel = FileChannel.open(
                    directory.resolve(JournalFiles.LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            final FileLock lock = channel.tryLock();
            if (lock == null) {
                throw inUse(directory);
            }
            final MarkFile before = MarkFile.read(directory);
            final boolean isCopy = before == null || MarkSignature.isCopy(directory, before);
            final MarkFile mark = new MarkFile(
                    before == null ? FeatureLevel.V0_1 : before.level(),
                    ProcessHandle.current().pid(),
                    clock.time(),
                    before == null ? 0 : before.clusterHigh(),
                    before == null ? 0 : before.clusterLow(),
                    before == null ? MarkFile.NOT_CLOSED : before.closedPosition());
            mark.write(directory, before == null);
            if (isCopy) {
                MarkSignature.markAsCopy(directory);
            }
            if (before == null) {
                JournalFiles.forceDirectory(directory);
            }
            acquired = true;
            return new JournalDirectoryLock(directory, key, channel, lock, isCopy, mark);
        } catch (final IOException ex) {
            throw notWritable(directory, ex);
        } finally {
            if (!acquired && channel != null) {
                closeQuietly(channel);
            }
        }
    }

    public Path directory() {
        return directory;
    }

    /**
     * Returns whether the directory was new, copied or restored when it was locked, or its journal has since been found
     * to be possibly missing entries. {@link #sign} clears this only for the next start.
     */
    public boolean isCopy() {
        return isCopy;
    }

    /**
     * Marks the directory as an outdated copy, because its journal may have lost entries. That persists across restarts
     * until {@link #sign} is called.
     */
    void markAsCopy() throws IOException {
        MarkSignature.markAsCopy(directory);
        isCopy = true;
    }

    /**
     * Marks this directory as the original, so that any copy of it is recognised as one at startup. If it is itself a
     * copy, call this once the next chunk ID has been raised past those that may have been assigned since.
     *
     * @throws JournalException if the mark file cannot be written.
     */
    public void sign() {
        try {
            MarkSignature.sign(directory);
            isSigned = true;
        } catch (final IOException ex) {
            throw notWritable(directory, ex);
        }
    }

    /**
     * Returns the current content of the mark file: owning process, cluster ID, feature level, and position of the last
     * clean close.
     */
    public MarkFile mark() {
        return mark;
    }

    /**
     * Records the feature level in the mark file. Call before the log entry that raises it, so that an older release
     * refuses the directory without reading the log.
     *
     * @param level the feature level; a lower one than before is ignored.
     * @throws JournalException if the mark file cannot be written.
     */
    public void level(final int level) {
        if (level > mark.level()) {
            write(mark.withLevel(level), true);
        }
    }

    /**
     * Writes the two halves of the cluster's UUID to the directory's mark file.
     *
     * @throws JournalException if the file cannot be written.
     */
    public void cluster(final long high, final long low) {
        write(mark.withCluster(high, low), true);
    }

    /**
     * Writes to the mark file the log position at which the journal was cleanly closed, or -1 while it is open, so that
     * the next start can detect lost entries.
     */
    void closedPosition(final long position) {
        // This is only a hint, and not worth a flush. It may be stale after a power loss.
        write(mark.withClosedPosition(position), false);
    }

    /** Releases the lock. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            try {
                signAgain();
                lock.release();
            } catch (final IOException ex) {
                throw notWritable(directory, ex);
            } finally {
                closeQuietly(channel);
                OWNED_HERE.remove(key);
            }
        }
    }

    private void signAgain() {
        try {
            if (isSigned) {
                MarkSignature.sign(directory);
            }
        } catch (final IOException ex) {
            // At worst the next start takes the directory for a copy, which is safe.
            return;
        }
    }

    private void write(final MarkFile changed, final boolean isForced) {
        try {
            changed.write(directory, isForced);
            mark = changed;
        } catch (final IOException ex) {
            throw notWritable(directory, ex);
        }
    }

    private static JournalException inUse(final Path directory) {
        final @Nullable MarkFile owner = MarkFile.read(directory);
        final String who = owner == null
                ? "another process"
                : "process " + owner.pid() + " since " + Instant.ofEpochMilli(owner.startTimeMs());
        return new JournalException(directory + " is in use by " + who + "; stop it, or choose another --dir");
    }

    private static JournalException notWritable(final Path directory, final IOException cause) {
        return new JournalException(
                directory + " cannot be written by user " + System.getProperty("user.name") + " (" + cause
                        + "); give it write permission there, or choose another --dir",
                cause);
    }

    private static void closeQuietly(final FileChannel channel) {
        try {
            channel.close();
        } catch (final IOException ex) {
            // The descriptor is gone either way, and with it the lock: nothing is left to do.
            return;
        }
    }
}
