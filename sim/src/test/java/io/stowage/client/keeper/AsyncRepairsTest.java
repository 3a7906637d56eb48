package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.memory.DelayedTable;
import io.stowage.memory.DelayedTable.Fate;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Store;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the keeper's own changes while the table is late, fails or is uncertain. */
class AsyncRepairsTest extends AsyncTableFixture {
    AsyncRepairsTest() {
        super(new StoreFixture.StepDisks());
    }

    private Disk diskOf(final Extent extent, final int index) {
        return disks.of(extent.segments().get(index).chunk());
    }

    private void drain(final Extent extent) {
        store.server.require(store.server.removeChunk(store.operator, diskOf(extent, 0).chunk));
    }

    private void stallAtTheSaveOfACopy(final Extent extent) {
        stallsAt = saved -> !saved.segments().equals(extent.segments());
        store.await("a copy is being saved", () -> table.isStalled);
    }

    @ParameterizedTest
    @EnumSource
    void shouldHoldWritesAndKeepBothSegmentsWhileACopyIsSaved(final Fate fate) {
        final Extent extent = fill(1).getFirst();
        drain(extent);

        stallAtTheSaveOfACopy(extent);
        store.runFor(2 * Store.COMPARE_MS);

        assertThat(admitsWrite(extent)).isFalse();
        assertThat(store.keeper.jobs(extent.id())).extracting(JobStatus::state).containsExactly(JobState.SAVING);
        assertThat(disks.deletions).isZero();
        resume(fate);
        store.await("a write is admitted", () -> admitsWrite(extent));
        assertThat(table.onDisk(extent.id())).isEqualTo(table.extent(extent.id()));
        store.await("it is drained", () -> diskOf(extent, 0).files.isEmpty());
        store.awaitConsistent();
    }

    @Test
    void shouldKeepADiscardedCopyUntilTheServerRefusesABackupWithIt() {
        final Extent extent = fill(1).getFirst();
        final Disk spare = disks.all.values().stream()
                .filter(disk -> extent.indexOf(disk.chunk) < 0)
                .findFirst()
                .orElseThrow();
        spare.isUp = false;
        store.runFor(30_000);
        drain(extent);
        stallAtTheSaveOfACopy(extent);
        final Disk destination = disks.of(disks.copies.getLast().destination().id());

        // Only the save that resolves the doubt succeeds, so no new version is recorded.
        resume(Fate.ONLY_ON_DISK, Fate.STORED);
        store.await("it is resolved", () -> admitsWrite(extent));
        table.isFull = true;
        store.runFor(10_000);

        assertThat(destination.generation(extent)).isEqualTo(extent.generation());
    }

    @Test
    void shouldHoldWritesWhileTheTableShowsACopyButHasNotAnswered() {
        final Extent extent = fill(1).getFirst();
        drain(extent);
        stallAtTheSaveOfACopy(extent);

        table.commitNext();
        table.withholdsAnswers = true;
        store.runFor(2 * Store.COMPARE_MS);

        assertThat(store.extent(extent.id())).isNotEqualTo(extent);
        assertThat(admitsWrite(extent)).isFalse();
        assertThat(disks.deletions).isZero();
        resume();
        store.awaitConsistent();
    }

    @Test
    void shouldGiveUpACopyThatWouldHoldWritesDuringAnOutage() {
        final Extent extent = fill(1).getFirst();
        table.isStalled = true;
        drain(extent);
        store.await("the copy probes the table", () -> table.pendingCalls() > 0);
        store.runFor(6_000);

        for (int i = 0; i < 600; i++) {
            store.runFor(100);
            assertThat(admitsWrite(extent)).isTrue();
        }

        assertThat(disks.copies).hasSize(1);
        resume();
        store.await("it is drained", () -> diskOf(extent, 0).files.isEmpty());
        store.awaitConsistent();
    }

    @Test
    void shouldNoticeADestinationThatIsWipedWhileItsCopyIsSaved() {
        final Extent extent = fill(1).getFirst();
        diskOf(extent, 0).isUp = false;
        stallAtTheSaveOfACopy(extent);

        final Disk destination = disks.of(disks.copies.getLast().destination().id());
        destination.files.clear();
        destination.incarnation++;
        store.runFor(10_000);
        resume();
        store.runFor(15_000);

        assertThat(store.isFullyRedundant()).isTrue();
    }

