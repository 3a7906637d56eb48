package io.stowage.sqlite;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.TableIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An {@link ExtentTable} in a SQLite database on a local file system. Each change is atomic, and flushed before the
 * call returns. All extents and properties are also kept in memory.
 *
 * <p>A change that throws an {@link IOException} was not stored. One that throws an {@link UncheckedIOException} is not
 * visible either, but may reappear after a crash unless a later change succeeds.
 *
 * <p>Not thread-safe: use it on the keeper's thread, or under the keeper's lock.
 */
public final class SqliteExtentTable implements ExtentTable, Closeable {
    private static final int REMEMBERED_DELETIONS = 1_000_000;
    private static final List<String> SCHEMA = List.of(
            ExtentRows.SCHEMA,
            DeletedIds.SCHEMA,
            "CREATE TABLE properties (key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID");

    private final Path directory;
    private final Database database;
    private final DeletedIds deleted;
    private final Map<Long, Extent> extents = new HashMap<>();
    private final Map<String, String> properties = new TreeMap<>();
    private Function<Extent, ExtentPolicy> policies = extent -> ExtentPolicy.NONE;

    private SqliteExtentTable(final Path directory, final int rememberedDeletions) throws IOException, SQLException {
        this.directory = directory;
        database = Database.open(directory, SCHEMA);
        deleted = new DeletedIds(database, rememberedDeletions);
        try {
            ExtentRows.readAll(database).forEach(extent -> extents.put(extent.id(), extent));
            database.query("SELECT key, value FROM properties", row -> Map.entry(row.getString(1), row.getString(2)))
                    .forEach(entry -> properties.put(entry.getKey(), entry.getValue()));
        } catch (final SQLException | RuntimeException failure) {
            database.close();
            throw failure;
        }
    }

    /**
     * Opens or creates a table that remembers at least its last million deletions.
     *
     * @param directory the table's directory, which is created if necessary.
     * @return the table, which is locked until it is closed or the process ends.
     * @throws IOException if it is already open, or cannot be read or written.
     */
    public static SqliteExtentTable open(final Path directory) throws IOException {
        return open(directory, REMEMBERED_DELETIONS);
    }

    /**
     * Opens or creates a table.
     *
     * @param directory the table's directory, which is created if necessary.
     * @param rememberedDeletions how many of the latest deletions {@link #wasDeleted} knows at least. If a disk returns
     *     with a segment of a forgotten extent, the keeper reports that segment instead of deleting it.
     * @return the table, which is locked until it is closed or the process ends.
     * @throws IOException if it is already open, or cannot be read or written.
     */
    public static SqliteExtentTable open(final Path directory, final int rememberedDeletions) throws IOException {
        if (rememberedDeletions < 1) {
            throw new IllegalArgumentException(
                    "at least one deletion must be remembered, found " + rememberedDeletions);
        }
        try {
            return new SqliteExtentTable(directory, rememberedDeletions);
        } catch (final SQLException | UncheckedIOException | IllegalArgumentException failure) {
            throw Database.failure("open", directory, failure);
        }
    }

    /**
     * Sets the source of the extents' policies. Call it before the keeper starts.
     *
     * @param source implements {@link #policy}; by default, no extent has a policy.
     * @return this table.
     */
    public SqliteExtentTable policies(final Function<Extent, ExtentPolicy> source) {
        policies = Objects.requireNonNull(source);
        return this;
    }

    @Override
    public ExtentPolicy policy(final Extent extent) {
        return policies.apply(extent);
    }

    @Override
    public Collection<Extent> extents() {
        return List.copyOf(extents.values());
    }

    @Override
    public @Nullable Extent extent(final long id) {
        return extents.get(id);
    }

    @Override
    public void save(final Extent extent) throws IOException {
        saveTogether(List.of(extent));
    }

    /**
     * Stores all of these extents or none, with one flush. While a keeper runs, change only their generations.
     *
     * @param batch the extents.
     * @throws IOException if they were not stored, for example because one has the ID of a deleted extent.
     */
    @Override
    public void saveTogether(final Collection<Extent> batch) throws IOException {
        database.commit(() -> {
            for (final Extent extent : batch) {
                if (!extents.containsKey(extent.id()) && deleted.contains(extent.id())) {
                    throw new SQLException("extent " + extent.id() + " was deleted, and its ID must not be reused");
                }
                ExtentRows.write(database, extent);
            }
        });
        batch.forEach(extent -> extents.put(extent.id(), extent));
    }

    /**
     * Records a write. An extent's first generation is flushed; later ones stay in memory until its next save.
     * After a restart the disks may therefore be ahead of the table, and a write must not lower their generation.
     *
     * @param id the extent id.
     * @param generation the generation of its current segments. One that is not above the table's is ignored.
     * @throws IOException if the extent does not exist, or its first generation was not stored.
     */
    public void raiseGeneration(final long id, final long generation) throws IOException {
        final Extent extent = extents.get(id);
        if (extent == null) {
            throw new IOException("extent " + id + " does not exist");
        }
        if (generation <= extent.generation()) {
            return;
        }
        if (extent.generation() == 0) {
            save(extent.withGeneration(generation));
        } else {
            extents.put(id, extent.withGeneration(generation));
        }
    }

    /** Removes an extent, if it exists, and records its deletion in the same commit. */
    @Override
    public void remove(final long id) throws IOException {
        database.commit(() -> {
            if (extents.containsKey(id)) {
                ExtentRows.delete(database, id);
                deleted.add(id);
            }
        });
        extents.remove(id);
    }

    @Override
    public boolean wasDeleted(final long id) {
        try {
            return deleted.contains(id);
        } catch (final SQLException failure) {
            throw new UncheckedIOException(Database.failure("read", directory, failure));
        }
    }

    @Override
    public TableIdentity loadTableIdentity() {
        try {
            return IdentityRow.read(database);
        } catch (final SQLException failure) {
            throw new UncheckedIOException(Database.failure("read", directory, failure));
        }
    }

    @Override
    public void saveTableIdentity(final TableIdentity identity) throws IOException {
        database.commit(() -> IdentityRow.write(database, identity));
    }

    /** {@return a read-only view of the application's own metadata, sorted by key} */
    public Map<String, String> properties() {
        return Collections.unmodifiableMap(properties);
    }

    /**
     * Durably stores metadata of the application, such as a volume or the next extent ID.
     *
     * @param key the property's name.
     * @param value its new value, or null to remove it.
     * @throws IOException if it was not stored.
     */
    public void setProperty(final String key, final @Nullable String value) throws IOException {
        if (value == null) {
            database.commit(() -> database.execute("DELETE FROM properties WHERE key = ?", key));
            properties.remove(key);
        } else {
            database.commit(() -> database.execute("REPLACE INTO properties VALUES (?, ?)", key, value));
            properties.put(key, value);
        }
    }

    /** Closes the database and releases its lock. Close the keeper first. */
    @Override
    public void close() throws IOException {
        database.close();
    }
}
