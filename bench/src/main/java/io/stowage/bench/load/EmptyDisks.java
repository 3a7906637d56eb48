package io.stowage.bench.load;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.StoredSegment;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The disks of a store in which no extent is ever written. */
public interface EmptyDisks extends Disks {
    @Override
    default CompletableFuture<Long> copy(final Copy copy) {
        return CompletableFuture.completedFuture(0L);
    }

    @Override
    default CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
        return CompletableFuture.completedFuture(List.of());
    }

    @Override
    default CompletableFuture<?> delete(final Chunk chunk, final long extent) {
        return CompletableFuture.completedFuture(extent);
    }
}
