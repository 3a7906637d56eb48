package io.stowage.client.keeper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The application's metadata store, which maps each extent to its chunks. It is the only record of these locations, so
 * it must survive a restart. Implement it yourself, or use {@code SqliteExtentTable} from the artifact
 * {@code stowage-sqlite} or {@code PostgresExtentTable} from {@code stowage-postgres}.
 *
 * <p>Only the keeper adds and removes extents and changes their segments; the application updates their generations,
 * and the keeper raises one that is behind the disks.
 * The keeper calls the table only from within its own methods.
 *
 * <p>Any method may throw an unchecked exception, which the keeper reports and retries. A {@link #save} or
 * {@link #remove} that does so may have taken effect: the keeper reads the extent back and saves what it finds, or
 * removes it again.
 *
 * <p>A table that several processes can reach must fence its writers: once a new keeper has read it, writes of the old
 * one must fail. The old keeper may not know yet that it was replaced.
 *
 * <h2>Asynchronous changes</h2>
 *
 * <p>With {@link ExtentKeeper.Context#asyncTableChanges}, the keeper calls {@link #saveAsync}, {@link #removeAsync},
 * {@link #saveTableIdentityAsync}, {@link #wasDeletedAsync} and {@link #pollChanges}. Their defaults call the blocking
 * methods. A table that overrides them must follow these rules:
 *
 * <ul>
 *   <li><b>No waiting.</b> These methods, {@link #extent} and {@link #policy} never wait for storage.
 *   <li><b>Outcome.</b> A future succeeds once its change is durable. It fails with an {@link IOException} if the change
 *       was not stored and never will be. Any other failure leaves the outcome uncertain, like an unchecked exception of
 *       {@link #save}. A future may stay pending throughout an outage, and may complete on any thread.
 *   <li><b>Visibility.</b> {@link #extent} never shows a change that is not durable, even after an uncertain failure.
 *       It shows a change by the time its future succeeds.
 *   <li><b>Order.</b> The changes of one extent are stored in the order of the calls, blocking calls included. An
 *       identity is stored only after all earlier changes have been stored or have failed. The keeper itself has at most
 *       one pending change for each extent, and one pending identity.
 *   <li><b>Generations.</b> The application may record a write while a save of the same extent is pending, and both must
 *       take effect. So recording a write changes only the generation, never the segments. And a save keeps a higher
 *       generation that was pending when it was called, or is recorded later. A save lowers the generation only if its
 *       own is below that of {@link #extent} at the time of the call. No write is open during such a save.
 * </ul>
 */
public interface ExtentTable {
    /** {@return all extents; called at startup} */
    Collection<Extent> extents();

    /**
     * Returns the extents that have a segment on a chunk. The keeper has an index of its own and does not call this
     * method. The default implementation scans {@link #extents}.
     *
     * @param chunk the chunk id.
     * @return the extents with a segment on that chunk.
     */
    default Collection<Extent> extentsOn(final int chunk) {
        return extents().stream().filter(extent -> extent.indexOf(chunk) >= 0).toList();
    }

    /**
     * Looks up an extent. One {@link ExtentKeeper#poll()} makes up to a few thousand such calls.
     *
     * @param id the extent id.
     * @return the current state of the extent, or null if it does not exist.
     */
    @Nullable
    Extent extent(long id);

    /**
     * Returns where an extent should be stored, usually the policy of its volume. Called for every extent at startup
     * and in each {@link ExtentKeeper.Context#policyScanIntervalNs scan}, and before each copy, so keep it cheap. It may
     * be called as soon as a new extent is saved.
     *
     * @param extent an extent of this table.
     * @return its policy; {@link ExtentPolicy#NONE} by default.
     */
    default ExtentPolicy policy(final Extent extent) {
        return ExtentPolicy.NONE;
    }

    /**
     * Durably stores a new or changed extent.
     *
     * @param extent the extent, which replaces any with the same id.
     * @throws IOException if it was not stored; the table must be unchanged.
     */
    void save(Extent extent) throws IOException;

    /**
     * Durably stores several extents. Override it if they can share a commit: the keeper then uses it for allocations
     * that are granted in the same poll. After an unchecked exception or a crash, any of them may be stored.
     *
     * @param batch extents with distinct ids. By default, they are saved one at a time.
     * @throws IOException if none was stored; the table must be unchanged. The keeper then saves each separately.
     */
    default void saveTogether(final Collection<Extent> batch) throws IOException {
        boolean isAnyStored = false;
        try {
            for (final Extent extent : batch) {
                save(extent);
                isAnyStored = true;
            }
        } catch (final IOException failure) {
            if (isAnyStored) {
                throw new UncheckedIOException(failure);
            }
            throw failure;
        }
    }

    /**
     * Durably removes an extent. After an unchecked exception the call is repeated, and must make the removal durable
     * even if {@link #extent} already returns null.
     *
     * @param id the extent id.
     * @throws IOException if it was not removed; the table must be unchanged.
     */
    void remove(long id) throws IOException;

    /**
     * Returns whether an extent that is not in the table is known to have been deleted. The keeper deletes its segments
     * from the disks only in that case. Return true only if you have a record of the deletion: extents are also missing
     * from a table that was lost or restored from a backup.
     *
     * @param id the extent id.
     * @return true if the extent was deleted; false if in doubt.
     */
    boolean wasDeleted(long id);

    /**
     * Returns what {@link #saveTableIdentity} stored; called at startup. Implement both methods, so that the keeper
     * refuses to start on an old backup, another manager's table, or an empty one while the disks have segments.
     *
     * @return {@link TableIdentity#UNASSIGNED} before the first save. By default null: the table cannot store one,
     *     which a new extent manager must {@linkplain ExtentKeeper.Context#withoutTableIdentity declare}.
     */
    default @Nullable TableIdentity loadTableIdentity() {
        return null;
    }

    /**
     * Durably and atomically stores the table's identity, up to five times a second. Keep it with the extents: a backup
     * that has an identity must also have all changes that preceded it.
     *
     * @param identity replaces the previous one.
     * @throws IOException if it was not stored. The keeper retries, and deletes nothing that depends on it.
     */
    default void saveTableIdentity(final TableIdentity identity) throws IOException {
        throw new IOException("a table that implements loadTableIdentity must also implement saveTableIdentity");
    }

    /**
     * Starts to store a new or changed extent, under the rules for asynchronous changes.
     *
     * @param extent the extent, which replaces any with the same id.
     * @return a future that succeeds once the extent is durable. By default, the completed result of {@link #save}.
     */
    default CompletableFuture<Void> saveAsync(final Extent extent) {
        try {
            save(extent);
            return CompletableFuture.completedFuture(null);
        } catch (final IOException | RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /**
     * Starts to record a write of {@link Replicas}, by raising the extent's generation and changing nothing else. The
     * extent's first generation must be durable. Later ones may stay in memory until its next save, so override this
     * method to spare each write a commit. The keeper then also calls it while a change of the extent is pending.
     *
     * @param id the extent id.
     * @param generation the generation of its current segments. One that is not above the table's is ignored.
     * @return a future that succeeds once {@link #extent} shows the generation. By default, that of {@link #saveAsync}.
     */
    default CompletableFuture<Void> recordWriteAsync(final long id, final long generation) {
        final Extent extent = extent(id);
        if (extent == null) {
            return CompletableFuture.failedFuture(new IOException("extent " + id + " is not in the table"));
        }
        return generation > extent.generation()
                ? saveAsync(extent.withGeneration(generation))
                : CompletableFuture.completedFuture(null);
    }

    /**
     * Starts to remove an extent, under the rules for asynchronous changes.
     *
     * @param id the extent id.
     * @return a future that succeeds once the removal is durable. By default, the completed result of {@link #remove}.
     */
    default CompletableFuture<Void> removeAsync(final long id) {
        try {
            remove(id);
            return CompletableFuture.completedFuture(null);
        } catch (final IOException | RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /**
     * Starts to store the table's identity, after all changes that were submitted before this call.
     *
     * @param identity replaces the previous one.
     * @return a future that succeeds once the identity is durable. By default, the completed result of
     *     {@link #saveTableIdentity}.
     */
    default CompletableFuture<Void> saveTableIdentityAsync(final TableIdentity identity) {
        try {
            saveTableIdentity(identity);
            return CompletableFuture.completedFuture(null);
        } catch (final IOException | RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /**
     * Starts to look up whether an extent is known to have been deleted. A removal that is not durable does not count.
     *
     * @param id the extent id.
     * @return a future with the answer; the keeper asks again if it fails. By default, the completed result of
     *     {@link #wasDeleted}.
     */
    default CompletableFuture<Boolean> wasDeletedAsync(final long id) {
        try {
            return CompletableFuture.completedFuture(wasDeleted(id));
        } catch (final RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /**
     * Lets the table update its memory and complete its futures on the keeper's thread. With
     * {@link ExtentKeeper.Context#asyncTableChanges}, each {@link ExtentKeeper#poll()} calls it, and so does
     * {@link ExtentKeeper#close()}. It must not wait, and should limit its work to about a millisecond. The callbacks of
     * the futures may call the table and the keeper, but not {@link ExtentKeeper#poll()}.
     *
     * @return the amount of work done; 0 if idle, and by default.
     */
    default int pollChanges() {
        return 0;
    }
}
