package io.stowage.client.keeper.internal.listing;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.codecs.Tier;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The calls to the application's disks that change no segment. It hides the difference between plain and tiered disks. */
@SuppressWarnings("doclint:missing")
public interface DiskAccess {
    boolean isTiered();

    boolean usesFencing();

    boolean replacesAtomically();

    CompletableFuture<Long> fence(Chunk chunk, long epoch);

    /** Lists one tier of a chunk; with plain disks, the whole chunk. */
    CompletableFuture<List<StoredSegment>> listSegments(Chunk chunk, Tier tier);

    CompletableFuture<Map<Long, Integer>> listShardIndexes(Chunk chunk, Tier tier);

    /** Returns the tier in which the disks keep a kind's segments. Plain disks count as having only CAPACITY. */
    default Tier tierOf(final ExtentKind kind) {
        return isTiered() ? kind.tier() : Tier.CAPACITY;
    }

    /**
     * Returns the on-disk identity of an extent's segment on a chunk. It includes the kind's tier only if the disks are
     * tiered.
     */
    default DiskSegment segment(final long extent, final ExtentKind kind, final int chunk, final long generation) {
        return new DiskSegment(extent, chunk, isTiered() ? kind.tier() : null, generation, DiskSegment.NO_SHARD);
    }

    /** Lists a chunk's segments in all tiers. */
    default CompletableFuture<Iterator<DiskSegment>> list(final Chunk chunk) {
        final CompletableFuture<Stream<DiskSegment>> capacity = describe(chunk, Tier.CAPACITY);
        return (isTiered() ? capacity.thenCombine(describe(chunk, Tier.PERFORMANCE), Stream::concat) : capacity)
                .thenApply(Stream::iterator);
    }

    /**
     * Lists one tier, and adds the tier and shard index to each segment. The results are copied, because they are read
     * over many polls and the application may reuse them.
     */
    private CompletableFuture<Stream<DiskSegment>> describe(final Chunk chunk, final Tier tier) {
        final CompletableFuture<List<StoredSegment>> listing = listSegments(chunk, tier);
        final CompletableFuture<Map<Long, Integer>> indexes = listShardIndexes(chunk, tier);
        final Tier listedTier = isTiered() ? tier : null;
        return listing.thenApply(List::copyOf)
                .thenCombine(
                        indexes.thenApply(Map::copyOf),
                        (segments, shards) -> segments.stream()
                                .map(each -> new DiskSegment(
                                        each.extent(),
                                        each.chunk(),
                                        listedTier,
                                        each.generation(),
                                        shards.getOrDefault(each.extent(), DiskSegment.NO_SHARD))));
    }
}
