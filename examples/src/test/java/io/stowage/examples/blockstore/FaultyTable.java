package io.stowage.examples.blockstore;

import io.stowage.client.sql.SqlExtentTable;
import io.stowage.client.sql.internal.SqlDatabase;
import io.stowage.client.sql.internal.Statements;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** A SQL table in memory, whose commits a test can stall or fail. */
final class FaultyTable extends SqlExtentTable {
    private final Database database;

    private FaultyTable(final Database database) throws IOException {
        super(database, REMEMBERED_DELETIONS);
        this.database = database;
    }

    static FaultyTable create() throws IOException, SQLException {
        final Database database = new Database();
        for (final String statement : SqlDatabase.schema("INTEGER")) {
            database.execute(statement);
        }
        database.connection.setAutoCommit(false);
        return new FaultyTable(database);
    }

    void stall() {
        database.mayCommit = new CompletableFuture<>();
    }

    void fail() {
        database.mayCommit = CompletableFuture.completedFuture(false);
    }

    void recover() {
        final CompletableFuture<Boolean> stalled = database.mayCommit;
        database.mayCommit = CompletableFuture.completedFuture(true);
        stalled.complete(true);
    }

    int failedCommits() {
        return database.failedCommits.get();
    }

    private static final class Database implements SqlDatabase {
        private final Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        private final AtomicInteger failedCommits = new AtomicInteger();
        private volatile CompletableFuture<Boolean> mayCommit = CompletableFuture.completedFuture(true);

        Database() throws SQLException {}

        @Override
        public void commit(final Transaction transaction) throws IOException {
            if (!mayCommit.join()) {
                failedCommits.incrementAndGet();
                throw new IOException("the database is down");
            }
            read(() -> {
                transaction.run();
                connection.commit();
                return true;
            });
        }

        @Override
        public <T> T read(final Query<T> query) throws IOException {
            try {
                return query.run();
            } catch (final SQLException failure) {
                throw new IOException(failure);
            }
        }

        @Override
        public Connection connection() {
            return connection;
        }

        @Override
        public String upsert(final String table, final List<String> columns) {
            return "REPLACE INTO " + table + " VALUES (" + Statements.repeat("?", columns.size()) + ")";
        }

        @Override
        public void close() throws IOException {
            read(() -> {
                connection.close();
                return true;
            });
        }
    }
}
