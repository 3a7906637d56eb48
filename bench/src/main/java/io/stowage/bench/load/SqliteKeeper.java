package io.stowage.bench.load;

import io.stowage.bench.harness.BenchException;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.sqlite.SqliteExtentTable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** One keeper with prefetching and a new SQLite table, so that an allocation includes its durable entry. */
final class SqliteKeeper implements AutoCloseable {
    private final Path directory;
    private final SqliteExtentTable table;
    private final ExtentKeeper keeper;
    private final AllocationLoop loop;

    /** Has a thread only if asynchronous commits are delayed. */
    private final ExecutorService delayedWriter = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("bench-table-writer").factory());

    /** Connects the keeper. The thread that commits first sleeps for {@code commitDelayMs}. */
    SqliteKeeper(final DurableServer server, final Path directory, final boolean isAsync, final long commitDelayMs)
            throws IOException {
        this.directory = directory;
        table = SqliteExtentTable.open(directory);
        final SlowCommits delayed = new SlowCommits(table, commitDelayMs);
        if (commitDelayMs > 0) {
            table.commitOn(commit -> delayedWriter.execute(() -> {
                delayed.delay();
                commit.run();
            }));
        }
        try {
            keeper = server.connectKeeper(commitDelayMs > 0 && !isAsync ? delayed : table, isAsync);
        } catch (final RuntimeException failure) {
            table.close();
            throw failure;
        }
        loop = new AllocationLoop(keeper, server.newIdleStrategy(), server::requireInTime);
    }

    AllocationLoop loop() {
        return loop;
    }

    /** Throws unless another connection finds as many extents in the database as were acknowledged. */
    void requireAllStored() {
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:sqlite:" + directory.resolve("extents.db").toUri());
                Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("SELECT count(*) FROM extents")) {
            if (!count.next() || count.getLong(1) != loop.allocated()) {
                throw new BenchException(
                        "the table has " + count.getLong(1) + " extents, but " + loop.allocated() + " were allocated");
            }
        } catch (final SQLException failure) {
            throw new BenchException("cannot count the table's extents: " + failure.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        try (delayedWriter;
                table) {
            keeper.close();
        }
    }
}
