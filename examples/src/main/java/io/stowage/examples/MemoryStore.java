package io.stowage.examples;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.codecs.Tier;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory extent table and stub disks for {@link FirstProgram}, which never writes to its extents. The
 * {@code blockstore} package has durable implementations.
 */
final class MemoryStore implements io.stowage.client.keeper.ExtentTable, Disks {
    private final Map<Long, Extent> extents = new HashMap<>();
    private final Set<Long> deleted = new HashSet<>();
    private final Map<Integer, Long> epochs = new HashMap<>();
    private TableIdentity identity = TableIdentity.UNASSIGNED;

    @Override
    public Collection<Extent> extents() {
        return extents.values();
    }

    @Override
    public @Nullable Extent extent(final long id) {
        return extents.get(id);
    }

    @Override
    public void save(final Extent extent) {
        extents.put(extent.id(), extent);
    }

    @Override
    public void remove(final long id) {
        extents.remove(id);
        deleted.add(id);
    }

    @Override
    public boolean wasDeleted(final long id) {
        return deleted.contains(id);
    }

    @Override
    public TableIdentity loadTableIdentity() {
        return identity;
    }

    @Override
    public void saveTableIdentity(final TableIdentity next) {
        identity = next;
    }

    @Override
    public boolean usesFencing() {
        return true;
    }

    @Override
    public CompletableFuture<Long> fence(final Chunk chunk, final long epoch) {
        return CompletableFuture.completedFuture(epochs.merge(chunk.id(), epoch, Math::max));
    }

    @Override
    public CompletableFuture<?> deleteFenced(
            final Chunk chunk, final Tier tier, final long extent, final FencingToken token) {
        return delete(chunk, extent);
    }

    @Override
    public CompletableFuture<Long> copy(final Copy copy) {
        return CompletableFuture.completedFuture(copy.extent().generation());
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
        return CompletableFuture.completedFuture(List.of());
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
        return CompletableFuture.completedFuture(extent);
    }
}
