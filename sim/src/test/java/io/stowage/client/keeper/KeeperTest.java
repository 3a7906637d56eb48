package io.stowage.client.keeper;

import static io.stowage.sim.store.Store.COMPARE_MS;
import static io.stowage.sim.store.Store.LOST_AFTER_MS;
import static io.stowage.sim.store.Store.MIB;
import static io.stowage.sim.store.Store.REPLICAS;
import static io.stowage.sim.store.Store.THICK;
import static io.stowage.sim.store.Store.THIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.MemoryDisks.Name;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the keeper's repairs, orphan deletion and allocation against the real engine. */
class KeeperTest {
    private final Store store = new Store(7, new Random(1));

    @AfterEach
    void close() {
        store.close();
    }

    // Repair
    // ----------------------------------------------------------------------------------------------------

    @Test
    void shouldRebuildALostChunksSegmentsAndDeleteOrphansWhenItReturns() {
        store.fill(40, REPLICAS);
        final Disk disk = store.disks.of(1);
        final int segmentCount = disk.files.size();

        disk.isUp = false;
        store.runFor(LOST_AFTER_MS - 5_000);
        assertThat(store.disks.copies).as("it may come back").isEmpty();
        store.awaitConsistent();
        assertThat(store.disks.copies).hasSize(segmentCount).isNotEmpty();

        disk.isUp = true;
        store.runFor(15_000);
        assertThat(disk.files).isEmpty();
        store.awaitConsistent();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void shouldRunNoMoreCopiesThanItsBoundAndHoldNoOtherSlots(final int bound) {
        store.settings.maxCopies = bound;
        final List<Extent> extents = store.fill(40, REPLICAS);
        final IntSummaryStatistics copying = new IntSummaryStatistics();
        store.disks.of(2).refusesReads = true;

        store.disks.of(1).isUp = false;
        store.await("all is rebuilt", () -> {
            copying.accept((int) extents.stream()
                    .filter(extent -> store.keeper.isCopying(extent.id()))
                    .count());
            assertThat(new ManagerQueries(store.queries()).recovery()).allMatch(row -> row.repositions() <= bound);
            return store.table.extentsOn(1).isEmpty();
        });

        assertThat(copying.getMax()).isEqualTo(bound);
    }

    @Test
    void shouldRaiseTheNumberOfCopiesUpToItsBound() {
        try (Store adaptive = new Store(12, new MemoryDisks(new Random(1)), new MemoryTable(), settings -> {
            settings.adaptsCopies = true;
            settings.maxAdaptiveCopies = 24;
        })) {
            final List<Extent> extents = adaptive.fill(300, REPLICAS);
            final IntSummaryStatistics copying = new IntSummaryStatistics();

            adaptive.disks.of(1).isUp = false;
            adaptive.await("all is rebuilt", () -> {
                copying.accept((int) extents.stream()
                        .filter(extent -> adaptive.keeper.isCopying(extent.id()))
                        .count());
                return adaptive.table.extentsOn(1).isEmpty();
            });

            assertThat(copying.getMax()).isBetween(17, 24);
        }
    }

    @Test
    void shouldDetectLostAndDrainingChunksAtStartup() {
        store.fill(20, REPLICAS);
        store.disconnect();
        store.disks.of(1).isUp = false;
        store.server.require(store.server.removeChunk(store.operator, 2));
        store.runFor(2 * LOST_AFTER_MS);

        store.restart(store.table.asOnDisk());
        store.runFor(2_000);

        assertThat(store.chunkEvents)
                .extracting(Chunk::id, Chunk::health, Chunk::adminState)
                .contains(tuple(1, Health.LOST, AdminState.IN_USE), tuple(2, Health.HEALTHY, AdminState.REMOVING))
                .hasSize(7);
        store.awaitConsistent();
        assertThat(store.table.extentsOn(1)).isEmpty();
        assertThat(store.disks.of(2).files).isEmpty();
        assertThat(store.server.completeRemoval(store.operator, 2, true)).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRefreshAStaleReplicaInPlace() {
        final Extent extent = store.fill(10, REPLICAS).getFirst();
        final Disk disk = store.disks.of(extent.currentChunks().getFirst());

        disk.isUp = false;
        store.write(extent.id());
        store.runFor(40_000);
        assertThat(new ClusterQueries(store.queries()).troubles())
                .extracting(TroubleRow::kind, TroubleRow::subject, TroubleRow::found, TroubleRow::expected)
                .containsExactly(tuple(TroubleKind.SEGMENTS_STALE, Store.EM, 1L, (long) disk.chunk));
        disk.isUp = true;
        store.awaitConsistent();

        assertThat(store.extent(extent.id()).segments()).isEqualTo(extent.segments());
        store.await(
                "nothing more is reported",
                () -> new ClusterQueries(store.queries()).troubles().isEmpty());
    }

    @Test
    void shouldRefreshInPlaceWithNearlyFullDisksAndFewSlots() {
        store.server.require(store.server.configure(store.operator, ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 1));
        final List<Extent> extents = store.fill(93, ExtentKind.replicas(THICK, 4 * MIB, 3));
        final Disk disk = store.disks.of(1);

        disk.isUp = false;
        store.table.extentsOn(1).stream().limit(4).toList().forEach(extent -> store.write(extent.id()));
        disk.isUp = true;
        store.awaitConsistent();

        assertThat(store.disks.copies).hasSize(4);
        assertThat(extents)
                .allMatch(before -> store.extent(before.id()).segments().equals(before.segments()));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldWaitForASlotInPlaceUnlessOnlyOneReplicaIsLeft(final int replicas) {
        store.server.require(store.server.configure(store.operator, ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 1));
        store.fill(30, ExtentKind.replicas(THICK, MIB, replicas));

        store.disks.of(1).files.clear();
        store.awaitConsistent();

        assertThat(store.disks.copies.stream()
                        .allMatch(copy -> copy.destination().id() == 1))
                .isEqualTo(replicas > 2);
    }

    @Test
    void shouldLeaveTheSegmentsOfARebootingNodeWhereTheyAre() {
        final List<Extent> extents = store.fill(20, REPLICAS);
        store.server.require(store.server.maintenance(store.operator, 1, true));
        store.runFor(1_000);

        store.disks.of(1).isUp = false;
        extents.forEach(extent -> store.write(extent.id()));
        store.runFor(2 * LOST_AFTER_MS);
        store.disks.of(1).isUp = true;
        store.runFor(10_000);
        assertThat(store.keeper.status().stale()).isPositive();
        store.server.require(store.server.maintenance(store.operator, 1, false));
        store.awaitConsistent();

        assertThat(extents)
                .allMatch(before -> store.extent(before.id()).segments().equals(before.segments()));
    }

    @ParameterizedTest
    @CsvSource({"3, 1, false", "3, 2, true", "2, 1, true", "2, 0, false"})
    void shouldReplaceAStaleSegmentAtOnceBelowTheMinimumRedundancy(
            final int replicas, final int minRedundancy, final boolean isReplaced) throws IOException {
        store.settings.minRedundancy = minRedundancy;
        final Extent extent = store.fill(1, ExtentKind.replicas(Store.THICK, Store.MIB, replicas))
                .getFirst();
        final int offline = extent.currentChunks().getFirst();
        store.disks.of(offline).isUp = false;
        store.runFor(20_000);

        store.keeper.markStale(extent.id(), offline, store.nowNs());
        store.runFor(20_000);

        assertThat(store.extent(extent.id()).indexOf(offline) < 0).isEqualTo(isReplaced);
    }

    @Test
    void shouldRepairAWipedDiskAndARolledBackDiskInPlace() {
        final List<Extent> extents = store.fill(30, REPLICAS);
        final Map<Name, Long> backup = Map.copyOf(store.disks.of(2).files);
        extents.forEach(extent -> store.write(extent.id()));

        store.disks.of(1).files.clear();
        store.disks.of(2).files.putAll(backup);
        store.awaitConsistent();

        assertThat(extents)
                .allMatch(before -> store.extent(before.id()).segments().equals(before.segments()));
    }

    @Test
    void shouldRebuildElsewhereIfALiveDiskRefusesWrites() {
        final Extent extent = store.fill(5, REPLICAS).getFirst();
        final Disk disk = store.disks.of(extent.currentChunks().getFirst());

        disk.refusesWrites = true;
        store.write(extent.id());
        store.awaitConsistent();

        assertThat(store.extent(extent.id()).indexOf(disk.chunk)).isNegative();
        assertThat(store.errors)
                .hasSizeBetween(1, 10)
                .allMatch(error -> error.startsWith("cannot copy a segment of extent 1 to chunk " + disk.chunk));
    }

    @Test
    void shouldUseOtherSourcesIfOneIsUnreadable() {
        store.fill(20, REPLICAS);
        store.fill(20, ExtentKind.erasureCode(THICK, MIB, 2, 2));
        store.disks.of(1).refusesReads = true;

        store.disks.of(2).isUp = false;
        store.awaitConsistent();
        store.server.require(store.server.removeChunk(store.operator, 1));

        store.await("it is empty", () -> store.table.extentsOn(1).isEmpty());
        store.awaitConsistent();
    }

    @Test
    void shouldReportFailingCopiesAndCountTheirSegmentsAsMissing() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        store.disks.all.values().forEach(disk -> disk.refusesReads = true);
        store.disks.of(extent.currentChunks().getFirst()).isUp = false;

        store.runFor(2 * LOST_AFTER_MS);

        for (int second = 0; second < 20; second++) {
            store.runFor(1_000);
            assertThat(new ManagerQueries(store.queries()).recovery().getFirst().missing())
                    .isEqualTo(1);
        }
        assertThat(new ClusterQueries(store.queries()).troubles())
                .extracting(TroubleRow::kind, TroubleRow::found)
                .containsExactly(tuple(TroubleKind.COPIES_FAILING, 1L));
        store.disks.all.values().forEach(disk -> disk.refusesReads = false);
        store.awaitConsistent();
        store.await(
                "nothing more is reported",
                () -> new ClusterQueries(store.queries()).troubles().isEmpty());
    }

    @Test
    void shouldCompareADiskWhoseDaemonRestartsWithinItsTimeout() {
        store.fill(20, REPLICAS);
        store.runFor(5_000);
        final Disk disk = store.disks.of(1);

        disk.files.clear();
        disk.incarnation++;
        store.runFor(70_000);

        assertThat(store.isFullyRedundant()).isTrue();
    }

    @Test
    void shouldRepeatACopyAfterAConcurrentWrite() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        final int draining = extent.currentChunks().getFirst();
        store.server.require(store.server.removeChunk(store.operator, draining));
        store.await(
                "the copy stands on its disk",
                () -> store.disks.all.values().stream()
                                .filter(disk -> !disk.files.isEmpty())
                                .count()
                        == 4);
        assertThat(store.keeper.isCopying(extent.id())).isTrue();

        store.write(extent.id());
        store.await("it has left", () -> store.table.extentsOn(draining).isEmpty());

        assertThat(store.goodSegments(store.extent(extent.id()))).isEqualTo(3);
        assertThat(store.disks.copies).hasSize(2);
        store.awaitConsistent();
    }

    @Test
    void shouldRebuildEachShardAtItsIndexFromEnoughOthers() {
        final Extent extent =
                store.fill(1, ExtentKind.erasureCode(THICK, MIB, 3, 2)).getFirst();
        final List<Integer> chunks = extent.currentChunks();

        store.disks.of(chunks.get(1)).isUp = false;
        store.awaitConsistent();
        store.server.require(store.server.removeChunk(store.operator, chunks.get(4)));
        store.await("it has left", () -> store.table.extentsOn(chunks.get(4)).isEmpty());
        store.awaitConsistent();

        assertThat(store.disks.copies)
                .extracting(Copy::index, copy -> copy.sources().size())
                .containsExactly(tuple(1, 3), tuple(4, 1));
        assertThat(store.disks.copies.getLast().sources().getFirst().id()).isEqualTo(chunks.get(4));
    }

    @Test
    void shouldNotOutdateTheOtherShardsByMovingOneWithAnUnfinishedWrite() {
        final Extent extent = store.fill(1, ExtentKind.erasureCode(Store.THICK, Store.MIB, 2, 1))
                .getFirst();
        final int torn = extent.currentChunks().getFirst();
        store.disks.of(torn).put(extent.id(), extent.generation() + 1);

        store.server.require(store.server.removeChunk(store.operator, torn));
        store.runFor(2 * Store.COMPARE_MS);

        assertThat(store.extent(extent.id()).generation()).isEqualTo(extent.generation());
        assertThat(store.extent(extent.id()).currentChunks()).hasSize(3).doesNotContain(torn);
        assertThat(store.keeper.status()).isEqualTo(KeeperStatus.SETTLED);
    }

    @Test
    void shouldChangeNothingThatTheTableCannotSave() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        final int draining = extent.currentChunks().getFirst();
        store.table.isFull = true;

        final CompletableFuture<Extent> another = store.allocate(REPLICAS);
        store.server.require(store.server.removeChunk(store.operator, draining));
        store.runFor(30_000);

        assertThat(another.exceptionNow()).hasMessage("no space left for the table");
        assertThat(store.disks.of(draining).files).hasSize(1);
        store.table.isFull = false;
        store.await("it has left", () -> store.table.extentsOn(draining).isEmpty());
        store.awaitConsistent();
    }

