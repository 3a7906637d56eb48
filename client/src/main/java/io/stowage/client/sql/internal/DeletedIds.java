package io.stowage.client.sql.internal;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The IDs of deleted extents, as a bounded number of ranges. The range that changed longest ago is forgotten first. */
@SuppressWarnings("doclint:missing")
public final class DeletedIds {
    static final String SCHEMA =
            "CREATE TABLE deleted (sequence INTEGER PRIMARY KEY, low INTEGER NOT NULL UNIQUE, high INTEGER NOT NULL)";

    private static final String INSERT = "INSERT INTO deleted SELECT coalesce(max(sequence), 0) + 1, ?, ? FROM deleted";

    private record Range(long low, long high) {
        List<Long> bounds() {
            return List.of(low, high);
        }
    }

    private final SqlDatabase database;
    private final int maxRanges;

    /** The sorted bounds of the ranges at startup, and the span of the IDs that were added since. */
    private volatile long[] loadedBounds = {};

    private volatile Range added = new Range(Long.MAX_VALUE, Long.MIN_VALUE);

    public DeletedIds(final SqlDatabase database, final int maxRanges) {
        this.database = database;
        this.maxRanges = maxRanges;
    }

    public void load() throws SQLException {
        loadedBounds = database
                .query("SELECT low, high FROM deleted ORDER BY low", row -> new long[] {row.getLong(1), row.getLong(2)})
                .stream()
                .flatMapToLong(Arrays::stream)
                .toArray();
    }

    /** Rules out most IDs without a query, on any thread. A rebuild asks about every extent that it finds. */
    public boolean mayContain(final long id) {
        final int index = Arrays.binarySearch(loadedBounds, id);
        return index >= 0 || (-index - 1) % 2 == 1 || (added.low <= id && id <= added.high);
    }

    public boolean contains(final long id) throws SQLException {
        return !findAmong(List.of(id)).isEmpty();
    }

    public void requireAbsent(final List<Long> ids) throws SQLException {
        final List<Long> found = findAmong(ids);
        if (!found.isEmpty()) {
            throw new SQLException("extent " + found.getFirst() + " was deleted, and its ID must not be reused");
        }
    }

    /** Returns those of the IDs that were deleted. */
    public List<Long> findAmong(final List<Long> ids) throws SQLException {
        return queryDeleted("column1", row -> row.getLong(1), ids);
    }

    /** Returns the range of each of the IDs that was deleted. */
    private List<Range> rangesOf(final List<Long> ids) throws SQLException {
        return queryDeleted(
                nearest("low") + ", " + nearest("high"), row -> new Range(row.getLong(1), row.getLong(2)), ids);
    }

    /** Reads a row for each of the IDs that was deleted. The columns refer to the ID as "column1". */
    private <T> List<T> queryDeleted(final String columns, final Statements.RowReader<T> reader, final List<Long> ids)
            throws SQLException {
        final List<T> found = new ArrayList<>();
        for (int from = 0; from < ids.size(); from += Statements.BATCH_ROWS) {
            final List<Long> part = ids.subList(from, Math.min(ids.size(), from + Statements.BATCH_ROWS));
            found.addAll(database.query(
                    "SELECT " + columns + " FROM (VALUES " + Statements.repeat("(?)", part.size()) + ") AS ids"
                            + " WHERE column1 <= " + nearest("high"),
                    reader,
                    part.toArray()));
        }
        return found;
    }

    /** Returns a subquery for a column of the last range that begins at or below "column1". */
    private static String nearest(final String column) {
        return "(SELECT " + column + " FROM deleted WHERE low <= column1 ORDER BY low DESC LIMIT 1)";
    }

    /**
     * Adds IDs, within the caller's transaction. Adding them again changes nothing. Hundreds share each round trip to
     * the database, because the other changes of the commit wait for these.
     */
    public void addAll(final List<Long> ids) throws SQLException {
        if (ids.isEmpty()) {
            return;
        }
        added = new Range(Math.min(added.low, Collections.min(ids)), Math.max(added.high, Collections.max(ids)));
        final List<Range> parts = new ArrayList<>(rangesOf(neighboursOf(ids)));
        ids.forEach(id -> parts.add(new Range(id, id)));
        final NavigableMap<Long, Range> merged = merge(parts);
        final SequencedSet<Range> latestLast = new LinkedHashSet<>();
        ids.forEach(id -> latestLast.addLast(merged.floorEntry(id).getValue()));
        database.executeEach("DELETE FROM deleted WHERE low BETWEEN ? AND ?", latestLast, Range::bounds);
        database.executeEach(INSERT, latestLast, Range::bounds);
        database.execute("DELETE FROM deleted WHERE sequence <= (SELECT max(sequence) FROM deleted) - ?", maxRanges);
    }

    /** Returns the other IDs that are next to one of these. */
    private static List<Long> neighboursOf(final List<Long> ids) {
        final Set<Long> neighbours = new TreeSet<>();
        for (final long id : ids) {
            neighbours.add(id == Long.MIN_VALUE ? id : id - 1);
            neighbours.add(id == Long.MAX_VALUE ? id : id + 1);
        }
        ids.forEach(neighbours::remove);
        return List.copyOf(neighbours);
    }

    /** Joins the ranges that overlap or touch. Returns the result by lower bound. */
    private static NavigableMap<Long, Range> merge(final List<Range> parts) {
        final NavigableMap<Long, Range> merged = new TreeMap<>();
        for (final Range part :
                parts.stream().sorted(Comparator.comparingLong(Range::low)).toList()) {
            final Range last = merged.isEmpty() ? null : merged.lastEntry().getValue();
            if (last != null && (part.low <= last.high || part.low - 1 == last.high)) {
                merged.put(last.low, new Range(last.low, Math.max(last.high, part.high)));
            } else {
                merged.put(part.low, part);
            }
        }
        return merged;
    }

    public void remove(final long id) throws SQLException {
        for (final Range range : rangesOf(List.of(id))) {
            database.execute("DELETE FROM deleted WHERE low = ?", range.low);
            if (range.low < id) {
                database.execute(INSERT, range.low, id - 1);
            }
            if (id < range.high) {
                database.execute(INSERT, id + 1, range.high);
            }
        }
    }
}