    @Test
    void shouldRebuildAnExtentWhoseChunkWasLostWhileItsAllocationWasPending() {
        fill(1);
        final int[] lost = new int[1];
        stallsAt = saved -> (lost[0] = saved.currentChunks().getFirst()) > 0;
        final CompletableFuture<Extent> allocation = store.allocate(Store.REPLICAS);
        store.await("it is being saved", () -> table.isStalled);

        disks.of(lost[0]).isUp = false;
        store.runFor(2 * Store.LOST_AFTER_MS);
        resume();
        store.runFor(15_000);

        assertThat(store.extent(allocation.resultNow().id()).currentChunks())
                .hasSize(3)
                .doesNotContain(lost[0]);
    }

    @Test
    void shouldAdmitWritesWhileTheMarkOfAMissingSegmentIsPending() {
        final Extent extent = fill(1).getFirst();
        table.isStalled = true;
        diskOf(extent, 0).files.clear();
        store.await("the mark is pending", () -> table.isPending(extent.id()));

        assertThat(admitsWrite(extent)).isTrue();
        assertThat(store.keeper.isCopying(extent.id())).isFalse();

        resume();
        store.runFor(10_000);
        assertThat(store.isFullyRedundant()).isTrue();
    }

    @Test
    void shouldStartOnlyOnceTheGenerationsOfTheDisksAreDurable() {
        final Extent extent = fill(1).getFirst();
        store.write(extent.id());
        final long generation = store.extent(extent.id()).generation();
        final DelayedTable found = (DelayedTable) table.asOnDisk();
        store.restart(found);
        store.await("the generation is being saved", () -> found.isPending(extent.id()));
        found.isStalled = true;

        store.runFor(3_000);
        assertThat(store.keeper.isReady()).isFalse();
        store.await("the wait at startup is over", store.keeper::isReady);
        assertThat(admitsWrite(extent)).isFalse();

        found.isStalled = false;
        store.runFor(100);
        assertThat(admitsWrite(extent)).isTrue();
        assertThat(found.onDisk(extent.id())).returns(generation, Extent::generation);
    }

    @Test
    void shouldMarkAWrongShardAfterThePendingChangeOfItsExtent() {
        final Extent extent = store.fill(1, StoreFixture.CODED).getFirst();
        store.runFor(5_000);
        table.isStalled = true;
        final CompletableFuture<Boolean> mark = markStale(extent, 0);
        ((StoreFixture.StepDisks) disks).indexes.put(diskOf(extent, 1).chunk, Map.of(extent.id(), 2));
        diskOf(extent, 1).incarnation++;
        store.runFor(10_000);

        resume();
        store.runFor(500);

        assertThat(mark).isCompletedWithValue(true);
        assertThat(store.extent(extent.id()).currentChunks()).containsExactly(diskOf(extent, 2).chunk);
        assertThat(disks.copies).isEmpty();
    }

    @Test
    void shouldNotHoldWritesToCorrectAGenerationDuringAnOutage() {
        final Extent extent = fill(1).getFirst();
        table.isStalled = true;
        extent.currentChunks().forEach(chunk -> disks.of(chunk).put(extent.id(), 9));
        store.await("the keeper calls the table", () -> table.isPending(extent.id()));

        assertThat(admitsWrite(extent)).isTrue();

        resume();
        store.runFor(5_000);
        assertThat(table.onDisk(extent.id())).returns(9L, Extent::generation);
    }

    @Test
    void shouldSortOutManyLeftoversWithLateAnswers() {
        final List<Extent> extents = fill(100);
        final DelayedTable found = (DelayedTable) table.asOnDisk();
        extents.forEach(extent -> found.remove(extent.id()));
        extents.stream().skip(1).forEach(extent -> found.deleted.add(extent.id()));

        store.restart(found);
        store.runFor(30_000);

        assertThat(disks.deletions).isEqualTo(3 * 99);
        assertThat(store.keeper.unknownExtents())
                .containsExactly(extents.getFirst().id());
    }
}
