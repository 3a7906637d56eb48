package io.stowage.store;

import io.stowage.store.JournalCycle.Place;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Changes segment files through the {@link Journal}. A write is applied to its file once its record is durable. A
 * checkpoint flushes those files and restarts the journal. Requests share a lock, which a checkpoint or replay takes
 * exclusively. Thread-safe.
 */
final class AtomicWrites implements Closeable {
    private static final long MIN_JOURNAL_BYTES = 256 << 10;

    /** A journal that fills up is doubled until it has this size. */
    private static final long AMPLE_JOURNAL_BYTES = 16 << 20;

    private enum State {
        /** Each file has all its records. */
        SOUND,
        /** A write or flush has failed. The files that have records cannot be trusted until the journal is replayed. */
        IN_DOUBT,
        CLOSED
    }

    interface Action<T extends @Nullable Object> {
        T run() throws IOException;
    }

    private final SegmentDirectory directory;
    private final JournalCycle cycle;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private volatile Journal journal;
    private volatile State state = State.IN_DOUBT;

    AtomicWrites(final SegmentDirectory directory) throws IOException {
        this.directory = directory;
        cycle = new JournalCycle(directory);
        journal = directory.openJournal();
        try {
            replay();
            reserve(MIN_JOURNAL_BYTES);
        } catch (final IOException | RuntimeException failure) {
            closeFiles();
            throw failure;
        }
    }

    /** Runs an action while a segment's file has all its records. */
    <T extends @Nullable Object> T access(final SegmentName name, final Action<T> action) throws IOException {
        final Lock shared = lockShared();
        try {
            if (state == State.SOUND || !cycle.contains(name)) {
                return action.run();
            }
        } finally {
            shared.unlock();
        }
        return exclusively(action);
    }

    /** Runs an action while all files have their records, and no other request runs. */
    <T extends @Nullable Object> T exclusively(final Action<T> action) throws IOException {
        lock.writeLock().lock();
        try {
            checkOpen();
            if (state == State.IN_DOUBT) {
                closeFiles();
                journal = directory.openJournal();
                replay();
            }
            return action.run();
        } finally {
            lock.writeLock().unlock();
        }
    }

    void commit(final RedoRecord redo) throws IOException {
        final Place place = admit(redo);
        try {
            journal.write(place.offset(), redo);
            redo.applyTo(place.file());
        } catch (final IOException | RuntimeException | Error failure) {
            state = State.IN_DOUBT;
            throw failure;
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Finds a place for a record, and returns with the shared lock. */
    private Place admit(final RedoRecord redo) throws IOException {
        final Lock shared = lockShared();
        Place place = null;
        try {
            place = state == State.SOUND ? cycle.tryAdd(redo, journal.capacityBytes()) : null;
        } finally {
            if (place == null) {
                shared.unlock();
            }
        }
        return place != null
                ? place
                : exclusively(() -> {
                    final Place made = makePlace(redo);
                    shared.lock();
                    return made;
                });
    }

    private Place makePlace(final RedoRecord redo) throws IOException {
        // Another thread may have made the checkpoint.
        final Place place = cycle.tryAdd(redo, journal.capacityBytes());
        if (place != null) {
            return place;
        }
        if (cycle.usedBytes() + redo.journalBytes() > journal.capacityBytes()) {
            try {
                journal.grow(Math.min(2 * journal.capacityBytes(), AMPLE_JOURNAL_BYTES));
            } catch (final IOException _) {
                // On a full disk, checkpoints are more frequent. Any other fault fails this one.
            }
        }
        checkpoint(redo.journalBytes());
        return cycle.add(redo);
    }

    /** Makes sure that a record of this size fits, even when the disk is full. */
    void reserve(final long journalBytes) throws IOException {
        if (journalBytes > journal.capacityBytes()) {
            exclusively(() -> checkpoint(journalBytes));
        }
    }

    /** Removes a segment's records, which must never be replayed into a new file of its name, or into space that was freed. */
    void discardRecords(final SegmentName name) throws IOException {
        if (cycle.contains(name)) {
            exclusively(() -> checkpoint(0));
        }
    }

    /** Needs neither space nor a replay, so it can remove what keeps a replay from succeeding. */
    void delete(final SegmentName name) throws IOException {
        final Lock shared = lockShared();
        try {
            directory.delete(name);
            cycle.onDeleted(name);
        } finally {
            shared.unlock();
        }
    }

    private void replay() throws IOException {
        journal.replay(redo -> {
            try {
                redo.applyTo(cycle.add(redo).file());
            } catch (final NoSuchFileException _) {
                // The segment was deleted after this write.
            }
        });
        directory.flush();
        checkpoint(0);
    }

    /** Begins a cycle with at least this much space. */
    private @Nullable Void checkpoint(final long journalBytes) throws IOException {
        state = State.IN_DOUBT;
        cycle.flushFiles();
        journal.grow(journalBytes);
        journal.restart();
        cycle.clear();
        state = State.SOUND;
        return null;
    }

    private Lock lockShared() throws IOException {
        lock.readLock().lock();
        if (state == State.CLOSED) {
            lock.readLock().unlock();
            checkOpen();
        }
        return lock.readLock();
    }

    private void checkOpen() throws IOException {
        if (state == State.CLOSED) {
            throw new IOException("the storage in " + directory + " is closed");
        }
    }

    private void closeFiles() {
        cycle.closeFiles();
        CloseHelper.quietClose(journal);
    }

    @Override
    public void close() throws IOException {
        lock.writeLock().lock();
        try {
            if (state == State.SOUND) {
                checkpoint(0);
            }
        } finally {
            state = State.CLOSED;
            closeFiles();
            lock.writeLock().unlock();
        }
    }
}
