package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that concurrent allocations share a commit, and each way in which that can fail. */
class KeeperBatchTest {
    private static final int COUNT = 8;

    private final List<Integer> commits = new ArrayList<>();
    private long refusedId;
    private boolean timesOut;
    private boolean lookupsFailAfterTimeout;
    private int cachedAtTimeout;

    private final MemoryTable table = new MemoryTable() {
        @Override
        public @Nullable Extent extent(final long id) {
            if (lookupsFailAfterTimeout && timesOut && !commits.isEmpty()) {
                throw new IllegalStateException("no connection");
            }
            return super.extent(id);
        }

        @Override
        public void save(final Extent extent) throws IOException {
            saveTogether(List.of(extent));
        }

        @Override
        public void saveTogether(final Collection<Extent> batch) throws IOException {
            commits.add(batch.size());
            if (timesOut) {
                batch.stream().limit(cachedAtTimeout).forEach(this::raise);
                throw new IllegalStateException("commit timed out");
            }
            if (batch.stream().anyMatch(extent -> extent.id() == refusedId)) {
                throw new IOException("refused");
            }
            for (final Extent extent : batch) {
                super.save(extent);
            }
        }
    };

    @AutoClose
    private final Store store = new Store(3, new MemoryDisks(new Random(1)), table, _ -> {});

    @Test
    void shouldSaveConcurrentAllocationsInOneCommit() {
        assertSaved(allocate(), COUNT);
        assertThat(commits).containsExactly(COUNT);
    }

    @Test
    void shouldFailOnlyTheExtentThatTheTableRefuses() {
        refusedId = 3;
        assertSaved(allocate(), COUNT - 1);
        assertThat(commits).startsWith(COUNT);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, COUNT})
    void shouldReadBackEachExtentOfAnUncertainBatch(final int cached) {
        timesOut = true;
        cachedAtTimeout = cached;
        final List<CompletableFuture<Extent>> results = allocate();
        assertThat(results).filteredOn(each -> !each.isDone()).hasSize(cached);
        assertThat(table.extents()).allMatch(extent -> store.keeper.tryWrite(extent.id(), 0, 1) == null);
        store.assertNothingIsUnderCounted();
        timesOut = false;
        assertSaved(results, cached);
    }

    @Test
    void shouldAllocateAgainWhatTurnsOutToBeAbsent() {
        timesOut = true;
        lookupsFailAfterTimeout = true;
        cachedAtTimeout = 3;
        final List<CompletableFuture<Extent>> results = allocate();
        assertThat(results).noneMatch(CompletableFuture::isDone);
        timesOut = false;
        assertSaved(results, COUNT);
    }

    @Test
    void shouldReportAPartialDefaultBatchAsUncertain() {
        final List<Extent> extents = store.fill(2, Store.REPLICAS);
        final MemoryTable plain = new MemoryTable() {
            @Override
            public void save(final Extent extent) throws IOException {
                super.save(extent);
                isFull = true;
            }
        };
        assertThatThrownBy(() -> plain.saveTogether(extents)).isInstanceOf(UncheckedIOException.class);
        assertThatThrownBy(() -> plain.saveTogether(extents)).isInstanceOf(IOException.class);
    }

    @Test
    void shouldNotSaveGrantsAfterAnotherKeeperTookOver() {
        store.tap = new Store.Tap() {
            @Override
            public void beforeClient(final UnsafeBuffer frame) {
                if (store.keeper.events().extentWidths() != 0) {
                    store.keeper.events().onStopped(ResultCode.FENCED, Reason.INCARNATION_TOO_OLD, 2, 1);
                }
            }
        };
        assertThat(allocate()).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(commits).isEmpty();
    }

    private List<CompletableFuture<Extent>> allocate() {
        store.runFor(5_000);
        final List<CompletableFuture<Extent>> results = Stream.generate(() -> store.allocate(Store.REPLICAS))
                .limit(COUNT)
                .toList();
        store.runFor(5_000);
        return results;
    }

    private void assertSaved(final List<CompletableFuture<Extent>> results, final int count) {
        store.await("all are answered", () -> results.stream().allMatch(CompletableFuture::isDone));
        assertThat(results.stream()
                        .filter(each -> !each.isCompletedExceptionally())
                        .map(CompletableFuture::join))
                .hasSize(count)
                .isEqualTo(table.asOnDisk().extents());
        store.awaitConsistent();
    }
}
