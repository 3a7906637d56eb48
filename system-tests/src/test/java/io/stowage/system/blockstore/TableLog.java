package io.stowage.system.blockstore;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Tier;
import io.stowage.sqlite.SqliteExtentTable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Records every save in the volume service's extent table, with a trigger in its database. */
final class TableLog {
    /** A saved extent. Its chunk IDs are in shard order, and include those of stale segments. */
    record Save(long extent, String layout, List<Integer> chunks) {}

    private interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private final String url;

    /** Creates the table. The volume service must not be running yet. */
    TableLog(final Path directory) {
        url = "jdbc:sqlite:" + directory.resolve("extents.db") + "?busy_timeout=60000";
        try (SqliteExtentTable _ = SqliteExtentTable.open(directory);
                Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("""
                    CREATE TABLE saves (id, space_class, data_shards, segments);
                    CREATE TRIGGER log AFTER INSERT ON extents BEGIN
                        INSERT INTO saves VALUES (new.id, new.space_class, new.data_shards, new.segments);
                    END""");
        } catch (final IOException | SQLException e) {
            throw new AssertionError(e);
        }
    }

    List<Save> saves() {
        return select("ORDER BY rowid");
    }

    Save last() {
        return select("ORDER BY rowid DESC LIMIT 1").getFirst();
    }

    private List<Save> select(final String order) {
        return query(
                "SELECT * FROM saves " + order,
                row -> new Save(
                        row.getLong(1),
                        layout(row.getInt(2), row.getInt(3)),
                        Stream.of(row.getString(4).replace(":stale", "").split(" ", -1))
                                .map(Integer::valueOf)
                                .toList()));
    }

    long volumeId(final String name) {
        return query(
                        "SELECT replace(key, 'volume.', '') FROM properties WHERE key GLOB 'volume.*' AND value GLOB '"
                                + name + " *'",
                        row -> row.getLong(1))
                .getFirst();
    }

    private static String layout(final int spaceClass, final int dataShards) {
        if (SpaceClass.tier(spaceClass) == Tier.PERFORMANCE) {
            return SpaceClass.priority(spaceClass) == Priority.PRIORITIZED ? "PINNED" : "FAST";
        }
        return dataShards > 0 ? "CODED" : SpaceClass.provision(spaceClass).name();
    }

    private <T> List<T> query(final String sql, final RowReader<T> reader) {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            final List<T> values = new ArrayList<>();
            while (rows.next()) {
                values.add(reader.read(rows));
            }
            return values;
        } catch (final SQLException e) {
            throw new AssertionError(e);
        }
    }
}
