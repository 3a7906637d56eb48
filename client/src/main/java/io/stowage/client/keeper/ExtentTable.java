package io.stowage.client.keeper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * The application's metadata store, which maps each extent to its chunks. It is the only record of these locations, so
 * it must survive a restart.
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
     * @return {@link TableIdentity#UNASSIGNED} before the first save. By default null: the table cannot store one.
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
}
