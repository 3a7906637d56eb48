package io.stowage.memory;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.TableIdentity;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory extent table. An extent's generation (data version) can be raised without saving it, and that change is
 * lost in a simulated restart.
 */
public class MemoryTable implements ExtentTable {
    public final Set<Long> deleted = new HashSet<>();
    public boolean isFull;

    /** Null for a table that cannot store an identity. */
    public @Nullable TableIdentity identity = TableIdentity.UNASSIGNED;

    private final ExtentRows saved;
    private final ExtentRows extents;

    public MemoryTable() {
        saved = new SortedRows();
        extents = new SortedRows();
    }

    /** Creates a table that holds each extent only once, in these rows. A simulated restart then loses nothing. */
    public MemoryTable(final ExtentRows rows) {
        saved = rows;
        extents = rows;
    }

    /** Returns the table that a restart would find. */
    public MemoryTable asOnDisk() {
        final MemoryTable copy = emptyLikeThis();
        saved.all().forEach(copy::store);
        copy.deleted.addAll(deleted);
        copy.identity = identity;
        return copy;
    }

    public MemoryTable withoutIdentity() {
        identity = null;
        return this;
    }

    public MemoryTable emptyLikeThis() {
        return new MemoryTable();
    }

    public void raise(final Extent extent) {
        extents.put(extent);
    }

    /** Returns the entry that a restart would find. */
    public @Nullable Extent onDisk(final long id) {
        return saved.get(id);
    }

    /** Stores an extent, or removes it if it is null, without changing what {@link #extent} returns. */
    protected void writeToDisk(final long id, final @Nullable Extent extent) {
        if (extent == null) {
            saved.remove(id);
        } else {
            saved.put(extent);
        }
    }

    public void removeFromMemory(final long id) {
        extents.remove(id);
    }

    @Override
    public Collection<Extent> extents() {
        return extents.all();
    }

    @Override
    public @Nullable Extent extent(final long id) {
        return extents.get(id);
    }

    @Override
    public void save(final Extent extent) throws IOException {
        if (isFull) {
            throw new IOException("no space left for the table");
        }
        store(extent);
    }

    protected final void store(final Extent extent) {
        saved.put(extent);
        if (!extents.equals(saved)) {
            extents.put(extent);
        }
    }

    @Override
    public void remove(final long id) {
        saved.remove(id);
        extents.remove(id);
    }

    @Override
    public boolean wasDeleted(final long id) {
        return deleted.contains(id);
    }

    @Override
    public @Nullable TableIdentity loadTableIdentity() {
        return identity;
    }

    @Override
    public void saveTableIdentity(final TableIdentity next) throws IOException {
        if (isFull) {
            throw new IOException("no space left for the table");
        }
        identity = next;
    }
}
