package io.stowage.server.snapshot;

import io.stowage.engine.Engine;
import io.stowage.engine.state.Limits;
import io.stowage.server.replay.JournalReplay;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot that a client downloads as a backup. It is made by replaying the host's journal into a second engine, so clients are not paused. A host keeps
 * one at a time, until its last byte is read or the next one is made. Thread-safe.
 */
public final class OutgoingBackup implements AutoCloseable {
    private static final long JOURNAL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Path directory;
    private final Path file;
    private volatile @Nullable SnapshotFile current;

    public OutgoingBackup(final Path directory) {
        this.directory = directory;
        this.file = directory.resolve("outgoing-backup.bin");
    }

    /**
     * Writes a snapshot for a client to download, by replaying the journal into a second engine. Replaces any previous
     * one.
     *
     * @param position the log position that it must include; this waits up to ten seconds for a member's journal, which
     *     may lag.
     * @throws SnapshotException if the journal does not reach the position, or the file cannot be written.
     */
    public synchronized SnapshotFile make(final Limits limits, final long position) {
        close();
        try (Engine engine = new SnapshotStore(directory).restore(limits).engine()) {
            final long deadlineNs = System.nanoTime() + JOURNAL_TIMEOUT_NS;
            // A journal that has just been replaced is empty, and its snapshot is enough.
            while (engine.position() < position) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new SnapshotException("the leader's journal ends at position " + engine.position()
                            + ", but its state is at " + position + "; check its free disk space and its log");
                }
                LockSupport.parkNanos(PAUSE_NS);
                JournalReplay.run(directory, engine);
            }
            final SnapshotFile made = SnapshotStore.publish(engine, file);
            current = made;
            return made;
        }
    }

    /**
     * Reads up to {@code maxBytes} bytes of the backup file from {@code offset}, and deletes the file after its last
     * byte. Returns null if the offset is outside it, or there is no backup taken at log position {@code position}.
     */
    public synchronized byte @Nullable [] read(final long position, final long offset, final int maxBytes) {
        final SnapshotFile kept = current;
        if (kept == null || kept.position() != position || offset < 0 || offset >= kept.bytes()) {
            return null;
        }
        final byte[] piece = new byte[(int) Math.min(maxBytes, kept.bytes() - offset)];
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            in.seek(offset);
            in.readFully(piece);
        } catch (final IOException e) {
            throw new SnapshotException(file + " cannot be read (" + e + ")", e);
        }
        if (offset + piece.length == kept.bytes()) {
            close();
        }
        return piece;
    }

    @Override
    public void close() {
        current = null;
        try {
            Files.deleteIfExists(file);
        } catch (final IOException e) {
            throw new SnapshotException(file + " cannot be deleted (" + e + ")", e);
        }
    }
}
