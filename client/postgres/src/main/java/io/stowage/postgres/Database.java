package io.stowage.postgres;

import io.stowage.client.sql.internal.SqlDatabase;
import io.stowage.client.sql.internal.Statements;
import io.stowage.postgres.Failures.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs fenced transactions, and repeats them after a lost connection or an uncertain commit. */
final class Database implements SqlDatabase {
    private static final long RETRY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Up to these sizes, statements fit in the smallest usual socket buffer. */
    private static final int SMALL_BATCH_ROWS = 16;

    private static final int SMALL_TEXT_LENGTH = 4_096;

    private enum Stage {
        /** The first commit loads the table. It may take long, so it must not hold the locks of a migration. */
        LOADING,
        /** Each commit first tries to migrate the schema. */
        MIGRATING,
        READY
    }

    final Lease lease;
    private final PostgresExtentTable.Context context;
    private final Session session;
    private final Outage outage;

    /** Reverts the changes that were reported as failed but may be stored, as part of the next commit. */
    private final List<Transaction> pendingUndo = new ArrayList<>();

    private Stage stage = Stage.LOADING;
    private boolean isCommitSent;
    private boolean hasFailed;

    Database(final PostgresExtentTable.Context context) {
        this.context = context;
        session = new Session(context, context.callTimeoutMs);
        outage = new Outage(context, System.nanoTime());
        lease = new Lease(context, session, outage);
    }

    void create() throws IOException {
        try {
            retry(true, () -> Schema.create(session, context.schema));
        } catch (final SQLException failure) {
            throw failure("create", failure);
        }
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
            stage = retry(true, () -> write(change));
        } catch (final SQLException | IOException | RuntimeException failure) {
            if (isCommitSent) {
                pendingUndo.add(undo);
                final String message =
                        "the outcome of a commit to " + this + " is unknown: " + Failures.describe(failure);
                throw new UncheckedIOException(
                        message, failure instanceof IOException cause ? cause : new IOException(message, failure));
            }
            switch (failure) {
                case IOException described -> throw described;
                case RuntimeException defect -> throw defect;
                default -> throw failure(stage == Stage.LOADING ? "open" : "write", failure);
            }
        }
        lease.onCommitted();
        pendingUndo.clear();
        hasFailed = false;
    }

    /** Runs the statements of a commit, and returns the stage that follows it. */
    private Stage write(final Transaction change) throws SQLException, IOException {
        lease.fence(hasFailed);
        final Stage next = switch (stage) {
            case LOADING -> Stage.MIGRATING;
            case MIGRATING -> Schema.migrate(session) ? Stage.READY : Stage.MIGRATING;
            case READY -> Stage.READY;
        };
        for (final Transaction pending : pendingUndo) {
            pending.run();
        }
        change.run();
        isCommitSent = stage != Stage.LOADING;
        return next;
    }

    @Override
    public <T> T read(final Query<T> query) throws IOException {
        try {
            return retry(false, query);
        } catch (final SQLException failure) {
            throw failure("read", failure);
        }
    }

    /** Calls share one timeout for each outage. After it they fail at once, until the lease's check passes again. */
    private <T> T retry(final boolean isWrite, final Query<T> work) throws SQLException, IOException {
        final long sinceNs = outage.onCallStarted(System.nanoTime());
        try {
            while (true) {
                lease.requireOwnership();
                final boolean isLastAttempt = System.nanoTime() - sinceNs > context.retryTimeoutNs;
                if (isLastAttempt
                        && outage.checkFailure() instanceof SQLException known
                        && (isWrite || !Failures.kind(known).isRefusal())) {
                    throw known;
                }
                try {
                    final T result = session.transaction(work);
                    outage.onAttemptSucceeded(isWrite, System.nanoTime());
                    return result;
                } catch (final SQLException failure) {
                    hasFailed = true;
                    // The loss of the lease aborts the session, and is then the real cause.
                    lease.requireOwnership();
                    if (Failures.kind(failure) == Kind.PERMANENT) {
                        throw failure;
                    }
                    outage.onAttemptFailed(failure, System.nanoTime());
                    if (isLastAttempt || Thread.currentThread().isInterrupted()) {
                        throw failure;
                    }
                }
                LockSupport.parkNanos(RETRY_PAUSE_NS);
            }
        } finally {
            outage.onCallEnded();
        }
    }

    private IOException failure(final String action, final Exception cause) {
        return new IOException("cannot " + action + " " + this + ": " + Failures.describe(cause), cause);
    }

    @Override
    public int execute(final String sql, final Object... parameters) throws SQLException {
        if (textLength(Stream.of(parameters)) <= SMALL_TEXT_LENGTH) {
            return session.execute(sql, parameters);
        }
        return session.sendLarge(() -> session.execute(sql, parameters));
    }

    private static long textLength(final Stream<?> parameters) {
        return parameters
                .mapToLong(each -> each instanceof String text ? text.length() : 0)
                .sum();
    }

    @Override
    public <T> void executeEach(final String sql, final Collection<T> items, final Function<T, List<?>> parameters)
            throws SQLException {
        if (items.size() <= SMALL_BATCH_ROWS
                && textLength(items.stream().map(parameters).flatMap(List::stream)) <= SMALL_TEXT_LENGTH) {
            session.executeEach(sql, items, parameters);
            return;
        }
        final List<T> rows = List.copyOf(items);
        for (int from = 0; from < rows.size(); from += BATCH_ROWS) {
            final List<T> part = rows.subList(from, Math.min(rows.size(), from + BATCH_ROWS));
            session.sendLarge(() -> {
                session.executeEach(sql, part, parameters);
                return part.size();
            });
        }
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
    public void abort() {
        session.abort();
    }

    @Override
    public void close() {
        lease.close();
        session.close();
    }
}
