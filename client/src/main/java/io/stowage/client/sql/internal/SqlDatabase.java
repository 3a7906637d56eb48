package io.stowage.client.sql.internal;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/**
 * The transactions and dialect of a database. {@code toString} names the table in messages. Public only for Stowage's
 * own modules; not part of the SDK.
 *
 * <p>One thread at a time calls it: the table's writer, or the caller of a blocking method. Only {@link #abort} and
 * {@code toString} are called concurrently. Its exceptions reach the application unchanged.
 */
@SuppressWarnings("doclint:missing")
public interface SqlDatabase extends Statements, Closeable {
    /** Statements that may be repeated, even after they were committed. */
    interface Transaction {
        /** Runs the statements. */
        void run() throws SQLException, IOException;
    }

    /** Statements that have a result, and may be repeated. */
    interface Query<T> {
        /** Runs the statements. */
        T run() throws SQLException, IOException;
    }

    /**
     * Runs a transaction and flushes it, unless another process has taken over the table.
     *
     * @throws IOException if nothing was stored.
     * @throws UncheckedIOException if it may have been stored. It cannot take effect after a later transaction.
     */
    void commit(Transaction transaction) throws IOException;

    /** Commits a change. If it is stored although the call fails, the next commit reverts it, with {@code undo} if necessary. */
    default void commit(final Transaction change, final Transaction undo) throws IOException {
        commit(change);
    }

    /** Runs statements that change nothing. */
    <T> T read(Query<T> query) throws IOException;

    /** Makes the current call, which runs on another thread, and all later ones fail soon. It must not wait. */
    default void abort() {}

    /** Returns a name that distinguishes this table from those in other databases, within the caller's transaction. */
    default String uniqueName() throws SQLException {
        return toString();
    }

    /** Returns the statement that inserts or replaces a row. The first column is the primary key. */
    String upsert(String table, List<String> columns);

    /** Returns the statements that create an extent table, given the name of the 64-bit integer type. */
    static List<String> schema(final String integer) {
        return Stream.of(
                        ExtentRows.SCHEMA,
                        DeletedIds.SCHEMA,
                        IdentityRow.SCHEMA,
                        PropertyRows.SCHEMA,
                        "CREATE TABLE moved (destination TEXT NOT NULL)")
                .map(statement -> statement.replace("INTEGER", integer))
                .toList();
    }
}