    @Test
    void shouldCancelACopyWhoseSlotsExpire() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        store.runFor(5_000);
        store.disks.maxDelayMs = 100_000_000;
        store.server.require(
                store.server.removeChunk(store.operator, extent.currentChunks().getFirst()));
        store.await("a copy runs", () -> !store.disks.copies.isEmpty());
        store.runFor(COMPARE_MS);
        assertThat(store.disks.copies.getFirst().isCancelled()).isFalse();

        store.disconnect();

        store.await("it receives the stop request", store.disks.copies.getFirst()::isCancelled);
    }

    // Deletion safety

    @Test
    void shouldDeleteADeletedExtentsSegmentsWhenTheirChunkReturns() throws IOException {
        final List<Extent> extents = store.fill(10, REPLICAS);
        store.disks.of(1).isUp = false;
        store.runFor(20_000);

        for (final Extent extent : extents) {
            store.delete(extent.id());
        }
        store.awaitConsistent();
        assertThat(store.disks.of(1).files).isNotEmpty();
        store.disks.of(1).isUp = true;
        store.runFor(10_000);

        assertThat(store.disks.all.values()).allMatch(disk -> disk.files.isEmpty());
    }

    @Test
    void shouldKeepUnknownSegmentsAfterTheTableIsLost() {
        store.fill(10, REPLICAS);

        store.restart(new MemoryTable().withoutIdentity());
        store.runFor(2 * COMPARE_MS);

        assertThat(store.disks.deletions).isZero();
        assertThat(store.keeper.status().unknown()).isEqualTo(30);
        assertThat(new ClusterQueries(store.queries()).troubles())
                .extracting(TroubleRow::kind, TroubleRow::found)
                .containsExactly(tuple(TroubleKind.SEGMENTS_UNKNOWN, 30L));
    }

    @Test
    void shouldKeepASegmentThatIsNewerThanARestoredTable() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        final MemoryTable backup = store.table.asOnDisk();
        final Disk offline = store.disks.of(extent.currentChunks().getFirst());
        offline.isUp = false;
        store.awaitConsistent();
        store.write(extent.id());
        offline.isUp = true;

        store.restart(backup.withoutIdentity());
        store.runFor(2 * COMPARE_MS);

        assertThat(store.disks.deletions).isZero();
        assertThat(store.keeper.status().unknown())
                .as("the rebuilt and the outdated replica")
                .isEqualTo(2);
    }

    @Test
    void shouldKeepSegmentsWrittenUnderAnotherChunkId() {
        store.fill(20, REPLICAS);
        final Disk old = store.disks.of(1);
        old.isUp = false;
        final Disk renamed = store.addDisk();
        renamed.files.putAll(old.files);

        store.await("all is rebuilt", store::isFullyRedundant);
        store.runFor(2 * COMPARE_MS);

        assertThat(renamed.files).containsAllEntriesOf(old.files);
        assertThat(store.keeper.status().unknown()).isEqualTo(old.files.size()).isPositive();
    }

    @Test
    void shouldDeleteNothingAfterTheServerHasLostItsStateAndMixedUpTheIds() {
        store.fill(20, REPLICAS);

        store.loseState();
        for (int port = 7; port > 0; port--) {
            store.register(port);
        }
        store.runFor(3 * COMPARE_MS);

        assertThat(store.disks.deletions).isZero();
        assertThat(store.keeper.status().unknown()).isGreaterThan(40);
    }

    @Test
    void shouldDeleteNothingUntilAServerThatLostItsStateKnowsAllChunksAgain() throws IOException {
        final Extent deleted = store.fill(20, REPLICAS).getFirst();
        store.loseState();
        for (int port = 1; port < 7; port++) {
            store.register(port);
        }
        // Prevent rebuilds, so that the chunk that the server does not know stays in the table.
        store.disks.all.values().forEach(disk -> disk.refusesWrites = true);
        store.runFor(5_000);

        store.delete(deleted.id());
        store.runFor(COMPARE_MS);
        assertThat(store.disks.deletions).isZero();

        store.register(7);
        store.awaitConsistent();
        assertThat(store.disks.deletions).isEqualTo(3);
    }

    @Test
    void shouldKeepAnOrphanWhileItsExtentIsDegraded() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        final Disk first = store.disks.of(extent.currentChunks().get(0));
        final Disk second = store.disks.of(extent.currentChunks().get(1));
        first.isUp = false;
        store.awaitConsistent();
        second.isUp = false;
        store.runFor(20_000);

        first.isUp = true;
        store.runFor(20_000);
        assertThat(first.files).hasSize(1);

        second.isUp = true;
        store.awaitConsistent();
        assertThat(first.files).isEmpty();
    }

    @Test
    void shouldReportAMissingLastSegmentAndRecoverWhenItsDiskIsMounted() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        final List<Disk> disks =
                extent.currentChunks().stream().map(store.disks::of).toList();

        disks.forEach(disk -> disk.files.clear());
        store.await(
                "health knows",
                () -> new ClusterQueries(store.queries())
                        .troubles().stream().anyMatch(fault -> fault.kind() == TroubleKind.SEGMENTS_GONE));
        assertThat(store.keeper.status().lost()).isEqualTo(1);

        disks.forEach(disk -> disk.put(extent.id(), extent.generation()));
        store.awaitConsistent();
    }

    @Test
    void shouldListEachHealthyDiskOncePerInterval() {
        store.fill(20, REPLICAS);
        store.runFor(10_000);
        final int before = store.disks.listings;

        store.runFor(4 * COMPARE_MS);

        assertThat(store.disks.listings - before).isBetween(7 * 4, 7 * 5);
        assertThat(store.errors).isEmpty();
    }

    // Allocation
    // ----------------------------------------------------------------------------------------------------

    @Test
    void shouldWaitForTheServerAndForUnresponsiveChunks() {
        store.server.require(store.server.configure(store.operator, ConfigKey.RECOVER_DELAY_MS, 10 * LOST_AFTER_MS));
        store.disconnect();
        store.disks.all.values().forEach(disk -> disk.isUp = false);
        final CompletableFuture<Extent> extent = store.allocate(REPLICAS);
        store.runFor(20_000);
        store.connect();
        store.runFor(5_000);
        assertThat(extent).isNotDone();

        store.disks.all.values().forEach(disk -> disk.isUp = true);
        store.runFor(5_000);

        assertThat(extent).isCompleted();
        assertThat(store.table.extents()).containsExactly(extent.join());
    }

    @Test
    void shouldFailAnAllocationIfRetryingCannotHelp() {
        final CompletableFuture<Extent> extent = store.allocate(ExtentKind.replicas(THICK, 500 * MIB, 3));

        store.runFor(1_000);

        assertThat(extent.exceptionNow())
                .isInstanceOfSatisfying(
                        StowageException.class,
                        failure -> assertThat(failure.result()).isEqualTo(ResultCode.NO_SPACE));
    }

    @Test
    void shouldGrantABurstOfThinExtentsThatIsLargerThanTheDisks() {
        final List<CompletableFuture<Extent>> burst = Stream.generate(
                        () -> store.allocate(ExtentKind.replicas(THIN, 10 * MIB, 3)))
                .limit(100)
                .toList();
        store.runFor(25_000);

        assertThat(burst).allSatisfy(extent -> assertThat(extent).isCompleted());
    }

    @Test
    void shouldFailOnceThinExtentsTurnOutToFillThePool() {
        final ExtentKind kind = ExtentKind.replicas(THIN, 60 * MIB, 3);
        store.fill(7, kind);
        final CompletableFuture<Extent> extent = store.allocate(kind);
        store.runFor(500);
        assertThat(extent).isNotDone();

        store.thinUsedBytes = 180 * MIB;
        store.runFor(5_000);

        assertThat(extent.exceptionNow())
                .isInstanceOfSatisfying(
                        StowageException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(Reason.CHUNKS_FULL));
    }

    @Test
    void shouldFailInAFullThinPoolEvenIfAChunkIsUnresponsive() {
        store.thinUsedBytes = 180 * MIB;
        store.runFor(2_000);
        store.disks.of(1).isUp = false;
        store.runFor(20_000);

        final CompletableFuture<Extent> extent = store.allocate(ExtentKind.replicas(THIN, MIB, 3));
        store.runFor(1_000);

        assertThat(extent).isCompletedExceptionally();
    }

    @Test
    void shouldNotMistakeALostGrantForAFullPool() {
        store.runFor(5_000);
        final CompletableFuture<Extent> extent = store.allocate(ExtentKind.replicas(THICK, 150 * MIB, 5));
        store.runFor(200);
        store.loseReplies();

        store.runFor(10_000);

        assertThat(extent).isCompleted();
    }

    @Test
    void shouldReleaseTheSpaceOfACancelledAllocation() {
        final CompletableFuture<Extent> extent = store.allocate(REPLICAS);
        store.runFor(100);

        extent.cancel(false);
        store.runFor(1_000);

        assertThat(store.table.extents()).isEmpty();
        store.awaitConsistent();
    }
}
