package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.codecs.TroubleKind;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.MemoryDisks.Name;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the comparison of an extent's segments with each other. */
class SiblingCheckTest extends StoreFixture {
    private List<Disk> diverge(final ExtentKind kind, final long... generations) {
        final List<Disk> segments = writeOne(kind);
        for (int i = 0; i < generations.length; i++) {
            segments.get(i).put(1, generations[i]);
        }
        return segments;
    }

    @ParameterizedTest
    @CsvSource({
        "false, 2, 1, 1, 2",
        "false, 9, 5, 9, 9",
        "false, 9, 9, 9, 9",
        "true, 2, 1, 1, 1",
        "true, 9, 5, 9, 9",
        "true, 9, 5, 5, 5"
    })
    void shouldAgreeOnAGenerationBeforeTheKeeperIsReady(
            final boolean isCoded, final long first, final long second, final long third, final long agreed) {
        final List<Disk> segments = diverge(isCoded ? CODED : THREE, first, second, third);

        store.restart(store.table.asOnDisk());
        store.await("writes are admitted", () -> {
            try (ExtentWrite write = store.keeper.tryWrite(1, 0, 1)) {
                return write != null;
            }
        });

        assertThat(store.extent(1).generation()).isEqualTo(agreed);
        assertThat(segments)
                .allMatch(disk -> Extents.isCurrentOn(store.extent(1), disk.chunk) == (generation(disk) == agreed));
        store.runFor(30_000);
        assertThat(files().values()).containsExactly(agreed, agreed, agreed);
        assertThat(store.keeper.status()).isEqualTo(KeeperStatus.SETTLED);
    }

    @Test
    void shouldKeepAndReportShardsWithoutACommonGeneration() {
        diverge(CODED, 3, 2, 1);
        final Map<Name, Long> before = files();
        addDisks(1);
        start(store.table.asOnDisk());
        beginDrain(1);
        store.runFor(Store.COMPARE_MS);

        assertThat(files()).isEqualTo(before);
        assertThat(store.keeper.staleExtents()).isEmpty();
        assertThat(store.keeper.lostExtents()).containsExactly(1L);
        assertThat(findings()).contains(TroubleKind.SHARDS_DIFFER);
    }

    @ParameterizedTest
    @ValueSource(longs = {20_000, 2 * Store.LOST_AFTER_MS})
    void shouldWaitForAShardThatMayCompleteAHigherGeneration(final long downMs) {
        addDisks(1);
        final Disk absent = diverge(ExtentKind.erasureCode(Store.THICK, Store.MIB, 2, 2), 2, 2, 1, 1)
                .getFirst();
        absent.isUp = false;
        start(store.table.asOnDisk());
        store.runFor(downMs);
        assertThat(store.keeper.staleExtents()).isEmpty();

        absent.isUp = true;
        store.runFor(Store.COMPARE_MS);
        assertThat(files().values()).containsExactly(2L, 2L, 2L, 2L);
    }

    @Test
    void shouldIgnoreAnOpenWriteAndRepairAFailedOne() throws IOException {
        final List<Disk> replicas = diverge(THREE, 2);
        final ExtentWrite write = Objects.requireNonNull(store.keeper.tryWrite(1, 0, 1));
        store.runFor(3 * Store.COMPARE_MS);
        assertThat(store.extent(1).generation()).isOne();
        assertThat(disks.copies).isEmpty();

        write.close();
        assertThat(markStale(replicas.getFirst())).as("the only newest one").isFalse();
        store.runFor(30_000);
        assertThat(files().values()).containsExactly(2L, 2L, 2L);
    }

    @Test
    void shouldIgnoreSlowWritesThatAreNotDeclared() {
        final Disk fastest = writeOne(THREE).getFirst();
        for (long generation = 2; generation < 12; generation++) {
            fastest.put(1, generation);
            store.runFor(40_000);
            assertThat(store.extent(1).generation()).isEqualTo(generation - 1);
            store.write(1);
        }
        assertThat(disks.copies).isEmpty();
    }

    @Test
    void shouldNotHideAnUnfinishedWriteByMovingItsShard() {
        final Disk torn = writeOne(CODED).getFirst();
        addDisks(1);
        beginDrain(torn.chunk);
        store.await("it moves", () -> disks.steps > 0);
        torn.put(1, 2);
        store.await("it has moved", torn.files::isEmpty);

        assertThat(disks.copies.getLast().sources()).hasSize(2);
    }

