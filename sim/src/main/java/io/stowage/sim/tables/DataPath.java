package io.stowage.sim.tables;

import io.stowage.client.keeper.BlockCopier;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.codecs.Tier;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.tables.Disk.Content;
import io.stowage.sim.tables.Disk.Name;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One keeper's calls to the disks. Each takes effect after a delay, and a copy first empties its destination. A daemon
 * may acknowledge a deletion, a copy or the end of a copy without keeping it.
 */
final class DataPath implements TieredDisks {
    private record Delay(long untilMs, CompletableFuture<Boolean> future) {}

    /** The deletions and copy steps that the keeper has started. */
    int changes;

    private final History history;
    private final Cluster cluster;
    private final DataOracle oracle;
    private final MemoryTable table;
    private final List<Delay> delays = new ArrayList<>();

    DataPath(final History history, final Cluster cluster, final DataOracle oracle, final MemoryTable table) {
        this.history = history;
        this.cluster = cluster;
        this.oracle = oracle;
        this.table = table;
    }

    void poll() {
        if (!delays.isEmpty()) {
            final List<Delay> due = delays.stream()
                    .filter(each -> each.untilMs <= history.nowMs)
                    .toList();
            delays.removeAll(due);
            due.forEach(each -> each.future.complete(true));
        }
    }

    private CompletableFuture<Boolean> delay() {
        delays.add(new Delay(history.nowMs + history.random.nextInt(200), new CompletableFuture<>()));
        return delays.getLast().future;
    }

    private <T> CompletableFuture<T> call(final Chunk chunk, final Function<Disk, T> effect) {
        final Disk disk = cluster.disk(chunk.id());
        return delay().thenCompose(_ -> {
            if (!disk.isUp(history.nowMs)) {
                return CompletableFuture.failedFuture(new IOException("connection refused"));
            }
            final T result = effect.apply(disk);
            return delay().thenApply(_ -> result);
        });
    }

    private CompletableFuture<?> change(
            final Chunk chunk,
            final Name name,
            final FencingToken token,
            final Predicate<Disk> isDropped,
            final Function<Content, @Nullable Content> update) {
        return call(chunk, disk -> {
            if (token.epoch() < disk.epoch) {
                history.count("call fenced");
                throw new IllegalStateException("fenced");
            }
            disk.epoch = token.epoch();
            if (!isDropped.test(disk)) {
                oracle.changeByKeeper(table, disk, name, update.apply(disk.read(name)));
            }
            return true;
        });
    }

    private static Stream<Map.Entry<Name, Content>> files(final Disk disk, final Tier tier) {
        return disk.files.entrySet().stream().filter(file -> file.getKey().tier() == tier);
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk, final Tier tier) {
        return call(chunk, disk -> {
            oracle.onListed(disk);
            return files(disk, tier)
                    .map(file -> new StoredSegment(
                            file.getKey().extent(), disk.chunk, file.getValue().generation()))
                    .toList();
        });
    }

    @Override
    public CompletableFuture<Map<Long, Integer>> listShardIndexes(final Chunk chunk, final Tier tier) {
        return call(
                chunk,
                disk -> files(disk, tier)
                        .filter(file -> file.getValue().needed() > 1)
                        .collect(Collectors.toMap(
                                file -> file.getKey().extent(),
                                file -> file.getValue().shard())));
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final Tier tier, final long extent) {
        return deleteFenced(chunk, tier, extent, FencingToken.NONE);
    }

    @Override
    public CompletableFuture<?> deleteFenced(
            final Chunk chunk, final Tier tier, final long extent, final FencingToken token) {
        changes++;
        history.count("segment deletion");
        return change(chunk, new Name(extent, tier), token, disk -> history.drops(disk, "deletion dropped"), _ -> null);
    }

    @Override
    public boolean usesFencing() {
        return cluster.usesFencing;
    }

    @Override
    public CompletableFuture<Long> fence(final Chunk chunk, final long epoch) {
        return call(chunk, disk -> {
            disk.epoch = Math.max(disk.epoch, epoch);
            return disk.epoch;
        });
    }

    @Override
    public CompletableFuture<Long> copy(final Copy copy) {
        history.count("copy");
        return copy.inBlocks(
                Integer.MAX_VALUE,
                copier(
                        copy.token(),
                        copy.extent(),
                        copy.sources(),
                        copy.extent().kind(),
                        List.of(copy.destination()),
                        copy.index()));
    }

    @Override
    public CompletableFuture<Long> convert(final Conversion conversion) {
        history.count("conversion");
        final Extent extent = conversion.extent();
        return conversion.inBlocks(
                Integer.MAX_VALUE,
                copier(
                        conversion.token(),
                        extent,
                        conversion.sources().subList(0, extent.kind().needed()),
                        conversion.target(),
                        conversion.destinations(),
                        0));
    }

    private BlockCopier copier(
            final FencingToken token,
            final Extent extent,
            final List<Chunk> sources,
            final ExtentKind kind,
            final List<Chunk> destinations,
            final int firstIndex) {
        return new BlockCopier() {
            // A chunk that has dropped a step drops the rest, because no listing could reveal a gap in a sealed copy.
            private final Set<Integer> dropping = new HashSet<>();

            @Override
            public CompletableFuture<?> create() {
                changes++;
                return write(0, _ -> Disk.GARBAGE);
            }

            @Override
            public CompletableFuture<Long> copyBlock(final long offset, final int length) {
                changes++;
                final Map<Integer, Content> read = new TreeMap<>();
                return all(sources.stream()
                                .map(source -> call(
                                        source,
                                        disk -> read.computeIfAbsent(disk.chunk, _ -> disk.read(Name.of(extent))))))
                        .thenCompose(_ -> write(0, _ -> DataOracle.decode(extent, read)))
                        .thenApply(_ -> read.values().stream()
                                .mapToLong(Content::generation)
                                .min()
                                .orElseThrow());
            }

            @Override
            public CompletableFuture<?> seal(final long generation) {
                changes++;
                return write(generation, Content::write);
            }

            private boolean isDropped(final Disk disk) {
                if (!dropping.contains(disk.chunk) && history.drops(disk, "copy dropped")) {
                    dropping.add(disk.chunk);
                }
                // A conversion is always listed first. A write may be acknowledged between the dropped steps.
                if (dropping.contains(disk.chunk) && kind.equals(extent.kind())) {
                    oracle.onCopyDropped(extent.id(), firstIndex);
                }
                return dropping.contains(disk.chunk);
            }

            private CompletableFuture<?> write(final long generation, final ToLongFunction<Content> data) {
                return all(destinations.stream()
                        .map(chunk -> change(
                                chunk,
                                new Name(extent.id(), kind.tier()),
                                token,
                                this::isDropped,
                                old -> Content.of(
                                        generation,
                                        data.applyAsLong(old),
                                        kind,
                                        firstIndex + destinations.indexOf(chunk)))));
            }
        };
    }

    private static CompletableFuture<?> all(final Stream<CompletableFuture<?>> calls) {
        return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new));
    }
}
