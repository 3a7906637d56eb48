package io.stowage.client.sql.internal;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Runs statements on a JDBC connection. Public only for Stowage's own modules; not part of the SDK. */
@SuppressWarnings("doclint:missing")
public interface Statements {
    /** The number of rows that are sent or fetched at a time. */
    int BATCH_ROWS = 500;

    /** Converts a row of a result. */
    interface RowReader<T> {
        /** Reads the current row. */
        T read(ResultSet row) throws SQLException;
    }

    /** Binds and runs a statement that has no result. */
    interface Update {
        /** Returns the number of rows that it changed. */
        int run(PreparedStatement statement) throws SQLException;
    }

    /** Returns the connection of the current transaction. */
    Connection connection();

    /** Prepares a statement for an update. Only a few different ones pass here, so a database may keep them. */
    default int withStatement(final String sql, final Update update) throws SQLException {
        try (PreparedStatement statement = connection().prepareStatement(sql)) {
            return update.run(statement);
        }
    }

    /** Runs a statement, and returns the number of rows that it changed. */
    default int execute(final String sql, final Object... parameters) throws SQLException {
        return withStatement(sql, statement -> {
            bind(statement, List.of(parameters)).execute();
            return statement.getUpdateCount();
        });
    }

    /** Runs a statement for each item. */
    default <T> void executeEach(final String sql, final Collection<T> items, final Function<T, List<?>> parameters)
            throws SQLException {
        if (items.isEmpty()) {
            return;
        }
        try {
            withStatement(sql, statement -> {
                int remaining = items.size();
                for (final T item : items) {
                    bind(statement, parameters.apply(item)).addBatch();
                    if (--remaining % BATCH_ROWS == 0) {
                        statement.executeBatch();
                    }
                }
                return items.size();
            });
        } catch (final BatchUpdateException failure) {
            // Its own message quotes the statement.
            throw Objects.requireNonNullElse(failure.getNextException(), failure);
        }
    }

    /** Returns all rows of a query. */
    default <T> List<T> query(final String sql, final RowReader<T> reader, final Object... parameters)
            throws SQLException {
        try (PreparedStatement statement = connection().prepareStatement(sql)) {
            statement.setFetchSize(BATCH_ROWS);
            try (ResultSet rows = bind(statement, List.of(parameters)).executeQuery()) {
                final List<T> values = new ArrayList<>();
                while (rows.next()) {
                    values.add(reader.read(rows));
                }
                return values;
            }
        }
    }

    /** Returns whether a query has any rows. */
    default boolean exists(final String sql, final Object... parameters) throws SQLException {
        return !query(sql + " LIMIT 1", row -> true, parameters).isEmpty();
    }

    /** Repeats a placeholder, separated by commas. */
    static String repeat(final String placeholder, final int count) {
        return String.join(", ", Collections.nCopies(count, placeholder));
    }

    private static PreparedStatement bind(final PreparedStatement statement, final List<?> parameters)
            throws SQLException {
        for (int i = 0; i < parameters.size(); i++) {
            statement.setObject(i + 1, parameters.get(i));
        }
        return statement;
    }
}
