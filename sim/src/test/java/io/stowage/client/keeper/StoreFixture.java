package io.stowage.client.keeper;

import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.client.internal.frame.Refusal;
import io.stowage.client.space.ExtentState;
import io.stowage.codecs.Reason;
import io.stowage.codecs.Tier;
import io.stowage.codecs.TroubleKind;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.MemoryDisks.Name;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;

/** A store whose copies empty their destination first, with the steps that the tests of wrong tables and disks share. */
abstract class StoreFixture {
    static final ExtentKind TWO = ExtentKind.replicas(Store.THICK, Store.MIB, 2);
    static final ExtentKind THREE = Store.REPLICAS;
    static final ExtentKind CODED = ExtentKind.erasureCode(Store.THICK, Store.MIB, 2, 1);

    final StepDisks disks = new StepDisks();
    final Store store = new Store(3, disks, new MemoryTable(), _ -> {});

    static final class StepDisks extends MemoryDisks {
        final Set<Integer> hung = new HashSet<>();
        final Set<Integer> unlisted = new HashSet<>();
        final Map<Integer, Map<Long, Integer>> indexes = new HashMap<>();
        final Map<Integer, Long> epochs = new HashMap<>();
        final List<FencingToken> deletionTokens = new ArrayList<>();
        boolean isAtomic;
        boolean isFenced;
        int steps;

        StepDisks() {
            super(new Random(1));
        }

        @Override
        public CompletableFuture<Long> copy(final Copy copy) {
            copies.add(copy);
            final Extent extent = copy.extent();
            final List<Chunk> destination = List.of(copy.destination());
            return copy.inBlocks(Integer.MAX_VALUE, new BlockCopier() {
                @Override
                public CompletableFuture<?> create() {
                    return isAtomic ? pause(1) : seal(0);
                }

                @Override
                public CompletableFuture<Long> copyBlock(final long offset, final int length) {
                    return step(copy.sources(), () -> read(copy.sources(), extent));
                }

                @Override
                public CompletableFuture<?> seal(final long generation) {
                    indexes.remove(copy.destination().id());
                    return step(
                            destination,
                            () -> write(copy.destination(), Tier.CAPACITY, extent.withGeneration(0), generation));
                }
            });
        }

        private CompletableFuture<Long> step(final List<Chunk> chunks, final Supplier<CompletableFuture<Long>> call) {
            steps++;
            return chunks.stream().anyMatch(chunk -> hung.contains(chunk.id()))
                    ? new CompletableFuture<>()
                    : call.get();
        }

        @Override
        public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
            return unlisted.contains(chunk.id()) ? new CompletableFuture<>() : super.list(chunk);
        }

        @Override
        public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
            return hung.contains(chunk.id()) ? new CompletableFuture<>() : super.delete(chunk, extent);
        }

        @Override
        public CompletableFuture<Map<Long, Integer>> listShardIndexes(final Chunk chunk, final Tier tier) {
            return CompletableFuture.completedFuture(indexes.getOrDefault(chunk.id(), Map.of()));
        }

        @Override
        public boolean replacesAtomically() {
            return isAtomic;
        }

        @Override
        public boolean usesFencing() {
            return isFenced;
        }

        @Override
        public CompletableFuture<Long> fence(final Chunk chunk, final long epoch) {
            return pause(100).thenApply(_ -> epochs.merge(chunk.id(), epoch, Math::max));
        }

        @Override
        public CompletableFuture<?> deleteFenced(
                final Chunk chunk, final Tier tier, final long extent, final FencingToken token) {
            deletionTokens.add(token);
            return delete(chunk, extent);
        }
    }

    @AfterEach
    final void closeStore() {
        store.close();
    }

    final void addDisks(final int count) {
        for (int i = 0; i < count; i++) {
            store.addDisk();
        }
        store.runFor(5_000);
    }

    /** Writes extent 1 with generation 1, and returns its disks in shard order. */
    final List<Disk> writeOne(final ExtentKind kind) {
        final Extent extent = store.fill(1, kind).getFirst();
        store.runFor(2_000);
        return extent.currentChunks().stream().map(disks::of).toList();
    }

    final long generation(final Disk disk) {
        return disk.files.getOrDefault(new Name(1, disk.chunk), 0L);
    }

    final boolean markStale(final Disk disk) throws IOException {
        return store.keeper.markStale(1, disk.chunk, store.nowNs());
    }

    final void beginDrain(final int chunk) {
        store.server.require(store.server.removeChunk(store.operator, chunk));
    }

    final void drain(final int... chunks) {
        Arrays.stream(chunks).forEach(this::beginDrain);
        store.await(
                "they are empty",
                () -> Arrays.stream(chunks).allMatch(id -> disks.of(id).files.isEmpty()));
        store.runFor(2_000);
    }

    final void lose(final Disk disk) {
        disk.isUp = false;
        store.await(
                "it is lost",
                () -> Objects.requireNonNull(store.keeper.chunk(disk.chunk)).isLost());
    }

    /** Restarts the keeper, and returns why the table was refused, or NONE once it is ready. */
    final Reason start(final MemoryTable table) {
        store.restart(table);
        store.await(
                "it starts or stops", () -> store.keeper.isReady() || store.protocol.state() == ExtentState.STOPPED);
        final Refusal refusal = store.protocol.refusal();
        return refusal == null ? Reason.NONE : refusal.reason();
    }

    final Map<Name, Long> files() {
        final Map<Name, Long> files = new HashMap<>();
        disks.all.values().forEach(disk -> files.putAll(disk.files));
        return files;
    }

    final List<TroubleKind> findings() {
        store.runFor(3_000);
        return new ClusterQueries(store.queries())
                .troubles().stream().map(TroubleRow::kind).toList();
    }
}
