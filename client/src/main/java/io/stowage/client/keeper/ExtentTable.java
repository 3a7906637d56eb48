package io.stowage.client.keeper;

import java.io.IOException;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * The application's table: which chunks hold which extent. It is the only truth about that, so it has to survive a restart. Only the keeper adds and removes
 * extents and changes their segments; the application changes their generations. Calls come from the keeper's own methods.
 */
public interface ExtentTable {
    /** {@return all extents; asked at the start} */
    Collection<Extent> extents();

    /**
     * The extents with a segment on a chunk; asked when the chunk changes its state, once a plan while balance takes from it, and for each comparison with its disk.
     *
     * @param chunk id.
     * @return unless overridden, what a walk over {@link #extents} finds. A large table wants an index.
     */
    default Collection<Extent> extentsOn(final int chunk) {
        return extents().stream().filter(extent -> extent.indexOf(chunk) >= 0).toList();
    }

    /**
     * Looks an extent up.
     *
     * @param id of the extent.
     * @return it as it is now; null: there is none.
     */
    @Nullable
    Extent extent(long id);

    /**
     * Stores a new or changed extent, durably.
     *
     * @param extent in the place of the one with its id.
     * @throws IOException if the table stays as it was.
     */
    void save(Extent extent) throws IOException;

    /**
     * Drops an extent, durably.
     *
     * @param id of the extent.
     * @throws IOException if the table stays as it was.
     */
    void remove(long id) throws IOException;

    /**
     * Whether an extent that is not in the table was deleted. Only then are its segments deleted from disks. Say so only of what you remember: a table that
     * was lost or restored from a backup lacks extents too.
     *
     * @param id of the extent.
     * @return false in doubt.
     */
    boolean wasDeleted(long id);
}
