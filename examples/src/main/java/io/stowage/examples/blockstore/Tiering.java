package io.stowage.examples.blockstore;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.Segment;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Copies the data when the {@code ExtentKeeper} moves an extent between the fast and the capacity tier, or rebuilds an
 * erasure-coded shard.
 */
final class Tiering {
    /**
     * The base interval of the tiering and locality policies ({@code -DpolicyMs}). The keeper's default of ten minutes
     * is too long for a demo.
     */
    private static final long POLICY_NS = TimeUnit.MILLISECONDS.toNanos(Long.getLong("policyMs", 5_000));

    /** The contents of the source segments, keyed by index, and the highest of their generations. */
    private record Sources(Map<Integer, byte[]> segments, long generation) {}

    private Tiering() {}

    static ExtentKeeper.Context configure(final ExtentKeeper.Context context) {
        return context.sinkAfterIdleNs(6 * POLICY_NS, 3 * POLICY_NS)
                .elevationWindowNs(POLICY_NS)
                .attachmentDelayNs(POLICY_NS)
                .policyScanIntervalNs(POLICY_NS);
    }

    /**
     * Rewrites an extent in its new tier and coding, and completes with the generation (write version) that was copied.
     * An in-place conversion copies nothing.
     */
    static CompletableFuture<Long> convert(final Daemons daemons, final Conversion conversion) {
        final Extent from = conversion.extent();
        if (conversion.isInPlace()) {
            return CompletableFuture.completedFuture(from.generation());
        }
        final List<Chunk> destinations = conversion.destinations();
        final List<Segment> segments =
                destinations.stream().map(each -> new Segment(each.id(), false)).toList();
        final Extent to = new Extent(from.id(), conversion.target(), 0, segments);
        return read(daemons, from, conversion.sources().subList(0, from.kind().needed()))
                .thenCompose(sources -> {
                    final byte[] data = Shards.isCoded(from)
                            ? ErasureCode.decode(sources.segments)
                            : sources.segments.values().iterator().next();
                    final byte[][] written =
                            Shards.isCoded(to) ? ErasureCode.encode(data) : new byte[][] {data, data, data};
                    return CompletableFuture.allOf(destinations.stream()
                                    .map(chunk -> daemons.write(
                                            chunk, to, 0, written[to.indexOf(chunk.id())], sources.generation))
                                    .toArray(CompletableFuture<?>[]::new))
                            .thenApply(_ -> sources.generation);
                });
    }

    /**
     * Copies a shard, or computes it from the other two. The copy gets the table's generation, because after an
     * interrupted write only some shards have a higher one.
     */
    static CompletableFuture<Long> copyShard(final Daemons daemons, final Copy copy) {
        final Extent extent = copy.extent();
        return read(daemons, extent, copy.sources())
                .thenApply(sources -> ErasureCode.shard(sources.segments, copy.index()))
                .thenCompose(shard ->
                        daemons.write(copy.destination(), extent.withGeneration(0), 0, shard, extent.generation()))
                .thenApply(_ -> extent.generation());
    }

    private static CompletableFuture<Sources> read(
            final Daemons daemons, final Extent extent, final List<Chunk> sources) {
        final Map<Integer, byte[]> segments = new ConcurrentHashMap<>();
        final AtomicLong generation = new AtomicLong();
        return CompletableFuture.allOf(sources.stream()
                        .map(chunk -> daemons.read(chunk, extent, 0, Volume.EXTENT_BYTES)
                                .thenAccept(response -> {
                                    segments.put(extent.indexOf(chunk.id()), response.body());
                                    generation.accumulateAndGet(Daemons.generation(response), Math::max);
                                }))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> new Sources(segments, generation.get()));
    }
}
