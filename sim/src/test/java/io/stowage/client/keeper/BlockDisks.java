package io.stowage.client.keeper;

import io.stowage.codecs.Tier;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Disks that copy in blocks, and whose segments hold one number for each block of the extent. A shard holds the same
 * numbers as a replica; decoding shards that differ gives {@link #TORN}. Every read and write has its own latency.
 */
final class BlockDisks extends MemoryDisks implements TieredDisks {
    static final int BLOCKS = 64;
    static final int BLOCK_BYTES = (int) Store.MIB / BLOCKS;
    static final long TORN = -1;

    private record File(long extent, int chunk, Tier tier) {}

    final List<Copier> copiers = new ArrayList<>();
    double failureRate;

    private final Map<File, long[]> contents = new HashMap<>();
    private final Random random;

    BlockDisks(final Random random) {
        super(random);
        this.random = random;
    }

    long[] content(final long extent, final int chunk, final Tier tier) {
        return contents.computeIfAbsent(new File(extent, chunk, tier), _ -> new long[BLOCKS]);
    }

    /** Runs an operation after a delay, and completes after another. It may fail before or after taking effect. */
    <T> CompletableFuture<T> on(final int chunk, final Supplier<T> effect) {
        return transit(chunk)
                .thenApply(_ -> effect.get())
                .thenCompose(result -> transit(chunk).thenApply(_ -> result));
    }

    private CompletableFuture<?> transit(final int chunk) {
        return pause(random.nextInt(maxDelayMs)).thenRun(() -> {
            if (!of(chunk).isUp || random.nextDouble() < failureRate) {
                throw new IllegalStateException("I/O error");
            }
        });
    }

    @Override
    public CompletableFuture<Long> copy(final Copy copy) {
        return copy.inBlocks(
                BLOCK_BYTES,
                new Copier(copy.extent(), copy.sources(), copy.extent().kind().tier(), List.of(copy.destination())));
    }

    @Override
    public CompletableFuture<Long> convert(final Conversion conversion) {
        final Extent extent = conversion.extent();
        final List<Chunk> sources =
                conversion.sources().subList(0, extent.kind().needed());
        return conversion.inBlocks(
                BLOCK_BYTES, new Copier(extent, sources, conversion.target().tier(), conversion.destinations()));
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final Tier tier, final long extent) {
        return super.delete(chunk, tier, extent).thenRun(() -> contents.remove(new File(extent, chunk.id(), tier)));
    }

    final class Copier implements BlockCopier {
        int blocksCopied;

        private final Extent extent;
        private final List<Chunk> sources;
        private final Tier tier;
        private final List<Chunk> destinations;

        private record Read(long value, long generation) {
            Read merge(final Read other) {
                return new Read(value == other.value ? value : TORN, Math.min(generation, other.generation));
            }
        }

        Copier(final Extent extent, final List<Chunk> sources, final Tier tier, final List<Chunk> destinations) {
            this.extent = extent;
            this.sources = sources;
            this.tier = tier;
            this.destinations = destinations;
            copiers.add(this);
        }

        @Override
        public CompletableFuture<?> create() {
            return onDestinations(chunk -> {
                of(chunk).put(tier, extent.id(), 0);
                contents.remove(new File(extent.id(), chunk, tier));
            });
        }

        @Override
        public CompletableFuture<Long> copyBlock(final long offset, final int length) {
            blocksCopied++;
            final int block = (int) (offset / BLOCK_BYTES);
            return sources.stream()
                    .map(Chunk::id)
                    .map(chunk -> on(
                            chunk,
                            () -> new Read(
                                    content(extent.id(), chunk, extent.kind().tier())[block],
                                    of(chunk).generation(extent))))
                    .reduce((one, other) -> one.thenCombine(other, Read::merge))
                    .orElseThrow()
                    .thenCompose(read -> onDestinations(chunk -> content(extent.id(), chunk, tier)[block] = read.value)
                            .thenApply(_ -> read.generation));
        }

        @Override
        public CompletableFuture<?> seal(final long generation) {
            return onDestinations(chunk -> of(chunk).put(tier, extent.id(), generation));
        }

        private CompletableFuture<?> onDestinations(final IntConsumer effect) {
            return CompletableFuture.allOf(destinations.stream()
                    .map(chunk -> on(chunk.id(), () -> {
                        effect.accept(chunk.id());
                        return true;
                    }))
                    .toArray(CompletableFuture<?>[]::new));
        }
    }
}
