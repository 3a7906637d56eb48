package io.stowage.client.sql;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.sql.SqlDatabase.Transaction;
import io.stowage.codecs.wire.FileErrors;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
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
 * An {@link ExtentTable} in a SQL database: the common type of the SQLite and PostgreSQL tables.
 * Each change is atomic, and flushed before the call returns. All extents and properties are also kept in memory.
 *
 * <p>A change that throws an {@link IOException} was not stored. One that throws an {@link UncheckedIOException} is not
 * visible either, but may reappear after a restart unless a later change succeeds.
 *
 * <p>Not thread-safe: use it on the keeper's thread, or under the keeper's lock.
 */
public abstract class SqlExtentTable implements ExtentTable, Closeable {
    /** How many of its latest deletions a table knows at least, by default. */
    protected static final int REMEMBERED_DELETIONS = 1_000_000;

    private final SqlDatabase database;
    private final DeletedIds deleted;
    private final Map<Long, Extent> extents = new HashMap<>();
    private final Map<String, String> properties = new TreeMap<>();
    private Function<Extent, ExtentPolicy> policies = extent -> ExtentPolicy.NONE;
    private List<String> movedTo = List.of();

    /** Read together with the extents, so that a replaced owner never presents its successor's identity. */
    private TableIdentity identity = TableIdentity.UNASSIGNED;

    /** Loads the table, and closes the database if that fails. Only for Stowage's own modules. */
    @SuppressWarnings("doclint:missing") // Not part of the SDK.
    protected SqlExtentTable(final SqlDatabase database, final int rememberedDeletions) throws IOException {
        this.database = database;
        deleted = new DeletedIds(database, rememberedDeletions);
        try {
            database.commit(this::load);
        } catch (final IOException | RuntimeException failure) {
            try (database) {
                throw new IOException("cannot open " + database + ": " + FileErrors.describe(failure), failure);
            }
        }
    }

    private void load() throws SQLException {
        ExtentRows.readAll(database).forEach(extent -> extents.put(extent.id(), extent));
        database.query("SELECT key, value FROM properties", row -> Map.entry(row.getString(1), row.getString(2)))
                .forEach(entry -> properties.put(entry.getKey(), entry.getValue()));
        deleted.load();
        identity = IdentityRow.read(database);
        movedTo = database.query("SELECT destination FROM moved", row -> row.getString(1));
    }

    /**
     * Sets the source of the extents' policies. Call it before the keeper starts.
     *
     * @param source implements {@link #policy}; by default, no extent has a policy.
     * @return this table.
     */
    public SqlExtentTable policies(final Function<Extent, ExtentPolicy> source) {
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
        final List<Long> ids = batch.stream().map(Extent::id).toList();
        commit(
                () -> {
                    deleted.requireAbsent(ids.stream()
                            .filter(id -> !extents.containsKey(id) && deleted.mayContain(id))
                            .toList());
                    ExtentRows.write(database, batch);
                },
                () -> rewrite(ids));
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
        commit(
                () -> {
                    if (extents.containsKey(id)) {
                        ExtentRows.delete(database, id);
                        deleted.add(id);
                    }
                },
                () -> rewrite(List.of(id)));
        extents.remove(id);
    }

    @Override
    public boolean wasDeleted(final long id) {
        try {
            return !extents.containsKey(id) && deleted.mayContain(id) && database.read(() -> deleted.contains(id));
        } catch (final IOException failure) {
            throw new UncheckedIOException(FileErrors.describe(failure), failure);
        }
    }

    @Override
    public TableIdentity loadTableIdentity() {
        if (!movedTo.isEmpty()) {
            throw new UncheckedIOException(moved().getMessage(), moved());
        }
        return identity;
    }

    @Override
    public void saveTableIdentity(final TableIdentity next) throws IOException {
        commit(() -> IdentityRow.write(database, next), () -> IdentityRow.write(database, identity));
        identity = next;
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
        commit(() -> writeProperty(key, value), () -> writeProperty(key, properties.get(key)));
        properties.compute(key, (name, old) -> value);
    }

