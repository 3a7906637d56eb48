package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.memory.DelayedTable;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that bulk work delays no write, on a slow table that stores its changes strictly in order. */
class BulkWorkTest {
    private static final int BULK = 2_000;
    private static final int CHANGES_PER_STEP = 20;
    private static final long STEP_MS = 100;
    private static final ExtentKind SMALL = ExtentKind.replicas(Store.THICK, 4_096, 3);

    /** The bulk work takes the table ten seconds. The time is that for which it may delay one change. */
    enum Work {
        DELETION(800),
        ALLOCATION(2_000),
        MARKS_OF_A_WIPED_DISK(800),
        GENERATIONS_FROM_THE_DISKS(800);

        final long maxDelayMs;

        Work(final long maxDelayMs) {
            this.maxDelayMs = maxDelayMs;
        }
    }

    private int changesPerPoll = Integer.MAX_VALUE;
    private final DelayedTable table = new DelayedTable() {
        @Override
        public int pollChanges() {
            int committed = 0;
            while (committed < changesPerPoll && commitNext()) {
                committed++;
            }
            isStalled = true;
            return super.pollChanges();
        }
    };
    private final StoreFixture.StepDisks disks = new StoreFixture.StepDisks();
    private final Store store = new Store(4, disks, table, settings -> {
        settings.hasAsyncTableChanges = true;
        settings.maxPendingTableChanges = BULK / 2;
        settings.maxCopies = 16;
    });
    private final Extent written = store.fill(1, Store.REPLICAS).getFirst();
    private final List<CompletableFuture<?>> bulk = new ArrayList<>();

    @AfterEach
    void close() {
        store.close();
    }

    private void begin(final Work work) {
        final List<Extent> extents = work == Work.ALLOCATION ? List.of() : store.fill(BULK, SMALL);
        store.runFor(5_000);
        changesPerPoll = CHANGES_PER_STEP;
        switch (work) {
            case DELETION -> extents.forEach(extent -> bulk.add(delete(extent)));
            case ALLOCATION ->
                Stream.generate(() -> store.allocate(SMALL)).limit(BULK).forEach(bulk::add);
            case MARKS_OF_A_WIPED_DISK -> {
                final Disk spare = disks.all.values().stream()
                        .filter(disk -> written.indexOf(disk.chunk) < 0)
                        .findFirst()
                        .orElseThrow();
                spare.files.clear();
                spare.incarnation++;
            }
            case GENERATIONS_FROM_THE_DISKS -> {
                for (final Extent extent : extents) {
                    extent.currentChunks().forEach(chunk -> disks.of(chunk).put(extent.id(), 1_000_000));
                }
                disks.all.values().forEach(disk -> disk.incarnation++);
            }
        }
        store.await("the table is busy", () -> table.pendingCalls() > CHANGES_PER_STEP);
        if (work != Work.DELETION) {
            store.runFor(2_000);
        }
    }

    private CompletableFuture<Void> delete(final Extent extent) {
        table.deleted.add(extent.id());
        return store.keeper.deleteAsync(store.protocol, extent.id(), store.nowNs());
    }

    private CompletableFuture<Boolean> markStale(final Extent extent) {
        return store.keeper.markStaleAsync(extent.id(), extent.currentChunks().getFirst(), store.nowNs());
    }

    private boolean admitsWrite(final Extent extent) {
        try (ExtentWrite write = store.keeper.tryWrite(extent.id(), 0, 1)) {
            return write != null;
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldStoreAStaleMarkAFirstGenerationAndANewExtentSoon(final Work work) {
        final CompletableFuture<Extent> unwritten = store.allocate(Store.REPLICAS);
        store.await("it is allocated", unwritten::isDone);
        begin(work);

        final CompletableFuture<Boolean> mark = markStale(written);
        final CompletableFuture<Void> generation =
                table.raiseGenerationAsync(unwritten.resultNow().id(), 1);
        final CompletableFuture<Extent> allocation = store.allocate(Store.REPLICAS);
        store.runFor(work.maxDelayMs);

        assertThat(mark).isCompletedWithValue(true);
        assertThat(generation).isCompleted();
        store.runFor(3 * STEP_MS);
        assertThat(allocation).isCompleted();
        assertThat(table.pendingCalls()).as("the bulk work goes on").isPositive();
        changesPerPoll = Integer.MAX_VALUE;
        store.await("it has ended", () -> bulk.stream().allMatch(CompletableFuture::isDone));
        assertThat(bulk).noneMatch(CompletableFuture::isCompletedExceptionally);
    }

    /** Moves a segment of the written extent, and returns the longest time for which its writes have waited. */
    private long longestWaitDuringMoveMs(final long durationMs) {
        final Disk source = disks.of(written.currentChunks().getFirst());
        store.server.require(store.server.removeChunk(store.operator, source.chunk));
        long longestMs = 0;
        long waitedMs = 0;
        for (long ms = 0; ms < durationMs; ms += STEP_MS) {
            store.runFor(STEP_MS);
            waitedMs = admitsWrite(written) ? 0 : waitedMs + STEP_MS;
            longestMs = Math.max(longestMs, waitedMs);
        }
        return longestMs;
    }

    @Test
    void shouldFlushAndSaveACopySoonDuringAMassDeletion() {
        begin(Work.DELETION);

        assertThat(longestWaitDuringMoveMs(9_000)).isBetween(STEP_MS, 3 * Work.DELETION.maxDelayMs);

        assertThat(store.extent(written.id()).segments()).isNotEqualTo(written.segments());
        assertThat(bulk.getLast()).isNotDone();
    }

    @Test
    void shouldGiveUpACopyWhoseFlushIsBehindABacklogThatIsBeingAnswered() {
        final List<Extent> extents = store.fill(60, SMALL);
        store.runFor(5_000);
        changesPerPoll = 1;
        // The application's own calls stretch the keeper's removals over half a minute.
        for (final Extent extent : extents) {
            bulk.add(delete(extent));
            Stream.generate(() -> table.wasDeletedAsync(0)).limit(4).forEach(bulk::add);
        }

        assertThat(longestWaitDuringMoveMs(25_000)).isBetween(STEP_MS, 6_000L);

        changesPerPoll = Integer.MAX_VALUE;
        store.awaitConsistent();
    }

    @Test
    void shouldHoldWritesAndKeepTheOrderWhileADeletionWaitsForItsTurn() {
        begin(Work.DELETION);
        final Extent doomed = store.extent(BULK + 1);
        final CompletableFuture<Extent> allocation =
                store.keeper.allocate(doomed.id(), ExtentPolicy.of(SMALL), store.nowNs());
        store.runFor(500);
        assertThat(admitsWrite(doomed)).isFalse();
        assertThat(allocation).isNotDone();

        final CompletableFuture<Boolean> mark = markStale(doomed);
        store.runFor(Work.DELETION.maxDelayMs);

        assertThat(bulk.getLast()).isCompleted();
        assertThat(mark).isCompletedWithValue(true);
    }
}
