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
import io.stowage.client.blocking.TroubleRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.MemoryDisks.Name;
import io.stowage.sim.store.MemoryTable;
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
    void shouldRebuildWhatALostChunkHadAndCleanItWhenItIsBack() {
        store.fill(40, REPLICAS);
        final Disk disk = store.disks.of(1);
        final int had = disk.files.size();

        disk.isUp = false;
        store.pass(LOST_AFTER_MS - 5_000);
        assertThat(store.disks.copies).as("it may come back").isEmpty();
        store.awaitOrder();
        assertThat(store.disks.copies).hasSize(had).isNotEmpty();

        disk.isUp = true;
        store.pass(15_000);
        assertThat(disk.files).isEmpty();
        store.awaitOrder();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void shouldRunNoMoreCopiesThanItsBoundAndHoldNoOtherSlots(final int bound) {
        store.protocol.repositions().maxRunning(bound);
        final List<Extent> extents = store.fill(40, REPLICAS);
        final IntSummaryStatistics copying = new IntSummaryStatistics();
        store.disks.of(2).refusesReads = true;

        store.disks.of(1).isUp = false;
        store.await("all is rebuilt", () -> {
            copying.accept((int) extents.stream()
                    .filter(extent -> store.keeper.isCopying(extent.id()))
                    .count());
            assertThat(store.queries().recovery()).allMatch(row -> row.repositions() <= bound);
            return store.table.extentsOn(1).isEmpty();
        });

        assertThat(copying.getMax()).isEqualTo(bound);
    }

    @Test
    void shouldKnowAtItsStartWhichChunksAreLostOrLeave() {
        store.fill(20, REPLICAS);
        store.disconnect();
        store.disks.of(1).isUp = false;
        store.server.require(store.server.removeChunk(store.operator, 2));
        store.pass(2 * LOST_AFTER_MS);

        store.restart(store.table.asOnDisk());
        store.pass(2_000);

        assertThat(store.heard)
                .extracting(Chunk::id, Chunk::health, Chunk::adminState)
                .contains(tuple(1, Health.LOST, AdminState.IN_USE), tuple(2, Health.HEALTHY, AdminState.REMOVING))
                .hasSize(7);
        store.awaitOrder();
        assertThat(store.table.extentsOn(1)).isEmpty();
        assertThat(store.disks.of(2).files).isEmpty();
        assertThat(store.server.completeRemoval(store.operator, 2, true)).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRenewAStaleReplicaInItsPlace() {
        final Extent extent = store.fill(10, REPLICAS).getFirst();
        final Disk disk = store.disks.of(extent.currentChunks().getFirst());

        disk.isUp = false;
        store.write(extent.id());
        store.pass(40_000);
        assertThat(store.queries().troubles())
                .extracting(TroubleRow::kind, TroubleRow::subject, TroubleRow::found, TroubleRow::expected)
                .containsExactly(tuple(TroubleKind.SEGMENTS_STALE, Store.EM, 1L, (long) disk.chunk));
        disk.isUp = true;
        store.awaitOrder();

        assertThat(store.extent(extent.id()).segments()).isEqualTo(extent.segments());
        store.await("nothing is told any more", () -> store.queries().troubles().isEmpty());
    }

    @Test
    void shouldRenewInPlaceWhereTheDisksAreFourFifthsFullAndSlotsAreScarce() {
        store.server.require(store.server.configure(store.operator, ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 1));
        final List<Extent> extents = store.fill(93, ExtentKind.replicas(THICK, 4 * MIB, 3));
        final Disk disk = store.disks.of(1);

        disk.isUp = false;
        store.table.extentsOn(1).stream().limit(4).toList().forEach(extent -> store.write(extent.id()));
        disk.isUp = true;
        store.awaitOrder();

        assertThat(store.disks.copies).hasSize(4);
        assertThat(extents).allMatch(was -> store.extent(was.id()).segments().equals(was.segments()));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldWaitForASlotInPlaceUnlessTheLastSegmentIsAtStake(final int replicas) {
        store.server.require(store.server.configure(store.operator, ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 1));
        store.fill(30, ExtentKind.replicas(THICK, MIB, replicas));

        store.disks.of(1).files.clear();
        store.awaitOrder();

        assertThat(store.disks.copies.stream()
                        .allMatch(copy -> copy.destination().id() == 1))
                .isEqualTo(replicas > 2);
    }

    @Test
    void shouldLeaveTheSegmentsOfARebootingNodeWhereTheyAre() {
        final List<Extent> extents = store.fill(20, REPLICAS);
        store.server.require(store.server.maintenance(store.operator, 1, true));
        store.pass(1_000);

        store.disks.of(1).isUp = false;
        extents.forEach(extent -> store.write(extent.id()));
        store.pass(2 * LOST_AFTER_MS);
        store.disks.of(1).isUp = true;
        store.pass(10_000);
        assertThat(store.keeper.status().stale()).isPositive();
        store.server.require(store.server.maintenance(store.operator, 1, false));
        store.awaitOrder();

        assertThat(extents).allMatch(was -> store.extent(was.id()).segments().equals(was.segments()));
    }

    @ParameterizedTest
    @CsvSource({"3, 1, false", "3, 2, true", "2, 1, true", "2, 0, false"})
    void shouldReplaceAStaleSegmentAtOnceBelowTheMinimumRedundancy(
            final int replicas, final int minRedundancy, final boolean isReplaced) throws IOException {
        store.settings.minRedundancy = minRedundancy;
        final Extent extent = store.fill(1, ExtentKind.replicas(Store.THICK, Store.MIB, replicas))
                .getFirst();
        final int away = extent.currentChunks().getFirst();
        store.disks.of(away).isUp = false;
        store.pass(20_000);

        store.keeper.markStale(extent.id(), away, store.nowNs());
        store.pass(20_000);

        assertThat(store.extent(extent.id()).indexOf(away) < 0).isEqualTo(isReplaced);
    }

    @Test
    void shouldFillAnEmptiedDiskAgainAndRenewOneThatWasSetBack() {
        final List<Extent> extents = store.fill(30, REPLICAS);
        final Map<Name, Long> backup = Map.copyOf(store.disks.of(2).files);
        extents.forEach(extent -> store.write(extent.id()));

        store.disks.of(1).files.clear();
        store.disks.of(2).files.putAll(backup);
        store.awaitOrder();

        assertThat(extents).allMatch(was -> store.extent(was.id()).segments().equals(was.segments()));
    }

    @Test
    void shouldGoElsewhereWhereADiskKeepsAliveAndTakesNothing() {
        final Extent extent = store.fill(5, REPLICAS).getFirst();
        final Disk disk = store.disks.of(extent.currentChunks().getFirst());

        disk.refusesWrites = true;
        store.write(extent.id());
        store.awaitOrder();

        assertThat(store.extent(extent.id()).indexOf(disk.chunk)).isNegative();
        assertThat(store.errors)
                .hasSizeBetween(1, 10)
                .allMatch(error -> error.startsWith("cannot copy a segment of extent 1 to chunk " + disk.chunk));
    }

    @Test
    void shouldReadOtherSourcesWhereOneCannotBeRead() {
        store.fill(20, REPLICAS);
        store.fill(20, ExtentKind.erasureCode(THICK, MIB, 2, 2));
        store.disks.of(1).refusesReads = true;

        store.disks.of(2).isUp = false;
        store.awaitOrder();
        store.server.require(store.server.removeChunk(store.operator, 1));

        store.await("it is empty", () -> store.table.extentsOn(1).isEmpty());
        store.awaitOrder();
    }

    @Test
    void shouldTellOfCopiesThatKeepFailingAndCountTheirSegmentsAsMissing() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        store.disks.all.values().forEach(disk -> disk.refusesReads = true);
        store.disks.of(extent.currentChunks().getFirst()).isUp = false;

        store.pass(2 * LOST_AFTER_MS);

        for (int second = 0; second < 20; second++) {
            store.pass(1_000);
            assertThat(store.queries().recovery().getFirst().missing()).isEqualTo(1);
        }
        assertThat(store.queries().troubles())
                .extracting(TroubleRow::kind, TroubleRow::found)
                .containsExactly(tuple(TroubleKind.COPIES_FAILING, 1L));
        store.disks.all.values().forEach(disk -> disk.refusesReads = false);
        store.awaitOrder();
        store.await("nothing is told any more", () -> store.queries().troubles().isEmpty());
    }

    @Test
    void shouldCompareADiskWhoseDaemonRestartsBeforeItIsMissed() {
        store.fill(20, REPLICAS);
        store.pass(5_000);
        final Disk disk = store.disks.of(1);

        disk.files.clear();
        disk.incarnation++;
        store.pass(70_000);

        assertThat(store.isWhole()).isTrue();
    }

    @Test
    void shouldCopyAgainWhatWasWrittenMeanwhile() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        final int leaving = extent.currentChunks().getFirst();
        store.server.require(store.server.removeChunk(store.operator, leaving));
        store.await(
                "the copy stands on its disk",
                () -> store.disks.all.values().stream()
                                .filter(disk -> !disk.files.isEmpty())
                                .count()
                        == 4);
        assertThat(store.keeper.isCopying(extent.id())).isTrue();

        store.write(extent.id());
        store.await("it has left", () -> store.table.extentsOn(leaving).isEmpty());

        assertThat(store.goodSegments(store.extent(extent.id()))).isEqualTo(3);
        assertThat(store.disks.copies).hasSize(2);
        store.awaitOrder();
    }

    @Test
    void shouldRebuildEachShardAtItsIndexFromEnoughOthers() {
        final Extent extent =
                store.fill(1, ExtentKind.erasureCode(THICK, MIB, 3, 2)).getFirst();
        final List<Integer> chunks = extent.currentChunks();

        store.disks.of(chunks.get(1)).isUp = false;
        store.awaitOrder();
        store.server.require(store.server.removeChunk(store.operator, chunks.get(4)));
        store.await("it has left", () -> store.table.extentsOn(chunks.get(4)).isEmpty());
        store.awaitOrder();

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
        store.pass(2 * Store.COMPARE_MS);

        assertThat(store.extent(extent.id()).generation()).isEqualTo(extent.generation());
        assertThat(store.extent(extent.id()).currentChunks()).hasSize(3).doesNotContain(torn);
        assertThat(store.keeper.status()).isEqualTo(KeeperStatus.SETTLED);
    }

    @Test
    void shouldChangeNothingThatTheTableCannotSave() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        final int leaving = extent.currentChunks().getFirst();
        store.table.isFull = true;

        final CompletableFuture<Extent> another = store.allocate(REPLICAS);
        store.server.require(store.server.removeChunk(store.operator, leaving));
        store.pass(30_000);

        assertThat(another.exceptionNow()).hasMessage("no space left for the table");
        assertThat(store.disks.of(leaving).files).hasSize(1);
        store.table.isFull = false;
        store.await("it has left", () -> store.table.extentsOn(leaving).isEmpty());
        store.awaitOrder();
    }

    @Test
    void shouldCancelACopyWhoseSlotsGoToOthers() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        store.pass(5_000);
        store.disks.longestMs = 100_000_000;
        store.server.require(
                store.server.removeChunk(store.operator, extent.currentChunks().getFirst()));
        store.await("a copy runs", () -> !store.disks.copies.isEmpty());
        store.pass(COMPARE_MS);
        assertThat(store.disks.copies.getFirst().isCancelled()).isFalse();

        store.disconnect();

        store.await("it is told to stop", store.disks.copies.getFirst()::isCancelled);
    }

    // Deletion safety

    @Test
    void shouldDeleteTheSegmentsOfADeletedExtentAlsoOnAChunkThatWasAway() throws IOException {
        final List<Extent> extents = store.fill(10, REPLICAS);
        store.disks.of(1).isUp = false;
        store.pass(20_000);

        for (final Extent extent : extents) {
            store.delete(extent.id());
        }
        store.awaitOrder();
        assertThat(store.disks.of(1).files).isNotEmpty();
        store.disks.of(1).isUp = true;
        store.pass(10_000);

        assertThat(store.disks.all.values()).allMatch(disk -> disk.files.isEmpty());
    }

    @Test
    void shouldKeepWhatATableThatWasLostDoesNotKnow() {
        store.fill(10, REPLICAS);

        store.restart(new MemoryTable());
        store.pass(2 * COMPARE_MS);

        assertThat(store.disks.deletions).isZero();
        assertThat(store.keeper.status().unknown()).isEqualTo(30);
        assertThat(store.queries().troubles())
                .extracting(TroubleRow::kind, TroubleRow::found)
                .containsExactly(tuple(TroubleKind.SEGMENTS_UNKNOWN, 30L));
    }

    @Test
    void shouldKeepASegmentThatIsNewerThanARestoredTable() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        final MemoryTable backup = store.table.asOnDisk();
        final Disk away = store.disks.of(extent.currentChunks().getFirst());
        away.isUp = false;
        store.awaitOrder();
        store.write(extent.id());
        away.isUp = true;

        store.restart(backup);
        store.pass(2 * COMPARE_MS);

        assertThat(store.disks.deletions).isZero();
        assertThat(store.keeper.status().unknown()).isEqualTo(1);
    }

    @Test
    void shouldKeepAllThatAChunkHadUnderAnotherId() {
        store.fill(20, REPLICAS);
        final Disk old = store.disks.of(1);
        old.isUp = false;
        final Disk renamed = store.addDisk();
        renamed.files.putAll(old.files);

        store.await("all is rebuilt", store::isWhole);
        store.pass(2 * COMPARE_MS);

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
        store.pass(3 * COMPARE_MS);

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
        store.pass(5_000);

        store.delete(deleted.id());
        store.pass(COMPARE_MS);
        assertThat(store.disks.deletions).isZero();

        store.register(7);
        store.awaitOrder();
        assertThat(store.disks.deletions).isEqualTo(3);
    }

    @Test
    void shouldKeepALeftoverWhileItsExtentIsNotWhole() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        final Disk first = store.disks.of(extent.currentChunks().get(0));
        final Disk second = store.disks.of(extent.currentChunks().get(1));
        first.isUp = false;
        store.awaitOrder();
        second.isUp = false;
        store.pass(20_000);

        first.isUp = true;
        store.pass(20_000);
        assertThat(first.files).hasSize(1);

        second.isUp = true;
        store.awaitOrder();
        assertThat(first.files).isEmpty();
    }

    @Test
    void shouldTellOfTheLastSegmentThatIsGoneAndGoOnWhenItsDiskIsMounted() {
        final Extent extent = store.fill(1, REPLICAS).getFirst();
        final List<Disk> disks =
                extent.currentChunks().stream().map(store.disks::of).toList();

        disks.forEach(disk -> disk.files.clear());
        store.await(
                "health knows",
                () -> store.queries().troubles().stream()
                        .anyMatch(trouble -> trouble.kind() == TroubleKind.SEGMENTS_GONE));
        assertThat(store.keeper.status().lost()).isEqualTo(1);

        disks.forEach(disk -> disk.put(extent.id(), extent.generation()));
        store.awaitOrder();
    }

    @Test
    void shouldListEachDiskOnceAnIntervalWhileAllIsWell() {
        store.fill(20, REPLICAS);
        store.pass(10_000);
        final int before = store.disks.listings;

        store.pass(4 * COMPARE_MS);

        assertThat(store.disks.listings - before).isBetween(7 * 4, 7 * 5);
        assertThat(store.errors).isEmpty();
    }

    // Allocation
    // ----------------------------------------------------------------------------------------------------

    @Test
    void shouldWaitForTheServerAndForSilentChunks() {
        store.server.require(store.server.configure(store.operator, ConfigKey.RECOVER_DELAY_MS, 10 * LOST_AFTER_MS));
        store.disconnect();
        store.disks.all.values().forEach(disk -> disk.isUp = false);
        final CompletableFuture<Extent> extent = store.allocate(REPLICAS);
        store.pass(20_000);
        store.connect();
        store.pass(5_000);
        assertThat(extent).isNotDone();

        store.disks.all.values().forEach(disk -> disk.isUp = true);
        store.pass(5_000);

        assertThat(extent).isCompleted();
        assertThat(store.table.extents()).containsExactly(extent.join());
    }

    @Test
    void shouldFailWhereWaitingDoesNotHelp() {
        final CompletableFuture<Extent> extent = store.allocate(ExtentKind.replicas(THICK, 500 * MIB, 3));

        store.pass(1_000);

        assertThat(extent.exceptionNow())
                .isInstanceOfSatisfying(
                        StowageException.class, why -> assertThat(why.result()).isEqualTo(ResultCode.NO_SPACE));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGrantABurstOfThinExtentsThatIsLargerThanTheDisks(final boolean isServerOld) {
        store.tellsNoReason = isServerOld;

        final List<CompletableFuture<Extent>> burst = Stream.generate(
                        () -> store.allocate(ExtentKind.replicas(THIN, 10 * MIB, 3)))
                .limit(100)
                .toList();
        store.pass(25_000);

        assertThat(burst).allSatisfy(extent -> assertThat(extent).isCompleted());
    }

    @Test
    void shouldFailOnceThinExtentsTurnOutToFillThePool() {
        final ExtentKind kind = ExtentKind.replicas(THIN, 60 * MIB, 3);
        store.fill(7, kind);
        final CompletableFuture<Extent> extent = store.allocate(kind);
        store.pass(500);
        assertThat(extent).isNotDone();

        store.thinUsedBytes = 180 * MIB;
        store.pass(5_000);

        assertThat(extent.exceptionNow())
                .isInstanceOfSatisfying(
                        StowageException.class, why -> assertThat(why.reason()).isEqualTo(Reason.CHUNKS_FULL));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFailInAFullThinPoolThoughAChunkIsSilent(final boolean isServerOld) {
        store.tellsNoReason = isServerOld;
        store.thinUsedBytes = 180 * MIB;
        store.pass(2_000);
        store.disks.of(1).isUp = false;
        store.pass(20_000);

        final CompletableFuture<Extent> extent = store.allocate(ExtentKind.replicas(THIN, MIB, 3));
        store.pass(isServerOld ? 32_000 : 1_000);

        assertThat(extent).isCompletedExceptionally();
    }

    @Test
    void shouldNotTakeALostGrantForAFullPool() {
        store.pass(5_000);
        final CompletableFuture<Extent> extent = store.allocate(ExtentKind.replicas(THICK, 150 * MIB, 5));
        store.pass(200);
        store.loseReplies();

        store.pass(10_000);

        assertThat(extent).isCompleted();
    }

    @Test
    void shouldKeepNothingForWhoGaveUp() {
        final CompletableFuture<Extent> extent = store.allocate(REPLICAS);
        store.pass(100);

        extent.cancel(false);
        store.pass(1_000);

        assertThat(store.table.extents()).isEmpty();
        store.awaitOrder();
    }
}
