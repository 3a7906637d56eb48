package io.stowage.postgres;

import io.stowage.client.sql.SqlDatabase.Query;
import io.stowage.client.sql.Statements;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** A connection with timeouts, which is replaced after any failure. Its settings do not leak into a pool. */
final class Session implements Statements, AutoCloseable {
    private static final String BEGIN = """
            SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
            SELECT set_config('search_path', quote_ident(?), true),
                set_config('idle_in_transaction_session_timeout', ?, true),
                set_config('lock_timeout', '1s', true),
                set_config('synchronous_commit', 'on', true)""";

    /** Lost connections, read-only replicas, deadlocks, too many connections, timeouts and shutdowns. */
    private static final String TRANSIENT_STATES = "08...|25006|25P0[34]|40...|53300|55P03|57...";

    private final DataSource dataSource;
    private final String schema;
    private final int timeoutMs;
    private volatile @Nullable Connection connection;
    private int originalTimeoutMs;

    Session(final PostgresExtentTable.Context context, final int timeoutMs) {
        dataSource = context.dataSource;
        schema = context.schema;
        this.timeoutMs = timeoutMs;
    }

    static boolean isTransient(final SQLException failure) {
        final String state = failure.getSQLState();
        return state == null ? failure instanceof SQLTransientException : state.matches(TRANSIENT_STATES);
    }

    <T> T transaction(final Query<T> work) throws SQLException, IOException {
        try {
            if (connection == null) {
                connection = connect();
                originalTimeoutMs = connection().getNetworkTimeout();
                connection().setNetworkTimeout(Runnable::run, timeoutMs);
                connection().setAutoCommit(false);
                connection().rollback();
            }
            execute(BEGIN, schema, Integer.toString(timeoutMs));
            final T result = work.run();
            connection().commit();
            return result;
        } catch (final SQLException | IOException | RuntimeException | Error failure) {
            abort();
            close();
            throw failure;
        }
    }

    /** Connects on another thread, because a data source has no login timeout by default. */
    private Connection connect() throws SQLException {
        final CompletableFuture<Connection> result = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("stowage-postgres-connect").start(() -> {
            try {
                final Connection opened = dataSource.getConnection();
                if (!result.complete(opened)) {
                    opened.close();
                }
            } catch (final SQLException | RuntimeException failure) {
                result.completeExceptionally(failure instanceof SQLException ? failure : new SQLException(failure));
            }
        });
        try {
            return result.orTimeout(timeoutMs, TimeUnit.MILLISECONDS).join();
        } catch (final CompletionException failure) {
            throw failure.getCause() instanceof SQLException refused
                    ? refused
                    : new SQLTransientException(
                            "no connection within " + timeoutMs
                                    + " ms: the server is unresponsive, or the pool lacks the two connections that a table needs");
        }
    }

    /**
     * Ends this role's transactions that have been writing to a table for over a second, if a condition on the lease
     * holds. The idle timeout misses a client that stopped in the middle of a message.
     */
    void terminateWriters(final String table, final String condition, final String token) throws SQLException {
        execute("""
                SELECT pg_terminate_backend(pid) FROM pg_locks JOIN pg_stat_activity USING (pid)
                WHERE relation = to_regclass(?) AND mode = 'RowExclusiveLock' AND datname = current_database()
                    AND usename = current_user AND pid <> pg_backend_pid() AND xact_start < now() - interval '1s'
                    AND EXISTS (SELECT 1 FROM lease WHERE %s)""".formatted(condition), table, token);
    }

    @Override
    public Connection connection() {
        return Objects.requireNonNull(connection);
    }

    /** Closes the socket. Any thread may call this. */
    void abort() {
        final Connection current = connection;
        if (current != null) {
            CloseHelper.quietClose(() -> current.abort(Runnable::run));
        }
    }

    @Override
    public void close() {
        final Connection current = connection;
        connection = null;
        if (current != null) {
            CloseHelper.quietCloseAll(() -> current.setNetworkTimeout(Runnable::run, originalTimeoutMs), current);
        }
    }
}
