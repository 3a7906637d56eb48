package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.codecs.CompleteRemovalEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopMode;
import io.stowage.codecs.TroubleKind;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.MemoryDisks.Name;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each rule of the guard. Wrong tables have no identity here, so that the server accepts them. */
class SegmentGuardTest extends StoreFixture {
    private long frozenNs;

    private MemoryTable backup() {
        return store.table.asOnDisk().withoutIdentity();
    }

    @Test
    void shouldKeepAndReportReplicasThatAnOldTableHasElsewhere() {
        writeOne(THREE);
        final MemoryTable backup = backup();
        addDisks(3);
        drain(1, 2, 3);
        final Map<Name, Long> before = files();

        start(backup);
        store.runFor(Store.COMPARE_MS);

        assertThat(files()).isEqualTo(before);
        assertThat(List.of(store.keeper.lostExtents(), store.keeper.staleExtents(), store.keeper.unknownExtents()))
                .containsOnly(List.of(1L));
        assertThat(findings()).contains(TroubleKind.TABLE_SUSPECT, TroubleKind.SEGMENTS_UNKNOWN);
    }

    @Test
    void shouldKeepEverySegmentOnceOneExtentContradictsTheTable() {
        store.fill(20, TWO);
        final MemoryTable backup = backup();
        addDisks(3);
        drain(1);
        final Map<Name, Long> before = files();

        start(backup);
        disks.copies.clear();
        beginDrain(2);
        beginDrain(3);
        store.runFor(Store.COMPARE_MS);

        assertThat(files()).containsAllEntriesOf(before);
        assertThat(disks.copies)
                .isNotEmpty()
                .noneMatch(copy -> before.containsKey(
                        new Name(copy.extent().id(), copy.destination().id())));
    }

    @Test
    void shouldListTheSourcesAgainBeforeOverwriting() throws IOException {
        final List<Disk> replicas = writeOne(THREE);
        replicas.get(1).files.clear();
        replicas.get(2).files.clear();

        markStale(replicas.getFirst());
        store.runFor(Store.COMPARE_MS);

        assertThat(generation(replicas.getFirst())).isOne();
    }

    @Test
    void shouldNeitherOverwriteNorDeleteANewerReplica() throws IOException {
        final Disk newer = writeOne(THREE).getFirst();
        newer.put(1, 5);
        markStale(newer);
        store.runFor(Store.COMPARE_MS);
        assertThat(store.keeper.unknownExtents()).containsExactly(1L);
        addDisks(1);
        store.runFor(Store.COMPARE_MS);

        assertThat(generation(newer)).isEqualTo(5);
        assertThat(store.isFullyRedundant()).isTrue();
        assertThat(store.keeper.unknownExtents()).containsExactly(1L);
    }

    @Test
    void shouldJudgeACopyAgainBeforeItEmptiesItsDestination() throws IOException {
        final List<Disk> replicas = writeOne(THREE);
        final Disk stale = replicas.getFirst();
        addDisks(2);
        markStale(stale);
        store.await("a copy begins", () -> store.keeper.isCopying(1));

        // The extent loses its redundancy between the call and its first step.
        final Disk source = disks.of(disks.copies.getLast().sources().getFirst().id());
        source.refusesReads = true;
        markStale(replicas.get(replicas.indexOf(source) == 1 ? 2 : 1));
        store.runFor(10_000);

        assertThat(generation(stale)).isOne();
        source.refusesReads = false;
        store.awaitConsistent();
    }

    @Test
    void shouldNotCopyToADiskThatWasNeverListed() {
        final List<Disk> replicas = writeOne(THREE);
        disks.unlisted.add(4);
        addDisks(1);
        lose(replicas.getFirst());
        store.runFor(Store.COMPARE_MS);
        assertThat(disks.copies).isEmpty();

        disks.unlisted.clear();
        store.awaitConsistent();
    }