    private void writeProperty(final String key, final @Nullable String value) throws SQLException {
        if (value == null) {
            database.execute("DELETE FROM properties WHERE key = ?", key);
        } else {
            database.execute(database.upsert("properties", List.of("key", "value")), key, value);
        }
    }

    /**
     * Moves another table's extents, deletions, properties and identity into this empty one, in one transaction. No
     * keeper may be using either. If the call fails or is interrupted, repeat it.
     *
     * @param source keeps its contents, but from now on refuses changes and keepers.
     * @throws IOException if this table has other contents, the source was moved elsewhere, or either database fails.
     */
    public void importFrom(final SqlExtentTable source) throws IOException {
        commit(() -> {}, () -> {});
        final String destination = database.read(database::uniqueName);
        if (!source.movedTo.isEmpty() && !source.movedTo.contains(destination)) {
            throw source.moved();
        }
        if (source.isEmpty()) {
            throw new IOException("there is nothing to import: " + source.database + " is empty");
        }
        if (!isEmpty()) {
            if (source.movedTo.contains(destination)
                    && identity.equals(source.identity)
                    && properties.equals(source.properties)
                    && extents.keySet().equals(source.extents.keySet())) {
                return;
            }
            throw new IOException("cannot import into " + database + ", because it is not empty");
        }
        final List<List<Long>> deletions = source.database.read(() -> source.database.query(
                "SELECT * FROM deleted", row -> List.of(row.getLong(1), row.getLong(2), row.getLong(3))));
        commit(
                () -> {
                    clear();
                    ExtentRows.write(database, source.extents.values());
                    database.executeEach("INSERT INTO deleted VALUES (?, ?, ?)", deletions, row -> row);
                    deleted.load();
                    for (final Map.Entry<String, String> property : source.properties.entrySet()) {
                        writeProperty(property.getKey(), property.getValue());
                    }
                    IdentityRow.write(database, source.identity);
                    // Before this commit, so that no crash leaves two usable tables.
                    source.database.commit(() -> source.database.execute("INSERT INTO moved VALUES (?)", destination));
                    source.movedTo = List.of(destination);
                },
                this::clear);
        extents.putAll(source.extents);
        properties.putAll(source.properties);
        identity = source.identity;
    }

    private boolean isEmpty() throws IOException {
        return extents.isEmpty()
                && properties.isEmpty()
                && identity.equals(TableIdentity.UNASSIGNED)
                && !database.read(() -> database.exists("SELECT 1 FROM deleted"));
    }

    private void clear() throws SQLException {
        for (final String table : List.of("extents", "deleted", "properties", "identity")) {
            database.execute("DELETE FROM " + table);
        }
    }

    private IOException moved() {
        return new IOException(database + " was moved to " + movedTo.getLast()
                + "; use that one, or repeat the import if it was interrupted");
    }

    /**
     * Shows that the keeper's thread is running; call it after each poll. It does no I/O. After the first call, a table
     * with standbys lets one take over if healthy heartbeats stop. The SQLite table ignores it.
     *
     * @param isHealthy whether this manager can do its work, usually {@code keeper.isReady()}.
     * @throws IOException if this process no longer owns the table, and must stop serving.
     */
    public void heartbeat(final boolean isHealthy) throws IOException {}

    private void commit(final Transaction change, final Transaction undo) throws IOException {
        if (!movedTo.isEmpty()) {
            throw moved();
        }
        database.commit(change, undo);
    }

    /** Makes the database agree with memory about these extents. */
    private void rewrite(final List<Long> ids) throws SQLException {
        for (final long id : ids) {
            final Extent extent = extents.get(id);
            if (extent == null) {
                ExtentRows.delete(database, id);
            } else {
                ExtentRows.write(database, List.of(extent));
                deleted.remove(id);
            }
        }
    }

    /** Closes the database and releases its lock. Close the keeper first. */
    @Override
    public void close() throws IOException {
        database.close();
    }
}
