package io.stowage.client.sql;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.sql.internal.DeletedIds;
import io.stowage.client.sql.internal.ExtentRows;
import io.stowage.client.sql.internal.IdentityRow;
import io.stowage.client.sql.internal.PropertyRows;
import io.stowage.client.sql.internal.SqlDatabase;
import io.stowage.codecs.wire.FileErrors;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An {@link ExtentTable} in a SQL database: the common type of the SQLite and PostgreSQL tables.
 * Each change is atomic, and flushed before the call returns or its future succeeds. All extents and properties are also
 * kept in memory, where a change appears once it is durable.
 *
 * <p>A change that fails with an {@link IOException} was not stored. One that fails with an {@link UncheckedIOException}
 * is not visible either, but may reappear after a restart unless a later change succeeds.
 *
 * <p>Not thread-safe: use it on the keeper's thread, or under the keeper's lock.
 *
 * <h2>Asynchronous changes</h2>
 *
 * <p>The methods that return a future never wait for the database. A thread, which starts with the first such change,
 * commits together what has accumulated. All changes are stored in the order of the calls. A change that the database
 * refuses fails alone. While 65,536 are pending, further ones fail at once. Recorded writes and saves of existing
 * extents have as many places again, so that other changes cannot make a write fail.
 *
 * <p>{@link #pollChanges} completes the futures and starts the next commit, so do not block the polling thread on a
 * future. A keeper calls it if {@link ExtentKeeper.Context#asyncTableChanges} is on; otherwise call it yourself.
 * Cancelling a future does not stop its change.
 *
 * <p>A blocking method that needs the database first waits for the pending changes.
 */
public abstract class SqlExtentTable implements ExtentTable, Closeable {
    /** How many of its latest deletions a table knows at least, by default. */
    protected static final int REMEMBERED_DELETIONS = 1_000_000;

    /** Shared, because every write to an extent gets it. */
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final SqlDatabase database;
    private final DeletedIds deleted;
    private final Contents contents = new Contents();
    private final ChangeQueue queue;
    private Function<Extent, ExtentPolicy> policies = extent -> ExtentPolicy.NONE;
    private List<String> movedTo = List.of();

    /** Loads the table, and closes the database if that fails. Only the modules of the two tables extend this class. */
    @SuppressWarnings({"doclint:missing", "exports"})
    protected SqlExtentTable(final SqlDatabase database, final int rememberedDeletions) throws IOException {
        this.database = database;
        deleted = new DeletedIds(database, rememberedDeletions);
        try {
            database.commit(this::load);
        } catch (final IOException | RuntimeException failure) {
            try (database) {
                throw new IOException("cannot open " + database + ": " + reason(failure), failure);
            }
        }
        queue = new ChangeQueue(database, this::newBatch);
    }

    private void load() throws SQLException {
        ExtentRows.readAll(database).forEach(extent -> contents.extents.put(extent.id(), extent));
        PropertyRows.readAll(database).forEach(entry -> contents.properties.put(entry.getKey(), entry.getValue()));
        deleted.load();
        contents.identity = IdentityRow.read(database);
        movedTo = database.query("SELECT destination FROM moved", row -> row.getString(1));
    }

    /** Returns the message of a failure, without the part that names the action and the table. */
    private String reason(final Exception failure) {
        final String message = FileErrors.describe(failure);
        final String table = database + ": ";
        final int index = message.indexOf(table);
        return index < 0 ? message : message.substring(index + table.length());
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

    /**
     * Runs the commits of asynchronous changes on an executor instead of the table's own thread, as a test in virtual
     * time needs. The test kit does this for a table that is given to a keeper.
     *
     * @param executor gets one task at a time. A blocking method or {@link #close} runs a task that has not started.
     */
    public void commitOn(final Executor executor) {
        queue.commitOn(Objects.requireNonNull(executor));
    }

    @Override
    public ExtentPolicy policy(final Extent extent) {
        return policies.apply(extent);
    }

    @Override
    public Collection<Extent> extents() {
        return List.copyOf(contents.extents.values());
    }

    @Override
    public @Nullable Extent extent(final long id) {
        return contents.extents.get(id);
    }

    @Override
    public void save(final Extent extent) throws IOException {
        commit(List.of(saveOf(extent)));
    }

    @Override
    public CompletableFuture<Void> saveAsync(final Extent extent) {
        return submit(saveOf(extent));
    }

    /**
     * Stores all of these extents or none, with one flush. While a keeper runs, change only their generations. If the
     * keeper's changes are asynchronous, use {@link #raiseGenerationAsync} instead: a save would revert a pending one.
     *
     * @param batch the extents.
     * @throws IOException if they were not stored, for example because one has the ID of a deleted extent.
     */
    @Override
    public void saveTogether(final Collection<Extent> batch) throws IOException {
        commit(batch.stream().map(this::saveOf).toList());
    }

    private Change saveOf(final Extent extent) {
        final Extent visible = extent(extent.id());
        return new Change.Save(extent, visible != null && extent.generation() < visible.generation());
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
        if (contents.raiseGeneration(id, generation)) {
            return;
        }
        queue.drain();
        if (!contents.raiseGeneration(id, generation)) {
            commit(List.of(new Change.Write(id, generation)));
        }
    }

    /**
     * Records a write like {@link #raiseGeneration}, without waiting. It changes only the generation, so a pending save
     * of the extent and this write both take effect.
     *
     * @param id the extent id.
     * @param generation the generation of its current segments. One that is not above the table's is ignored.
     * @return a future that succeeds once the extent's first generation is durable. If it already is, the future is
     *     complete, even in an outage. It fails with an {@link IOException} if the extent does not exist.
     */
    public CompletableFuture<Void> raiseGenerationAsync(final long id, final long generation) {
        return contents.raiseGeneration(id, generation) ? DONE : submit(new Change.Write(id, generation));
    }

    @Override
    public CompletableFuture<Void> recordWriteAsync(final long id, final long generation) {
        return raiseGenerationAsync(id, generation);
    }

    /** Removes an extent, if it exists, and records its deletion in the same commit. */
    @Override
    public void remove(final long id) throws IOException {
        commit(List.of(new Change.Removal(id)));
    }

    @Override
    public CompletableFuture<Void> removeAsync(final long id) {
        return submit(new Change.Removal(id));
    }

    @Override
    public boolean wasDeleted(final long id) {
        try {
            queue.drain();
            return mayBeDeleted(id) && database.read(() -> deleted.contains(id));
        } catch (final IOException failure) {
            throw new UncheckedIOException(FileErrors.describe(failure), failure);
        }
    }

    @Override
    public CompletableFuture<Boolean> wasDeletedAsync(final long id) {
        if (!mayBeDeleted(id)) {
            return CompletableFuture.completedFuture(false);
        }
        final Change.DeletionLookup lookup = new Change.DeletionLookup(id);
        return queue.submit(lookup, false).thenApply(done -> lookup.wasDeleted);
    }

    private boolean mayBeDeleted(final long id) {
        return !contents.extents.containsKey(id) && deleted.mayContain(id);
    }

    @Override
    public TableIdentity loadTableIdentity() {
        if (!movedTo.isEmpty()) {
            throw new UncheckedIOException(moved().getMessage(), moved());
        }
        return contents.identity;
    }

    @Override
    public void saveTableIdentity(final TableIdentity next) throws IOException {
        commit(List.of(new Change.Identity(Objects.requireNonNull(next))));
    }

    @Override
    public CompletableFuture<Void> saveTableIdentityAsync(final TableIdentity next) {
        return submit(new Change.Identity(Objects.requireNonNull(next)));
    }

    /** {@return a read-only view of the application's own metadata, sorted by key} */
    public Map<String, String> properties() {
        return Collections.unmodifiableMap(contents.properties);
    }

    /**
     * Durably stores metadata of the application, such as a volume or the next extent ID.
     *
     * @param key the property's name.
     * @param value its new value, or null to remove it.
     * @throws IOException if it was not stored.
     */
    public void setProperty(final String key, final @Nullable String value) throws IOException {
        commit(List.of(new Change.Property(Objects.requireNonNull(key), value)));
    }

    /**
     * Stores metadata like {@link #setProperty}, without waiting. {@link #properties} shows it once it is durable.
     *
     * @param key the property's name.
     * @param value its new value, or null to remove it.
     * @return a future that succeeds once the change is durable.
     */
    public CompletableFuture<Void> setPropertyAsync(final String key, final @Nullable String value) {
        return submit(new Change.Property(Objects.requireNonNull(key), value));
    }

    @Override
    public int pollChanges() {
        return queue.poll();
    }

    /**
     * Moves another table's extents, deletions, properties and identity into this empty one, in one transaction. No
     * keeper may be using either. If the call fails or is interrupted, repeat it.
     *
     * @param source keeps its contents, but from now on refuses changes and keepers.
     * @throws IOException if this table has other contents, the source was moved elsewhere, or either database fails.
     */
    public void importFrom(final SqlExtentTable source) throws IOException {
        commit(List.of());
        source.queue.drain();
        final String destination = database.read(database::uniqueName);
        if (!source.movedTo.isEmpty() && !source.movedTo.contains(destination)) {
            throw source.moved();
        }
        if (source.isEmpty()) {
            throw new IOException("there is nothing to import: " + source.database + " is empty");
        }
        if (!isEmpty()) {
            if (source.movedTo.contains(destination)
                    && contents.identity.equals(source.contents.identity)
                    && contents.properties.equals(source.contents.properties)
                    && contents.extents.keySet().equals(source.contents.extents.keySet())) {
                return;
            }
            throw new IOException("cannot import into " + database + ", because it is not empty");
        }
        final List<List<Long>> deletions = source.database.read(() -> source.database.query(
                "SELECT * FROM deleted", row -> List.of(row.getLong(1), row.getLong(2), row.getLong(3))));
        database.commit(
                () -> {
                    clear();
                    ExtentRows.write(database, source.contents.extents.values());
                    database.executeEach("INSERT INTO deleted VALUES (?, ?, ?)", deletions, row -> row);
                    deleted.load();
                    PropertyRows.write(database, source.contents.properties.keySet(), source.contents.properties::get);
                    IdentityRow.write(database, source.contents.identity);
                    // Before this commit, so that no crash leaves two usable tables.
                    source.database.commit(() -> source.database.execute("INSERT INTO moved VALUES (?)", destination));
                    source.movedTo = List.of(destination);
                },
                this::clear);
        contents.extents.putAll(source.contents.extents);
        contents.properties.putAll(source.contents.properties);
        contents.identity = source.contents.identity;
    }

    private boolean isEmpty() throws IOException {
        return contents.extents.isEmpty()
                && contents.properties.isEmpty()
                && contents.identity.equals(TableIdentity.UNASSIGNED)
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

    /** Stores changes in one transaction on the caller's thread, after the pending ones. */
    private void commit(final List<Change> changes) throws IOException {
        if (!movedTo.isEmpty()) {
            throw moved();
        }
        queue.drain();
        final Batch batch = newBatch();
        for (final Change change : changes) {
            batch.add(change);
        }
        batch.commit();
        batch.publish();
    }

    private CompletableFuture<Void> submit(final Change change) {
        return movedTo.isEmpty()
                ? queue.submit(change, mayDelayWrite(change))
                : CompletableFuture.failedFuture(moved());
    }

    /** Returns true for a first generation, and for a save that may be a stale mark or the result of a copy. */
    private boolean mayDelayWrite(final Change change) {
        return change instanceof Change.Write
                || (change instanceof Change.Save save && extent(save.extent().id()) != null);
    }

    private Batch newBatch() {
        return new Batch(database, deleted, contents);
    }

    /**
     * Closes the database and releases its lock. Close the keeper first. Pending changes get five seconds to be stored,
     * and fail after that. All futures are complete when this method ends.
     *
     * @throws IOException if the database fails or is unresponsive.
     */
    @Override
    public void close() throws IOException {
        queue.close();
    }
}
