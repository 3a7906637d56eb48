package io.stowage.examples;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.StoredSegment;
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
