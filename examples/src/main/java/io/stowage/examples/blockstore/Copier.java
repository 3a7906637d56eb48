package io.stowage.examples.blockstore;

import io.stowage.client.keeper.BlockCopier;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.FencingToken;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Copies a shard, or converts an extent into shards or back, one block at a time, while the volume is being written.
 *
 * @param token lets a daemon refuse the late requests of an earlier copy.
 * @param firstIndex the shard index of the first destination.
 */
record Copier(
        Daemons daemons,
        FencingToken token,
        Extent extent,
        List<Chunk> sources,
        ExtentKind target,
        List<Chunk> destinations,
        int firstIndex)
        implements BlockCopier {
    static final int BLOCK_BYTES = 1 << 20;

    /** The pause at the start of each copy ({@code -DcopyMs}), which leaves slow disks time for volume I/O. */
    private static final long COPY_MS = Long.getLong("copyMs", 0);

    /** Adds that pause to the step that creates a destination. */
    static <T> CompletableFuture<T> paced(final CompletableFuture<T> creation) {
        return creation.thenApplyAsync(
                result -> result, CompletableFuture.delayedExecutor(COPY_MS, TimeUnit.MILLISECONDS));
    }

    @Override
    public CompletableFuture<?> create() {
        return paced(onEach(destinations, chunk -> daemons.writeCopy("PUT", this, chunk, 0, new byte[0], 0)));
    }

    @Override
    public CompletableFuture<Long> copyBlock(final long offset, final int length) {
        final Map<Integer, byte[]> read = new ConcurrentHashMap<>();
        final AtomicLong generation = new AtomicLong(Long.MAX_VALUE);
        final int width = extent.kind().needed();
        return onEach(
                        sources,
                        chunk -> daemons.read(chunk, extent, (int) offset / width, length / width, token)
                                .thenAccept(response -> {
                                    read.put(extent.indexOf(chunk.id()), response.body());
                                    generation.accumulateAndGet(Daemons.generation(response), Math::min);
                                }))
                .thenCompose(_ -> write(recode(read), offset / target.needed(), length / target.needed()))
                .thenApply(_ -> generation.get());
    }

    @Override
    public CompletableFuture<?> seal(final long generation) {
        return onEach(destinations, chunk -> daemons.writeCopy("POST", this, chunk, 0, new byte[0], generation));
    }

    /** Returns a block's data for each destination, given that of the sources by shard index. */
    private byte[][] recode(final Map<Integer, byte[]> read) {
        if (target.equals(extent.kind())) {
            return new byte[][] {ErasureCode.shard(read, firstIndex)};
        }
        final byte[] data = Shards.isCoded(extent)
                ? ErasureCode.decode(read)
                : read.values().iterator().next();
        return target.dataShards() > 0 ? ErasureCode.encode(data) : new byte[][] {data, data, data};
    }

    /** Also sends the zeros at the end, because an earlier pass may have left data there. They take no space. */
    private CompletableFuture<?> write(final byte[][] blocks, final long offset, final int length) {
        return onEach(destinations, chunk -> {
            final byte[] data = Arrays.copyOf(blocks[destinations.indexOf(chunk)], length);
            return daemons.writeCopy("POST", this, chunk, offset, data, 0);
        });
    }

    private static CompletableFuture<?> onEach(
            final List<Chunk> chunks, final Function<Chunk, CompletableFuture<?>> call) {
        return CompletableFuture.allOf(chunks.stream().map(call).toArray(CompletableFuture<?>[]::new));
    }
}
