package io.stowage.client.sql.internal;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The application's own metadata. */
@SuppressWarnings("doclint:missing")
public final class PropertyRows {
    static final String SCHEMA = "CREATE TABLE properties (key TEXT PRIMARY KEY, value TEXT NOT NULL)";

    private PropertyRows() {}

    public static List<Map.Entry<String, String>> readAll(final SqlDatabase database) throws SQLException {
        return database.query(
                "SELECT key, value FROM properties", row -> Map.entry(row.getString(1), row.getString(2)));
    }

    /** Stores properties, and removes those whose value is null. */
    public static void write(
            final SqlDatabase database, final Collection<String> keys, final Function<String, @Nullable String> values)
            throws SQLException {
        final List<List<String>> stored = new ArrayList<>();
        final List<String> removed = new ArrayList<>();
        for (final String key : keys) {
            final String value = values.apply(key);
            if (value == null) {
                removed.add(key);
            } else {
                stored.add(List.of(key, value));
            }
        }
        database.executeEach("DELETE FROM properties WHERE key = ?", removed, List::of);
        database.executeEach(database.upsert("properties", List.of("key", "value")), stored, row -> row);
    }
}
