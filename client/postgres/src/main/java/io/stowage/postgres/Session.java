package io.stowage.postgres;

import io.stowage.client.sql.internal.SqlDatabase.Query;
import io.stowage.client.sql.internal.Statements;
import io.stowage.postgres.Failures.Kind;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.SQLWarning;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * A connection with timeouts, which is replaced when it fails. It keeps no state in the server between transactions, so
 * its settings do not leak into a pool, and it works behind a pooler in transaction mode.
 */
final class Session implements Statements, AutoCloseable {
    /** Overrides defaults that would break the table. Unless pg_temp is listed, it is searched first. */
    private static final String BEGIN = """
            SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
            SELECT set_config('search_path', quote_ident(?) || ', pg_temp', true),
                set_config('idle_in_transaction_session_timeout', ?, true),
                set_config('lock_timeout', '1s', true),
                set_config('statement_timeout', '0', true),
                set_config('row_security', 'off', true),
                set_config('client_min_messages', 'warning', true),
                set_config('synchronous_commit', 'on', true)""";

    private final Connector connector;
    private final String schema;
    private final int timeoutMs;
    private volatile @Nullable Connection connection;
    private volatile @Nullable Thread sender;
    private volatile boolean isAborted;
    private int originalTimeoutMs;
    private AutoCloseable restorePreparation = () -> {};

    Session(final PostgresExtentTable.Context context, final int timeoutMs) {
        connector = new Connector(context, timeoutMs);
        schema = context.schema;
        this.timeoutMs = timeoutMs;
    }

    <T> T transaction(final Query<T> work) throws SQLException, IOException {
        try {
            requireNotAborted();
            if (connection == null) {
                open();
                requireNotAborted();
            }
            execute(BEGIN, schema, Integer.toString(timeoutMs));
            final T result = work.run();
            commit();
            return result;
        } catch (final SQLException | IOException | RuntimeException | Error failure) {
            // An outage must not cost a working connection: the server may have no slot for another.
            final Kind kind = Failures.kind(failure);
            if (!((kind == Kind.BLOCKED || kind == Kind.EXHAUSTED) && tryRollback())) {
                closeSocket();
                close();
            }
            throw failure;
        }
    }

    private void open() throws SQLException {
        final Connection opened = connector.connect();
        connection = opened;
        originalTimeoutMs = opened.getNetworkTimeout();
        opened.setNetworkTimeout(Runnable::run, timeoutMs);
        opened.setAutoCommit(false);
        if (opened.isWrapperFor(PGConnection.class)) {
            adaptToPooler(opened.unwrap(PGConnection.class));
        } else {
            opened.rollback();
        }
    }

    /**
     * Switches named prepared statements off behind a pooler, where the next transaction may get another server process.
     * A pooler shows itself by announcing a process ID of its own making.
     */
    private void adaptToPooler(final PGConnection driver) throws SQLException {
        final int threshold = driver.getPrepareThreshold();
        restorePreparation = () -> driver.setPrepareThreshold(threshold);
        driver.setPrepareThreshold(0);
        connection().rollback();
        final boolean isDirect = exists("SELECT 1 WHERE pg_backend_pid() = ?", driver.getBackendPID());
        connection().rollback();
        if (isDirect) {
            driver.setPrepareThreshold(threshold);
        }
    }

    private void commit() throws SQLException {
        connection().clearWarnings();
        try {
            connection().commit();
        } catch (final SQLException failure) {
            if (failure.getCause() instanceof SocketTimeoutException) {
                throw new SQLTransientException("a commit got no reply within " + timeoutMs
                        + " ms; check the synchronous replica, the server's disk and the network");
            }
            throw failure;
        }
        // If its wait for the synchronous replica is cancelled, a commit succeeds with only a warning.
        final SQLWarning warning = connection().getWarnings();
        if (warning != null && String.valueOf(warning.getSQLState()).startsWith("01")) {
            throw new SQLTransientException("a commit may not be replicated: " + warning.getMessage());
        }
    }

    private boolean tryRollback() {
        final Connection current = connection;
        try {
            if (current != null) {
                current.rollback();
            }
            return true;
        } catch (final SQLException failure) {
            return false;
        }
    }

    /**
     * Runs statements that may not fit in the socket's buffer, whose timeout covers only reads. They run on a virtual
     * thread, because its interrupt closes the socket. Closing it directly would wait for a blocked TLS write.
     */
    int sendLarge(final Query<Integer> statements) throws SQLException {
        final CompletableFuture<Integer> result = new CompletableFuture<>();
        final Thread thread = Thread.ofVirtual().name("stowage-postgres-send").unstarted(() -> {
            try {
                result.complete(statements.run());
            } catch (final SQLException | IOException | RuntimeException | Error failure) {
                result.completeExceptionally(failure);
            }
        });
        sender = thread;
        thread.start();
        try {
            return result.orTimeout(timeoutMs, TimeUnit.MILLISECONDS).join();
        } catch (final CompletionException failure) {
            thread.interrupt();
            if (failure.getCause() instanceof TimeoutException) {
                throw new SQLTransientException("the server did not answer within " + timeoutMs + " ms");
            }
            throw failure.getCause() instanceof SQLException error ? error : new SQLException(failure.getCause());
        }
    }

    @Override
    public Connection connection() {
        return Objects.requireNonNull(connection);
    }

    /** Fails the current transaction and all later ones. Any thread may call this. */
    void abort() {
        isAborted = true;
        connector.cancel(aborted());
        final Thread current = sender;
        if (current != null) {
            current.interrupt();
        }
        closeSocket();
    }

    private void requireNotAborted() throws SQLException {
        if (isAborted) {
            throw aborted();
        }
    }

    private static SQLException aborted() {
        return new SQLException("it is being closed");
    }

    private void closeSocket() {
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
            CloseHelper.quietCloseAll(
                    restorePreparation, () -> current.setNetworkTimeout(Runnable::run, originalTimeoutMs), current);
            restorePreparation = () -> {};
        }
    }
}
