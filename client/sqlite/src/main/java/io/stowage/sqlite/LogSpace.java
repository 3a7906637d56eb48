package io.stowage.sqlite;

import io.stowage.client.sql.internal.Statements;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.SplittableRandom;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Makes sure that the disk space of the write-ahead log can be freed. A checkpoint frees it by copying the log into the
 * database file, but not while a reader needs the old state. The log grows meanwhile, and may fill the disk.
 *
 * <p>SQLite makes checkpoints only after a successful commit, so it never recovers from that by itself. A checkpoint also
 * needs space for the pages that the database has gained. A <i>reserve</i> file holds that space for it.
 */
final class LogSpace {
    private static final int RESERVE_STEP_BYTES = 128 << 10;

    private final TableFiles files;
    private final Statements database;
    private final long pageBytes;

    /** The size of the database file after the last complete checkpoint. A partial one leaves holes in the file. */
    private long checkpointedBytes;

    LogSpace(final TableFiles files, final Statements database) throws SQLException {
        this.files = files;
        this.database = database;
        pageBytes = TableFiles.pragma(database, "page_size");
        checkpointedBytes = databaseBytes();
    }

    /** Returns whether a failure may be due to a full disk. SQLite reports an exceeded quota as a failed write. */
    static boolean isLacking(final SQLException failure) {
        return failure instanceof SQLiteException error
                && switch (error.getResultCode()) {
                    case SQLITE_FULL, SQLITE_IOERR_WRITE, SQLITE_IOERR_SHMSIZE -> true;
                    default -> false;
                };
    }

    /** Makes a failed write of another file count as a lack of space, because the JDK gives no error code for it. */
    static SQLException lacking(final String message, final IOException cause) {
        final SQLException failure = new SQLiteException(message, SQLiteErrorCode.SQLITE_FULL);
        failure.initCause(cause);
        return failure;
    }

    /** Reserves the space that a checkpoint will need if the current transaction commits. */
    void reserve() throws SQLException {
        final long growth = TableFiles.pragma(database, "page_count") * pageBytes - checkpointedBytes;
        final long needed = Math.ceilDiv(Math.max(0, growth), RESERVE_STEP_BYTES) * RESERVE_STEP_BYTES;
        final long reserved = files.reserve().toFile().length();
        // A moderate surplus stays, because the database will probably grow again.
        if (reserved < needed || reserved - needed > TableFiles.MAX_IDLE_LOG_BYTES) {
            try {
                resizeReserve(reserved, needed);
            } catch (final IOException failure) {
                throw lacking("its disk is full or fails: " + failure.getMessage(), failure);
            }
        }
    }

    private void resizeReserve(final long fromBytes, final long toBytes) throws IOException {
        // Unlike a channel, this is not closed by an interrupt.
        try (RandomAccessFile file = new RandomAccessFile(files.reserve().toFile(), "rw")) {
            // A file system that compresses would give zeros no space.
            final SplittableRandom random = new SplittableRandom();
            final byte[] step = new byte[RESERVE_STEP_BYTES];
            try {
                file.seek(fromBytes);
                while (file.getFilePointer() < toBytes) {
                    random.nextBytes(step);
                    file.write(step);
                }
            } catch (final IOException failure) {
                file.setLength(fromBytes);
                throw failure;
            }
            file.setLength(toBytes);
        }
    }

    /** Empties an oversized log as soon as no reader needs it, and notes the growth of the database file. */
    void onCommitted() {
        try {
            if (files.log().toFile().length() > TableFiles.MAX_IDLE_LOG_BYTES) {
                checkpoint("TRUNCATE");
            } else if (databaseBytes() != checkpointedBytes) {
                checkpoint("PASSIVE");
            }
        } catch (final SQLException ignored) {
            // The commit is durable in the log, and the next one tries again.
        }
    }

    /** Frees the space of the log and the reserve. Returns false if a reader still needs the log. */
    boolean reclaim() throws SQLException, IOException {
        try {
            if (!checkpoint("TRUNCATE")) {
                return false;
            }
        } catch (final SQLException failure) {
            if (!isLacking(failure) || !Files.deleteIfExists(files.reserve())) {
                throw failure;
            }
            return checkpoint("TRUNCATE");
        }
        Files.deleteIfExists(files.reserve());
        return true;
    }

    /** Returns whether the checkpoint is complete. It does not wait for readers, because changes would wait with it. */
    boolean checkpoint(final String mode) throws SQLException {
        final SQLiteConnection connection = database.connection().unwrap(SQLiteConnection.class);
        final int timeoutMs = connection.getBusyTimeout();
        connection.setBusyTimeout(0);
        try {
            // The columns say whether it was blocked, how many pages the log has, and how many of them are copied.
            final boolean isComplete = database.query(
                            "PRAGMA wal_checkpoint(" + mode + ")",
                            row -> row.getInt(1) == 0 && row.getLong(2) == row.getLong(3))
                    .getFirst();
            if (isComplete) {
                checkpointedBytes = databaseBytes();
            }
            return isComplete;
        } finally {
            connection.setBusyTimeout(timeoutMs);
        }
    }

    /** The last connection to close deletes the log. If that was another's, the reserve stays for the next start. */
    void onClosed() {
        if (Files.notExists(files.log())) {
            final boolean _ = files.reserve().toFile().delete();
        }
    }

    private long databaseBytes() {
        return files.database().toFile().length();
    }
}
