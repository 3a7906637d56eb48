package io.stowage.examples.blockstore;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.codecs.Tier;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * Adds the copies and conversions of erasure-coded extents to the SDK's disks. A store with only replicas needs none.
 *
 * @param repairer gets the ID of an extent whose source needs a repair, before the keeper tries again. It must not block.
 */
record ShardDisks(TieredDisks replicas, Daemons daemons, LongConsumer repairer) implements TieredDisks {
    @Override
    public CompletableFuture<Long> copy(final Copy copy) {
        final Extent extent = copy.extent();
        if (!Shards.isCoded(extent)) {
            return replicas.copy(copy);
        }
        final List<Chunk> to = List.of(copy.destination());
        final Copier copier =
                new Copier(daemons, copy.token(), extent, copy.sources(), extent.kind(), to, copy.index());
        return repairIfNeeded(extent, copy.inBlocks(Copier.BLOCK_BYTES, copier));
    }

    @Override
    public CompletableFuture<Long> convert(final Conversion conversion) {
        final Extent extent = conversion.extent();
        if (!Shards.isCoded(extent) && conversion.target().dataShards() == 0) {
            return replicas.convert(conversion);
        }
        final List<Chunk> from = conversion.sources().subList(0, extent.kind().needed());
        final List<Chunk> to = conversion.destinations();
        final Copier copier = new Copier(daemons, conversion.token(), extent, from, conversion.target(), to, 0);
        return repairIfNeeded(extent, conversion.inBlocks(Copier.BLOCK_BYTES, copier));
    }

    private CompletableFuture<Long> repairIfNeeded(final Extent extent, final CompletableFuture<Long> copy) {
        final var _ = copy.whenComplete((_, failure) -> {
            if (failure != null && Daemons.needsRepair(failure)) {
                repairer.accept(extent.id());
            }
        });
        return copy;
    }

    @Override
    public CompletableFuture<Map<Long, Integer>> listShardIndexes(final Chunk chunk, final Tier tier) {
        return daemons.shardIndexes(chunk, tier);
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk, final Tier tier) {
        return replicas.list(chunk, tier);
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final Tier tier, final long extent) {
        return replicas.delete(chunk, tier, extent);
    }

    @Override
    public boolean usesFencing() {
        return replicas.usesFencing();
    }

    @Override
    public CompletableFuture<Long> fence(final Chunk chunk, final long epoch) {
        return replicas.fence(chunk, epoch);
    }

    @Override
    public CompletableFuture<?> deleteFenced(
            final Chunk chunk, final Tier tier, final long extent, final FencingToken token) {
        return replicas.deleteFenced(chunk, tier, extent, token);
    }
}