    @Test
    void shouldRebuildAShardWithAnotherIndex() {
        final List<Disk> shards = writeOne(CODED);
        disks.indexes.put(shards.get(0).chunk, Map.of(1L, 0));
        disks.indexes.put(shards.get(1).chunk, Map.of(1L, 0));

        start(store.table.asOnDisk());

        assertThat(store.extent(1).segments()).extracting(Segment::isStale).containsExactly(false, true, false);
        store.awaitConsistent();
    }

    @Test
    void shouldKeepAnOlderReplicaForSalvageIfTheNewestCannotBeRead() throws IOException {
        final Disk newest = diverge(THREE, 2).getFirst();
        newest.refusesReads = true;
        start(store.table.asOnDisk());
        store.runFor(3 * Store.COMPARE_MS);
        assertThat(files().values()).containsExactlyInAnyOrder(2L, 1L, 0L);
        assertThat(store.keeper.salvage(1, store.nowNs())).isFalse();

        lose(newest);
        addDisks(1);
        assertThat(store.keeper.lostExtents()).containsExactly(1L);
        assertThat(store.keeper.salvage(1, store.nowNs())).isTrue();

        assertThat(store.extent(1).currentChunks()).singleElement().matches(chunk -> generation(disks.of(chunk)) == 1);
        store.awaitConsistent();
    }

    @Test
    void shouldRebuildABusyExtentWhoseShardsAreAllAheadOfTheTable() {
        addDisks(1);
        final List<Disk> shards = writeOne(CODED);
        store.write(1);
        shards.forEach(disk -> disk.isUp = false);
        store.runFor(20_000);
        start(store.table.asOnDisk());
        shards.stream().skip(1).forEach(disk -> disk.isUp = true);

        store.await("it is rebuilt", () -> {
            Optional.ofNullable(store.keeper.tryWrite(1, 0, 1)).ifPresent(ExtentWrite::close);
            return store.isFullyRedundant();
        });
        assertThat(store.extent(1).generation()).isEqualTo(2);
    }

    @Test
    void shouldWaitForAShardThatHasNotRegisteredAgain() {
        addDisks(1);
        writeOne(ExtentKind.erasureCode(Store.THICK, Store.MIB, 2, 2));
        List.of(3, 4).forEach(chunk -> disks.of(chunk).put(1, 2));
        store.loseState();
        List.of(1, 2, 3).forEach(store::register);
        start(store.table.asOnDisk());
        store.runFor(Store.COMPARE_MS);

        store.register(4);
        store.runFor(Store.COMPARE_MS);

        assertThat(files().values()).containsExactly(2L, 2L, 2L, 2L);
    }

    /** Leaves stale replicas of the generations 1 and 2, and loses the current one. Returns their disks in that order. */
    private List<Disk> loseTheNewestOfThreeGenerations() throws IOException {
        final List<Disk> replicas = writeOne(THREE);
        for (final Disk disk : replicas.subList(0, 2)) {
            disk.refusesWrites = true;
            markStale(disk);
            store.writeTo(1, store.extent(1).currentChunks());
        }
        lose(replicas.getLast());
        replicas.forEach(disk -> disk.refusesWrites = false);
        store.runFor(3_000);
        return replicas;
    }

    @Test
    void shouldNotSalvageWhileABetterReplicaMayReturn() throws IOException {
        final Disk better = loseTheNewestOfThreeGenerations().get(1);
        better.isUp = false;
        store.runFor(20_000);
        assertThat(store.keeper.salvage(1, store.nowNs())).isFalse();

        better.isUp = true;
        store.runFor(20_000);
        assertThat(store.keeper.salvage(1, store.nowNs())).isTrue();
        assertThat(store.extent(1).currentChunks()).containsExactly(better.chunk);
    }

    @Test
    void shouldListASalvagedReplicaBeforeItOverwritesAnother() throws IOException {
        final List<Disk> replicas = loseTheNewestOfThreeGenerations();
        replicas.get(1).files.clear();

        assertThat(store.keeper.salvage(1, store.nowNs())).isTrue();
        store.runFor(Store.COMPARE_MS);

        assertThat(generation(replicas.getFirst())).isOne();
    }
}