    @Test
    void shouldKeepAStaleReplicaUntilACopyElsewhereIsComplete() throws IOException {
        final List<Disk> replicas = writeOne(TWO);
        replicas.getLast().refusesReads = true;

        markStale(replicas.getFirst());
        store.runFor(2 * Store.COMPARE_MS);
        assertThat(generation(replicas.getFirst())).isOne();

        replicas.getLast().refusesReads = false;
        store.awaitConsistent();
        assertThat(replicas.getFirst().files).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefreshInPlaceWithoutRedundancyIfAtomicOrUnavoidable(final boolean isAtomic) throws IOException {
        final Disk stale = writeOne(CODED).getFirst();
        disks.isAtomic = isAtomic;
        addDisks(isAtomic ? 1 : 0);

        markStale(stale);
        store.await("it is refreshed", store::isFullyRedundant);

        assertThat(store.extent(1).currentChunks()).contains(stale.chunk);
        assertThat(findings()).isEqualTo(isAtomic ? List.of() : List.of(TroubleKind.REFRESH_UNPROTECTED));
        store.runFor(60_000);
        assertThat(findings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotAllocateAnIdThatIsOnADisk(final boolean prefetches) {
        writeOne(THREE);
        store.restart(new MemoryTable().withoutIdentity());
        if (prefetches) {
            store.enablePrefetching();
            store.keeper.prefetch(ExtentPolicy.of(THREE), store.nowNs());
        }
        disks.maxDelayMs = 4_000;

        for (int attempt = 0; attempt < 2; attempt++) {
            final CompletableFuture<Extent> reused = store.keeper.allocate(1, ExtentPolicy.of(THREE), store.nowNs());
            store.await("it is decided", reused::isDone);
            assertThatThrownBy(reused::join).hasMessageContaining("a disk has a segment with that id");
            store.runFor(5_000);
        }
        assertThat(store.fill(1, THREE)).hasSize(1);
    }

    @Test
    void shouldKeepTheSegmentsOfAnIdThatWasReusedWhileTheirDisksWereDown() {
        final List<Disk> replicas = writeOne(THREE);
        replicas.forEach(disk -> disk.isUp = false);
        addDisks(3);
        store.runFor(20_000);
        start(new MemoryTable().withoutIdentity());
        store.await("it is allocated", store.keeper.allocate(1, ExtentPolicy.of(THREE), store.nowNs())::isDone);
        assertThat(store.write(1)).isTrue();

        replicas.forEach(disk -> disk.isUp = true);
        store.runFor(Store.COMPARE_MS);

        assertThat(replicas).allMatch(disk -> generation(disk) == 1);
    }

    @Test
    void shouldHoldRemovalsAndStopChecksForUnexplainedSegments() {
        writeOne(THREE);
        start(new MemoryTable().withoutIdentity());
        beginDrain(1);
        store.runFor(10_000);
        final Supplier<ResultCode> removal = () -> store.server.submit(store.server
                .begin(new CompleteRemovalEncoder(), store.operator)
                .chunk(1)
                .encodedLength());
        final Supplier<StopAnswer> stop =
                () -> store.checkStop(1, StopMode.CHECK, List.of(2)).answer();

        store.await("it is answered", () -> stop.get() != StopAnswer.PENDING);
        assertThat(stop.get()).isNotEqualTo(StopAnswer.YES);
        assertThat(removal.get()).isNotEqualTo(ResultCode.OK);

        disks.all.values().forEach(disk -> disk.files.clear());
        store.await("the node may stop", () -> stop.get() == StopAnswer.YES);
        store.await("the chunk may go", () -> removal.get() == ResultCode.OK);
    }

    @Test
    void shouldMoveTheReplicaThatItReplaces() {
        store.fill(40, THREE);
        addDisks(2);
        drain(1);
        assertThat(disks.copies)
                .hasSize(40)
                .allMatch(copy -> copy.sources().getFirst().id() == 1);

        disks.of(2).refusesReads = true;
        drain(2);
        store.awaitConsistent();
    }

    @ParameterizedTest
    @ValueSource(longs = {20_000, 2 * Store.LOST_AFTER_MS})
    void shouldNotMarkTheLastReadableReplicaStale(final long downMs) throws IOException {
        final List<Disk> replicas = writeOne(TWO);
        replicas.getFirst().refusesReads = true;
        replicas.getLast().isUp = false;
        store.runFor(downMs);

        assertThat(markStale(replicas.getFirst())).isFalse();
        assertThat(markStale(replicas.getLast())).isTrue();
    }

    @Test
    void shouldNotCountALostReplicaAsTheSpareOfAMissingOne() {
        final List<Disk> replicas = writeOne(TWO);
        replicas.getFirst().refusesReads = true;
        lose(replicas.getLast());
        replicas.getFirst().files.clear();
        store.runFor(Store.COMPARE_MS);
        assertThat(store.keeper.lostExtents()).containsExactly(1L);

        replicas.getFirst().put(1, 1);
        replicas.getFirst().refusesReads = false;
        store.awaitConsistent();
    }

    @Test
    void shouldStartNoStepOrDeletionIfTheLeaseExpiresWithinAPoll() throws IOException {
        store.configure(ConfigKey.EM_SESSION_TIMEOUT_MS, 1_500);
        final Disk stale = writeOne(THREE).getFirst();
        writeOne(THREE);
        store.settings.clock = () -> store.nowNs() + frozenNs;
        markStale(stale);
        store.await("a copy begins", () -> store.keeper.isCopying(1));
        store.delete(2);

        // Too short to count as a gap between polls.
        frozenNs = TimeUnit.MILLISECONDS.toNanos(1_800);
        store.runFor(20_000);

        assertThat(disks.steps + disks.deletions).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWaitForTheServerAfterAPauseButHoldWritesOnlyForFiveSeconds(final boolean isServerUp) throws IOException {
        final Disk stale = writeOne(THREE).getFirst();
        store.settings.clock = store::nowNs;
        markStale(stale);
        store.await("a copy begins", () -> store.keeper.isCopying(1));
        store.isFrozen = true;
        store.runFor(10_000);
        store.isFrozen = false;
        store.delayedUntilNs = isServerUp ? store.nowNs() + TimeUnit.SECONDS.toNanos(1) : Long.MAX_VALUE;

        assertThat(store.keeper.tryWrite(2, 0, 1)).isNull();
        store.runFor(isServerUp ? 900 : 4_900);
        assertThat(store.keeper.tryWrite(2, 0, 1)).isNull();
        assertThat(disks.steps).isZero();

        store.runFor(500);
        assertThat(store.keeper.tryWrite(2, 0, 1)).isNotNull();
        store.runFor(Store.COMPARE_MS);
        assertThat(store.keeper.tryWrite(1, 0, 1)).isNotNull();
        assertThat(disks.steps > 0).isEqualTo(isServerUp);
    }

    @Test
    void shouldAdmitWritesDuringAnOutageDespiteRepeatedPauses() {
        store.settings.clock = store::nowNs;
        store.disconnect();
        for (int pause = 0; pause < 2; pause++) {
            store.isFrozen = true;
            store.runFor(2_000);
            store.isFrozen = false;
            store.runFor(4_000);
        }
        assertThat(store.keeper.tryWrite(1, 0, 1)).isNotNull();
    }

    @Test
    void shouldListTheCurrentReplicasAgainBeforeDeletingOneThatReturns() {
        final Disk returning = writeOne(TWO).getFirst();
        lose(returning);
        store.await("it is rebuilt", store::isFullyRedundant);
        store.extent(1).currentChunks().forEach(chunk -> disks.of(chunk).files.clear());

        returning.isUp = true;
        store.runFor(2 * Store.COMPARE_MS);

        assertThat(generation(returning)).isOne();
        assertThat(store.keeper.unknownExtents()).containsExactly(1L);
    }

    @Test
    void shouldNotEmptyAReplicaThatReappearsBetweenAttempts() {
        final List<Disk> replicas = writeOne(TWO);
        final Disk unmounted = replicas.getFirst();
        unmounted.files.clear();
        unmounted.refusesWrites = true;
        replicas.getLast().refusesReads = true;
        store.await("it is stale", () -> !store.keeper.staleExtents().isEmpty());
        store.runFor(10_000);

        unmounted.put(1, 1);
        unmounted.refusesWrites = false;
        store.runFor(2 * Store.COMPARE_MS);

        assertThat(generation(unmounted)).isOne();
    }

    @Test
    void shouldLookForAnotherDestinationAgainAfterALastResortFails() throws IOException {
        final List<Disk> replicas = writeOne(TWO);
        disks.all.values().forEach(disk -> disk.isUp = replicas.contains(disk));
        store.runFor(20_000);
        replicas.getFirst().refusesWrites = true;
        replicas.getLast().refusesReads = true;
        markStale(replicas.getFirst());
        store.runFor(10_000);

        disks.all.values().forEach(disk -> disk.isUp = true);
        store.runFor(30_000);
        replicas.getFirst().refusesWrites = false;
        store.runFor(2 * Store.COMPARE_MS);

        assertThat(generation(replicas.getFirst())).isOne();
    }

    @Test
    void shouldNotDeleteWhatMayBeASuccessorsCopyUntilTheServerAnswers() throws IOException {
        writeOne(THREE);
        addDisks(1);
        store.fill(1, ExtentKind.replicas(Store.THICK, Store.MIB, 4));
        store.delayedUntilNs = store.nowNs() + TimeUnit.SECONDS.toNanos(25);
        disks.of(4).put(1, 1);
        // This has the disk listed.
        store.keeper.markStale(2, 4, store.nowNs());

        store.runFor(20_000);
        assertThat(store.keeper.status().leftovers()).isOne();
        assertThat(disks.deletions).isZero();
        store.awaitConsistent();
    }

    @Test
    void shouldHoldRemovalsUntilTheRightTableHasReplacedTheTotals() throws IOException {
        writeOne(THREE);
        final MemoryTable right = backup();
        // The server refuses a report that names an unknown chunk.
        right.save(new Extent(2, TWO, 0, List.of(new Segment(98, false), new Segment(99, false))));
        start(new MemoryTable().withoutIdentity());
        store.runFor(10_000);

        start(right);

        assertThat(findings()).contains(TroubleKind.REPORT_REFUSED);
        assertThat(new FleetQueries(store.queries()).unexplained()).containsOnlyKeys(1, 2, 3);
    }

    @Test
    void shouldListDisksThatComeUpLateBeforeTheFirstAllocation() {
        writeOne(THREE);
        store.loseState();
        start(new MemoryTable().withoutIdentity());
        final CompletableFuture<Extent> reused = store.keeper.allocate(1, ExtentPolicy.of(THREE), store.nowNs());

        disks.maxDelayMs = 8_000;
        disks.all.keySet().forEach(store::register);
        store.await("it is decided", reused::isDone);

        assertThatThrownBy(reused::join).hasMessageContaining("a disk has a segment with that id");
    }
}
