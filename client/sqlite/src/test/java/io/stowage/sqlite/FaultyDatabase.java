package io.stowage.sqlite;

import io.stowage.client.sql.SqlExtentTable;
import io.stowage.client.sql.internal.SqlDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A real SQLite database, with the faults of one that is reached over a network. */
final class FaultyDatabase implements SqlDatabase {
    enum Fault {
        NONE,
        /** Nothing is stored. */
        OUTAGE,
        /** The commit is stored, but reported as uncertain. */
        LOST_REPLY,
        /** The commit is stored, and then repeated. */
        REPEATED
    }

    /** The thread of each commit since the table was opened. */
    final List<Thread> commits = new CopyOnWriteArrayList<>();

    /** Counts each query, update and batch of updates: the round trips that a remote database would need. */
    final AtomicInteger statements = new AtomicInteger();

    final CompletableFuture<Void> closed = new CompletableFuture<>();

    /** Commits wait for this. */
    volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    volatile Fault fault = Fault.NONE;
    volatile IOException outage = new IOException("the database is away");
    volatile boolean canAbort = true;

    private final Database real;
    private final List<Transaction> pendingUndo = new ArrayList<>();

    FaultyDatabase(final Path directory) throws IOException {
        real = Database.open(directory, true);
    }

    SqlExtentTable openTable() throws IOException {
        final SqlExtentTable table = new SqlExtentTable(this, 1_000_000) {};
        commits.clear();
        return table;
    }

    @Override
    public void commit(final Transaction transaction) throws IOException {
        commit(transaction, () -> {});
    }

    @Override
    public void commit(final Transaction change, final Transaction undo) throws IOException {
        commits.add(Thread.currentThread());
        requireReachable();
        for (int i = fault == Fault.REPEATED ? 2 : 1; i > 0; i--) {
            real.commit(() -> {
                for (final Transaction pending : pendingUndo) {
                    pending.run();
                }
                change.run();
            });
        }
        pendingUndo.clear();
        if (fault == Fault.LOST_REPLY) {
            pendingUndo.add(undo);
            throw new UncheckedIOException(outage);
        }
    }

    @Override
    public <T> T read(final Query<T> query) throws IOException {
        requireReachable();
        return real.read(query);
    }

    private void requireReachable() throws IOException {
        gate.join();
        if (fault == Fault.OUTAGE) {
            throw outage;
        }
    }

    @Override
    public void abort() {
        if (canAbort) {
            fault = Fault.OUTAGE;
            gate.complete(null);
        }
    }

    @Override
    public Connection connection() {
        statements.incrementAndGet();
        return real.connection();
    }

    @Override
    public String upsert(final String table, final List<String> columns) {
        return real.upsert(table, columns);
    }

    @Override
    public String toString() {
        return real.toString();
    }

    @Override
    public void close() throws IOException {
        real.close();
        closed.complete(null);
    }
}
