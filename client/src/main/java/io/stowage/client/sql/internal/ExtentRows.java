package io.stowage.client.sql.internal;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.Segment;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The stored form of extents. Segments are a list of chunk IDs in shard order, such as {@code 4 17:stale 9}. */
@SuppressWarnings("doclint:missing")
public final class ExtentRows {
    static final String SCHEMA = """
            CREATE TABLE extents (
                id INTEGER PRIMARY KEY,
                space_class INTEGER NOT NULL,
                segment_bytes INTEGER NOT NULL,
                data_shards INTEGER NOT NULL,
                pool INTEGER NOT NULL,
                priority INTEGER NOT NULL,
                generation INTEGER NOT NULL,
                segments TEXT NOT NULL)""";

    private static final List<String> COLUMNS =
            List.of("id", "space_class", "segment_bytes", "data_shards", "pool", "priority", "generation", "segments");
    private static final String STALE = ":stale";

    private ExtentRows() {}

    public static List<Extent> readAll(final SqlDatabase database) throws SQLException {
        final Map<ExtentKind, ExtentKind> sharedKinds = new HashMap<>();
        return database.query("SELECT * FROM extents", row -> {
            final List<Segment> segments = Stream.of(row.getString("segments").split(" ", -1))
                    .map(word -> new Segment(Integer.parseInt(word.replace(STALE, "")), word.endsWith(STALE)))
                    .toList();
            final ExtentKind kind = new ExtentKind(
                    row.getInt("space_class"),
                    row.getLong("segment_bytes"),
                    segments.size(),
                    row.getInt("data_shards"),
                    row.getInt("pool"),
                    row.getInt("priority"));
            return new Extent(
                    row.getLong("id"),
                    sharedKinds.computeIfAbsent(kind, first -> first),
                    row.getLong("generation"),
                    segments);
        });
    }

    public static void write(final SqlDatabase database, final Collection<Extent> extents) throws SQLException {
        database.executeEach(database.upsert("extents", COLUMNS), extents, ExtentRows::values);
    }

    private static List<?> values(final Extent extent) {
        final ExtentKind kind = extent.kind();
        final StringBuilder segments = new StringBuilder();
        for (final Segment segment : extent.segments()) {
            if (!segments.isEmpty()) {
                segments.append(' ');
            }
            segments.append(segment.chunk()).append(segment.isStale() ? STALE : "");
        }
        return List.of(
                extent.id(),
                kind.spaceClass(),
                kind.segmentBytes(),
                kind.dataShards(),
                kind.pool(),
                kind.priority(),
                extent.generation(),
                segments.toString());
    }

    public static void delete(final SqlDatabase database, final Collection<Long> ids) throws SQLException {
        database.executeEach("DELETE FROM extents WHERE id = ?", ids, List::of);
    }
}
