package io.stowage.postgres;

import io.stowage.client.sql.SqlDatabase;
import io.stowage.client.sql.Statements;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Runs fenced transactions, and repeats them after a lost connection or an uncertain commit. */
final class Database implements SqlDatabase {
    private static final int TIMEOUT_MS = 10_000;
    private static final long RETRY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    final Lease lease;
    private final PostgresExtentTable.Context context;
    private final Session session;

    /** Reverts the changes that were reported as failed but may be stored, as part of the next commit. */
    private final List<Transaction> pendingUndo = new ArrayList<>();

    private boolean isCommitSent;
    private boolean hasFailed;

    Database(final PostgresExtentTable.Context context) {
        this.context = context;
        session = new Session(context, TIMEOUT_MS);
        lease = new Lease(context, session);
    }

    void create() throws IOException {
        retry("create", () -> Schema.create(session, context.schema));
    }

    Database acquire(final boolean waitsForever) throws IOException, InterruptedException {
        try {
            lease.acquire(waitsForever);
            return this;
        } catch (final SQLException failure) {
            close();
            throw failure("open", failure);
        } catch (final IOException | InterruptedException | RuntimeException failure) {
            close();
            throw failure;
        }
    }

    @Override
    public void commit(final Transaction transaction) throws IOException {
        commit(transaction, () -> {});
    }

    @Override
    public void commit(final Transaction change, final Transaction undo) throws IOException {
        isCommitSent = false;
        try {
            retry("write", () -> {
                lease.fence(hasFailed);
                for (final Transaction pending : pendingUndo) {
                    pending.run();
                }
                change.run();
                isCommitSent = true;
                return true;
            });
        } catch (final IOException | RuntimeException failure) {
            if (!isCommitSent) {
                throw failure;
            }
            pendingUndo.add(undo);
            throw new UncheckedIOException(
                    "the outcome of a commit is unknown: " + failure.getMessage(),
                    failure instanceof IOException cause ? cause : new IOException(failure));
        }
        lease.onCommitted();
        pendingUndo.clear();
        hasFailed = false;
    }

    @Override
    public <T> T read(final Query<T> query) throws IOException {
        return retry("read", query);
    }

    /** Calls share one timeout for each outage. After it they fail at once, until the lease is renewed again. */
    private <T> T retry(final String action, final Query<T> work) throws IOException {
        final long sinceNs = Objects.requireNonNullElseGet(lease.waitingSinceNs, System::nanoTime);
        while (true) {
            lease.requireOwnership();
            final boolean isLastAttempt = System.nanoTime() - sinceNs > context.retryTimeoutNs;
            final Exception outage = lease.renewalFailure;
            if (isLastAttempt && outage != null) {
                throw failure(action, outage);
            }
            boolean isOutage = false;
            lease.waitingSinceNs = sinceNs;
            try {
                return session.transaction(work);
            } catch (final SQLException failure) {
                hasFailed = true;
                isOutage = Session.isTransient(failure);
                if (!isOutage || isLastAttempt || Thread.currentThread().isInterrupted()) {
                    throw failure(action, failure);
                }
            } finally {
                lease.waitingSinceNs = isOutage ? sinceNs : null;
            }
            LockSupport.parkNanos(RETRY_PAUSE_NS);
        }
    }

    private IOException failure(final String action, final Exception cause) {
        return new IOException("cannot " + action + " " + this + ": " + cause.getMessage(), cause);
    }

    @Override
    public Connection connection() {
        return session.connection();
    }

    @Override
    public String upsert(final String table, final List<String> columns) {
        return "INSERT INTO " + table + " VALUES (" + Statements.repeat("?", columns.size()) + ") ON CONFLICT ("
                + columns.getFirst() + ") DO UPDATE SET "
                + columns.stream()
                        .skip(1)
                        .map(column -> column + " = excluded." + column)
                        .collect(Collectors.joining(", "));
    }

    @Override
    public String uniqueName() throws SQLException {
        return this + " with ID "
                + query("SELECT table_id FROM writer", row -> row.getString(1)).getFirst();
    }

    @Override
    public String toString() {
        return context.toString();
    }

    @Override
    public void close() {
        lease.close();
        session.close();
    }
}
