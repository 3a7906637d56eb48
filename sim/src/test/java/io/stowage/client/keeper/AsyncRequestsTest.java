package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.memory.DelayedTable.Fate;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the application's allocations, stale marks and deletions while the table is late, fails or is uncertain. */
class AsyncRequestsTest extends AsyncTableFixture {
    AsyncRequestsTest() {
        super(new MemoryDisks(new Random(1)));
    }

    private void prefetchIf(final boolean prefetches) {
        if (prefetches) {
            store.enablePrefetching();
        }
        fill(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCompleteAnAllocationOnlyOnceItIsAnswered(final boolean prefetches) {
        prefetchIf(prefetches);
        table.withholdsAnswers = true;

        final CompletableFuture<Extent> allocation = store.allocate(Store.REPLICAS);
        store.runFor(3_000);

        assertThat(allocation).isNotDone();
        assertThat(store.keeper.allocate(2, ExtentPolicy.of(Store.REPLICAS), store.nowNs()))
                .isSameAs(allocation);
        assertThat(admitsWrite(store.extent(2))).isFalse();
        assertThat(store.keeper.pendingTableChanges()).isOne();
        store.assertNothingIsUnderCounted();
        resume();
        store.runFor(100);
        assertThat(allocation).isCompletedWithValue(table.onDisk(2));
        assertThat(store.keeper.prefetchStatus().hits()).isEqualTo(prefetches ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFailARefusedAllocationAndReleaseItsSpace(final boolean prefetches) {
        prefetchIf(prefetches);
        resume(Fate.REFUSED);

        final CompletableFuture<Extent> allocation = store.allocate(Store.REPLICAS);
        store.runFor(3_000);

        assertThat(allocation.exceptionNow()).isInstanceOf(IOException.class).hasMessage("the commit was refused");
        assertThat(grants).hasSize(1);
        store.awaitConsistent();
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST", "ONLY_ON_DISK", "UNACKNOWLEDGED"})
    void shouldKeepTheSpaceOfAnUncertainAllocationAndSaveItAgain(final Fate fate) {
        prefetchIf(true);
        resume(fate, Fate.REFUSED, Fate.REFUSED);

        final CompletableFuture<Extent> allocation = store.allocate(Store.REPLICAS);
        store.runFor(1_500);
        assertThat(allocation).isNotDone();
        store.runFor(5_000);

        assertThat(allocation).isCompletedWithValue(table.onDisk(2));
        assertThat(store.errors).hasSize(1);
        assertThat(store.keeper.prefetchStatus().hits()).isOne();
        store.awaitCounted();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldBoundThePendingChangesAndLetAStaleMarkGoFirst(final boolean prefetches) {
        prefetchIf(prefetches);
        final Extent written = store.extent(1);
        table.isStalled = true;

        final List<CompletableFuture<Extent>> allocations = allocate(5 * LIMIT);
        store.runFor(3_000);
        final CompletableFuture<Boolean> mark = markStale(written, 0);

        assertThat(table.pendingCalls()).isEqualTo(LIMIT / 2 + 1);
        assertThat(admitsWrite(written)).isTrue();
        resume();
        store.runFor(200);
        assertThat(mark).isCompletedWithValue(true);
        store.await("all are done", () -> allocations.stream().allMatch(CompletableFuture::isDone));
        assertThat(allocations).noneMatch(CompletableFuture::isCompletedExceptionally);
        store.awaitCounted();
    }

    @Test
    void shouldFailAChangeIfTooManyAreWaiting() {
        final List<Extent> extents = fill(2 * LIMIT + 1);
        table.isStalled = true;

        final List<CompletableFuture<Void>> deletions =
                extents.stream().map(this::delete).toList();

        assertThat(deletions.getLast().exceptionNow())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("16 changes are already waiting");
        resume();
        store.runFor(2_000);
        assertThat(table.extents()).containsExactly(extents.getLast());
    }

    @Test
    void shouldFailAStaleMarkOnlyIfTooManyMarksAreWaiting() {
        final List<Extent> extents = fill(2 * LIMIT + 1);
        table.isStalled = true;

        final List<CompletableFuture<Boolean>> marks =
                extents.stream().map(extent -> markStale(extent, 0)).toList();

        assertThat(table.pendingCalls()).isEqualTo(LIMIT);
        assertThat(marks).filteredOn(CompletableFuture::isDone).containsExactly(marks.getLast());
        assertThat(marks.getLast().exceptionNow()).hasMessageContaining("8 changes are already waiting");
    }

    @Test
    void shouldJudgeEachStaleMarkAfterTheEarlierOnes() {
        final Extent extent = fill(1).getFirst();
        table.isStalled = true;

        final List<CompletableFuture<Boolean>> marks =
                List.of(markStale(extent, 0), markStale(extent, 1), markStale(extent, 2), markStale(extent, 0));
        assertThat(markStale(extent, 1)).isSameAs(marks.get(1));
        store.runFor(3_000);
        assertThat(marks).noneMatch(CompletableFuture::isDone);
        assertThat(admitsWrite(extent)).isTrue();
        resume();
        store.runFor(500);

        assertThat(marks).extracting(CompletableFuture::resultNow).containsExactly(true, true, false, true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepBothAFirstWriteAndAStaleMark(final boolean isMarkFirst) {
        final CompletableFuture<Extent> allocation = store.allocate(Store.REPLICAS);
        store.await("it is allocated", allocation::isDone);
        final Extent extent = allocation.resultNow();
        final List<CompletableFuture<?>> changes = new ArrayList<>();

        if (isMarkFirst) {
            changes.add(markStale(extent, 0));
        }
        changes.add(table.raiseGenerationAsync(extent.id(), 7));
        changes.add(markStale(extent, 0));
        store.runFor(200);

        assertThat(changes).allMatch(CompletableFuture::isDone);
        assertThat(table.onDisk(extent.id()))
                .returns(7L, Extent::generation)
                .returns(extent.currentChunks().subList(1, 3), Extent::currentChunks);
    }

    @Test
    void shouldFailABlockingChangeThatWouldOvertakeAPendingOne() throws IOException {
        final List<Extent> extents = fill(2);
        final Extent extent = extents.getFirst();
        table.isStalled = true;
        final CompletableFuture<Boolean> mark = markStale(extent, 0);

        assertThatThrownBy(() -> store.delete(extent.id()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is pending");
        store.delete(extents.getLast().id());

        assertThat(mark).isNotDone();
        assertThat(table.asOnDisk().extents()).containsExactly(extent);
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepTheSegmentsAndSpaceUntilARemovalIsDurable(final Fate fate) {
        final Extent extent = fill(1).getFirst();
        table.isStalled = true;

        final CompletableFuture<Void> deletion = delete(extent);
        store.runFor(2 * Store.COMPARE_MS);
        assertThat(deletion).isNotDone();
        store.assertNothingIsUnderCounted();
        assertThat(disks.deletions).isZero();
        resume(fate);
        store.runFor(10_000);

        assertThat(deletion.isCompletedExceptionally()).isEqualTo(fate != Fate.STORED);
        assertThat(disks.deletions).isEqualTo(table.onDisk(extent.id()) == null ? 3 : 0);
        assertThat(table.onDisk(extent.id())).isEqualTo(table.extent(extent.id()));
        store.awaitConsistent();
    }

    @Test
    void shouldDeleteAnExtentAfterItsPendingAllocation() {
        prefetchIf(true);
        table.isStalled = true;
        final CompletableFuture<Extent> allocation = store.allocate(Store.REPLICAS);

        final CompletableFuture<Void> deletion = store.keeper.deleteAsync(store.protocol, 2, store.nowNs());
        resume();
        store.runFor(1_000);

        assertThat(allocation).isCancelled();
        assertThat(deletion).isCompleted();
        assertThat(table.onDisk(2)).isNull();
        store.awaitCounted();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFailAllChangesWhenReplacedOrClosed(final boolean isReplaced) {
        prefetchIf(true);
        final Extent extent = store.extent(1);
        table.isStalled = true;
        final List<CompletableFuture<?>> changes = new ArrayList<>(List.of(markStale(extent, 0), delete(extent)));
        changes.addAll(allocate(2 * LIMIT));
        store.runFor(1_000);

        resume();
        if (isReplaced) {
            store.keeper.events().onStopped(ResultCode.FENCED, Reason.INCARNATION_TOO_OLD, 2, 1);
            store.runFor(1_000);
        } else {
            store.keeper.close();
        }
        changes.add(markStale(extent, 1));

        assertThat(changes).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(changes.getFirst().exceptionNow()).isInstanceOf(IOException.class);
        assertThat(table.onDisk(extent.id())).isNotNull();
    }

    @Test
    void shouldRefuseATableInWhichAClosedKeeperHasPendingChanges() {
        final Extent extent = fill(1).getFirst();
        table.isStalled = true;
        final CompletableFuture<Boolean> mark = markStale(extent, 0);
        store.keeper.close();

        assertThat(mark).isCompletedExceptionally();
        assertThatThrownBy(() -> store.restart(table)).hasMessageContaining("has left changes pending");
        resume();
        store.restart(table);
        assertThat(store.keeper.staleExtents()).containsExactly(extent.id());
    }

    @Test
    void shouldServeWritesAndReportOnceDuringAnOutage() {
        final Extent extent = fill(1).getFirst();
        table.isStalled = true;
        final List<CompletableFuture<Extent>> allocations = allocate(3);

        for (int second = 0; second < 180; second++) {
            store.runFor(1_000);
            assertThat(admitsWrite(extent) && store.keeper.isReady()).isTrue();
        }

        assertThat(findings()).containsExactly(TroubleKind.CALLS_FAILING);
        resume();
        assertThat(findings()).isEmpty();
        assertThat(allocations).allMatch(each -> each.isDone() && !each.isCompletedExceptionally());
        assertThat(store.errors).singleElement().asString().contains("has not answered for 15 s");
    }

    @Test
    void shouldEndTheFindingOfFailedChangesWithTheFirstSuccess() {
        final Extent extent = fill(1).getFirst();
        table.isFull = true;
        for (int second = 0; second < 20; second++) {
            final CompletableFuture<Boolean> mark = markStale(extent, 0);
            store.runFor(1_000);
            assertThat(mark).isCompletedExceptionally();
        }
        assertThat(findings()).containsExactly(TroubleKind.CALLS_FAILING);

        table.isFull = false;
        store.fill(1, Store.REPLICAS);

        assertThat(findings()).isEmpty();
    }

    @Test
    void shouldActOnAnAnswerFromAnotherThreadOnlyInThePoll() throws InterruptedException {
        final CompletableFuture<Boolean> mark = markStale(fill(1).getFirst(), 0);

        Thread.ofPlatform().start(table::pollChanges).join();

        assertThat(mark).isNotDone();
        assertThat(store.keeper.staleExtents()).isEmpty();
        store.runFor(100);
        assertThat(mark).isCompletedWithValue(true);
        assertThat(store.keeper.staleExtents()).containsExactly(1L);
    }

    @Test
    void shouldPassOnTheLogPositionOfEachGrant() {
        final List<Long> positions = new ArrayList<>();
        store.tap = new Store.Tap() {
            @Override
            public void beforeClient(final UnsafeBuffer frame) {
                final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(frame, 0);
                if (header.templateId() == ReserveForAllocationReplyDecoder.TEMPLATE_ID) {
                    positions.add(new ReserveForAllocationReplyDecoder()
                            .wrapAndApplyHeader(frame, 0, header)
                            .header()
                            .position());
                }
            }
        };
        fill(1);
        store.enablePrefetching();
        store.keeper.prefetch(ExtentPolicy.of(Store.REPLICAS), store.nowNs());
        store.runFor(5_000);

        fill(2);

        assertThat(positions.get(1)).isGreaterThan(positions.getFirst());
        assertThat(grants)
                .containsExactly(
                        List.of(1L, positions.get(0), 1L, 1L),
                        List.of(2L, positions.get(1), 1L, 1L),
                        List.of(3L, positions.get(1), 1L, 2L));
    }
}
