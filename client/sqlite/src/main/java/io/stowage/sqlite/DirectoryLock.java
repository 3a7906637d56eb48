package io.stowage.sqlite;

import io.stowage.client.sql.internal.Statements;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.UUID;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;

/**
 * Admits one writer to a table's directory. It locks a separate, empty database, so that backups can read the real one.
 *
 * <p>A process loses its POSIX locks on a file when it closes any descriptor of it, as it does by copying the directory.
 * The file {@code owner} therefore names the writer too. A second process is refused if it sees that the first has the
 * lock file open. If it cannot see that, as from another container, it becomes the owner and the first is fenced.
 */
final class DirectoryLock implements AutoCloseable {
    private static final String PID = Long.toString(ProcessHandle.current().pid());

    private final String owner = PID + " " + UUID.randomUUID();
    private final Path lockFile;
    private final Path ownerFile;
    private final Connection lock;

    DirectoryLock(final TableFiles files) throws SQLException {
        lockFile = files.directory().resolve("lock");
        ownerFile = files.directory().resolve("owner");
        final SQLiteConfig config = new SQLiteConfig();
        config.setBusyTimeout(0);
        config.setTransactionMode(SQLiteConfig.TransactionMode.EXCLUSIVE);
        lock = TableFiles.connect(config, lockFile);
    }

    /** Takes the lock. It writes nothing, so it also works on a full disk. */
    void acquire() throws SQLException, IOException {
        try {
            final Statements statements = () -> lock;
            statements.query("PRAGMA journal_mode = MEMORY", row -> true);
            lock.setAutoCommit(false);
        } catch (final SQLException failure) {
            throw failure.getErrorCode() == SQLiteErrorCode.SQLITE_BUSY.code
                    ? new SQLException("it is already open in this or another process", failure)
                    : failure;
        }
        final String pid = Files.exists(ownerFile) ? recordedOwner().split(" ", -1)[0] : PID;
        if (!isThisProcess(pid) && hasLockFileOpen(pid)) {
            throw new SQLException("it is already open in process " + pid);
        }
    }

    /** Names this process as the owner, which fences any earlier one. */
    void claim() throws SQLException {
        try {
            DurableFiles.replace(ownerFile, owner);
        } catch (final IOException failure) {
            throw LogSpace.lacking(FileErrors.describe(failure), failure);
        }
    }

    /** Threads take their IDs from the same range, and each has an entry in {@code /proc} with this process's files. */
    private static boolean isThisProcess(final String pid) {
        return pid.equals(PID) || new File("/proc/self/task", pid).exists();
    }

    private boolean hasLockFileOpen(final String pid) {
        for (final File descriptor :
                Objects.requireNonNullElse(new File("/proc/" + pid + "/fd").listFiles(), new File[0])) {
            try {
                if (Files.isSameFile(descriptor.toPath(), lockFile)) {
                    return true;
                }
            } catch (final IOException ignored) {
                // The descriptor was closed meanwhile, or is not ours to inspect.
            }
        }
        return false;
    }

    void verify() throws SQLException, IOException {
        if (lock.isClosed() || !owner.equals(recordedOwner())) {
            throw new SQLException(lock.isClosed() ? "it is closed" : "another process has opened it");
        }
    }

    private String recordedOwner() throws IOException {
        return Files.readString(ownerFile, StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() throws SQLException {
        lock.close();
    }
}
