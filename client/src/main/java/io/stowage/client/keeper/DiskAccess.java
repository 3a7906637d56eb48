package io.stowage.client.keeper;

import io.stowage.codecs.Tier;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists segments, and hides the difference between plain {@link Disks} and {@link TieredDisks}. */
final class DiskAccess {
    private final Disks disks;

    DiskAccess(final Disks disks) {
        this.disks = disks;
    }

    boolean isTiered() {
        return disks instanceof TieredDisks;
    }

    /**
     * Returns the on-disk identity of an extent's segment on a chunk. It includes the kind's tier only if the disks are
     * tiered.
     */
    DiskSegment segment(final long extent, final ExtentKind kind, final int chunk, final long generation) {
        return new DiskSegment(extent, chunk, isTiered() ? kind.tier() : null, generation, DiskSegment.NO_SHARD);
    }

    /** Lists a chunk's segments in all tiers. */
    CompletableFuture<Iterator<DiskSegment>> list(final Chunk chunk) {
        if (disks instanceof TieredDisks tiered) {
            return describe(chunk, Tier.CAPACITY, tiered.list(chunk, Tier.CAPACITY))
                    .thenCombine(
                            describe(chunk, Tier.PERFORMANCE, tiered.list(chunk, Tier.PERFORMANCE)), Stream::concat)
                    .thenApply(Stream::iterator);
        }
        return describe(chunk, null, disks.list(chunk)).thenApply(Stream::iterator);
    }

    /**
     * Adds the tier and shard index to each segment of a listing. The results are copied, because they are read over
     * many polls and the application may reuse them.
     */
    private CompletableFuture<Stream<DiskSegment>> describe(
            final Chunk chunk, final @Nullable Tier tier, final CompletableFuture<List<StoredSegment>> listing) {
        // A mock or proxy that does not know the method returns null.
        final CompletableFuture<Map<Long, Integer>> indexes = Objects.requireNonNullElse(
                disks.listShardIndexes(chunk, tier == null ? Tier.CAPACITY : tier),
                CompletableFuture.completedFuture(Map.of()));
        return listing.thenApply(List::copyOf)
                .thenCombine(
                        indexes.thenApply(Map::copyOf),
                        (segments, shards) -> segments.stream()
                                .map(each -> new DiskSegment(
                                        each.extent(),
                                        each.chunk(),
                                        tier,
                                        each.generation(),
                                        shards.getOrDefault(each.extent(), DiskSegment.NO_SHARD))));
    }
}
