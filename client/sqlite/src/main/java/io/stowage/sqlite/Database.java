package io.stowage.sqlite;

import io.stowage.client.sql.internal.SqlDatabase;
import io.stowage.client.sql.internal.Statements;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.agrona.CloseHelper;
import org.sqlite.SQLiteErrorCode;

/** A SQLite database with a single writer, whose commits are durable. */
final class Database implements SqlDatabase {
    private final TableFiles files;
    private final DirectoryLock lock;
    private final StatementCache statements = new StatementCache();
    private final LogSpace logSpace;
    private Connection connection;
    private final Object databaseKey;
    private Object logKey;

    /** False if the log may end with a commit that failed, or that a killed process did not flush. */
    private boolean isLogDurable;

    /** Whether the current call has tried to commit, so that its failure leaves the outcome unknown. */
    private boolean isCommitSent;

    private Database(final TableFiles files, final DirectoryLock lock, final boolean mayCreate)
            throws IOException, SQLException {
        this.files = files;
        this.lock = lock;
        files.requireOwnLog();
        connection = files.connect(mayCreate);
        try {
            logSpace = new LogSpace(files, this);
            runReclaimingSpace(lock::claim);
            runReclaimingSpace(this::initialize);
            databaseKey = TableFiles.key(files.database());
            logKey = TableFiles.key(files.log());
        } catch (final SQLException | IOException | RuntimeException failure) {
            connection.close();
            throw failure;
        }
    }

    /** Locks the directory and opens its database. */
    static Database open(final Path directory, final boolean mayCreate) throws IOException {
        if (mayCreate) {
            TableFiles.createDirectory(directory.toAbsolutePath());
        }
        // SQLite opens files by name, whatever the path's provider.
        final TableFiles files = new TableFiles(directory.toFile().toPath());
        if (!mayCreate) {
            files.requireDatabase();
        }
        try {
            final DirectoryLock lock = new DirectoryLock(files);
            try {
                lock.acquire();
                return new Database(files, lock, mayCreate);
            } catch (final SQLException | IOException | RuntimeException failure) {
                lock.close();
                throw failure;
            }
        } catch (final SQLException failure) {
            throw files.failure("open", failure);
        }
    }

    private void initialize() throws SQLException {
        execute("BEGIN IMMEDIATE");
        // Version 0.5 has the same format, but fewer tables.
        for (final String statement : SqlDatabase.schema("INTEGER")) {
            execute(statement.replace("CREATE TABLE", "CREATE TABLE IF NOT EXISTS")
                    + (statement.contains("TEXT PRIMARY KEY") ? " WITHOUT ROWID" : ""));
        }
        execute("PRAGMA user_version = " + TableFiles.FORMAT);
        execute("COMMIT");
        query("PRAGMA journal_mode = WAL", row -> true);
        // Marks a database file without extents, and clears the mark in the log. Only a copy without the log shows it.
        if (!exists("SELECT 1 FROM extents")) {
            execute("PRAGMA application_id = " + TableFiles.NEEDS_LOG);
            logSpace.checkpoint("PASSIVE");
            execute("PRAGMA application_id = 0");
        }
    }

    /** Once this process has lost its {@link DirectoryLock POSIX locks}, any reader that exits checkpoints and deletes the log. */
    private void reconnectIfLogWasDeleted() throws SQLException, IOException {
        if (!databaseKey.equals(TableFiles.key(files.database()))) {
            throw new IOException("its database file was deleted or replaced");
        }
        if (connection.isClosed() || !logKey.equals(TableFiles.key(files.log()))) {
            lock.verify();
            statements.clear();
            connection.close();
            connection = files.connect(false);
            logKey = TableFiles.key(files.log());
        }
    }

    @Override
    public void commit(final Transaction transaction) throws IOException {
        isCommitSent = false;
        try {
            runReclaimingSpace(() -> write(transaction));
        } catch (final SQLException | IOException failure) {
            if (failure instanceof SQLException error && error.getErrorCode() == SQLiteErrorCode.SQLITE_READONLY.code) {
                // A connection that was opened while the file was read-only stays so. The next call opens another.
                statements.clear();
                CloseHelper.quietClose(connection);
            }
            final IOException described = files.failure("write", failure);
            if (isCommitSent) {
                throw new UncheckedIOException(described.getMessage(), described);
            }
            throw described;
        }
        logSpace.onCommitted();
    }

    private void write(final Transaction transaction) throws SQLException, IOException {
        reconnectIfLogWasDeleted();
        execute("BEGIN IMMEDIATE");
        lock.verify();
        transaction.run();
        if (!isLogDurable) {
            // Forces a write even if the transaction changes nothing.
            execute("PRAGMA user_version = " + TableFiles.FORMAT);
        }
        logSpace.reserve();
        isCommitSent = true;
        isLogDurable = false;
        execute("COMMIT");
        // Closing the old connection checkpoints a commit that went to a deleted log.
        reconnectIfLogWasDeleted();
        isLogDurable = true;
    }

    /** Runs a step that writes. If the disk is full, this frees the log's space and runs the step once more. */
    private void runReclaimingSpace(final Transaction step) throws SQLException, IOException {
        try {
            runOrRollBack(step);
        } catch (final SQLException failure) {
            if (!LogSpace.isLacking(failure) || !tryReclaim(failure)) {
                throw failure;
            }
            runOrRollBack(step);
        }
    }

    private boolean tryReclaim(final SQLException cause) {
        try {
            return logSpace.reclaim();
        } catch (final SQLException | IOException failure) {
            cause.addSuppressed(failure);
            return false;
        }
    }

    private void runOrRollBack(final Transaction step) throws SQLException, IOException {
        try {
            step.run();
        } catch (final SQLException | IOException | RuntimeException | Error failure) {
            rollBack(failure);
            throw failure;
        }
    }

    private void rollBack(final Throwable cause) {
        try {
            execute("ROLLBACK");
        } catch (final SQLException failure) {
            // After most I/O errors, SQLite has already rolled back.
            cause.addSuppressed(failure);
        }
    }

    @Override
    public <T> T read(final Query<T> query) throws IOException {
        try {
            if (connection.isClosed()) {
                reconnectIfLogWasDeleted();
            }
            return query.run();
        } catch (final SQLException | IOException failure) {
            throw files.failure("read", failure);
        }
    }

    @Override
    public Connection connection() {
        return connection;
    }

    @Override
    public int withStatement(final String sql, final Update update) throws SQLException {
        if (sql.startsWith("PRAGMA")) {
            // Some take effect when they are compiled.
            return SqlDatabase.super.withStatement(sql, update);
        }
        try {
            return update.run(statements.get(connection, sql));
        } catch (final SQLException | RuntimeException | Error failure) {
            // The driver may have finalised the statement, or left rows in its batch.
            statements.clear();
            throw failure;
        }
    }

    @Override
    public String upsert(final String table, final List<String> columns) {
        return "REPLACE INTO " + table + " VALUES (" + Statements.repeat("?", columns.size()) + ")";
    }

    @Override
    public String toString() {
        return files.toString();
    }

    @Override
    public void close() throws IOException {
        statements.clear();
        try (lock) {
            connection.close();
            logSpace.onClosed();
        } catch (final SQLException failure) {
            throw files.failure("close", failure);
        }
    }
}
