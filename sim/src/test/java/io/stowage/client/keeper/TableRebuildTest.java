package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.keeper.RebuildPlan.Outcome;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.MemoryDisks.Name;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableRebuildTest extends StoreFixture {
    private final MemoryTable empty = new MemoryTable();

    private TableRebuild rebuild(final MemoryTable table, final @Nullable ExtentKind kind) {
        return new TableRebuild(table, disks, (_, _) -> kind)
                .uniqueGenerations(true)
                .listTimeoutNs(5_000_000_000L);
    }

    private RebuildPlan plan(final TableRebuild rebuild) {
        store.disconnect();
        store.isFrozen = true;
        disks.forgetCalls();
        try {
            return store.plan(rebuild);
        } finally {
            store.isFrozen = false;
        }
    }

    private void applyAndSettle(final RebuildPlan plan, final MemoryTable table) throws IOException {
        final Map<Name, Long> before = files();
        plan.applyWithout(plan.unlistedChunks());
        assertThat(files()).isEqualTo(before);
        assertThat(start(table)).isEqualTo(Reason.NONE);
        store.awaitConsistent();
    }

    private void assertKeptAndLost(
            final RebuildPlan plan, final MemoryTable table, final Outcome outcome, final String reason)
            throws IOException {
        final Map<Name, Long> before = files();
        assertThat(plan.entries(outcome)).singleElement().asString().contains(reason);
        assertThat(plan.toString()).contains("extent 1: ", reason);
        plan.applyWithout(plan.unlistedChunks());
        assertThat(start(table)).isEqualTo(Reason.NONE);
        store.runFor(Store.COMPARE_MS);
        assertThat(files()).isEqualTo(before);
        assertThat(store.extent(1).currentChunks()).isEmpty();
        assertThat(store.keeper.lostExtents()).containsExactly(1L);
        assertThat(new ManagerQueries(store.queries()).obstacles().getFirst().unrecoverable())
                .isPositive();
    }

    private List<Disk> writeShards(final ExtentKind kind) {
        final List<Disk> shards = writeOne(kind);
        shards.forEach(disk -> disks.indexes.put(disk.chunk, Map.of(1L, shards.indexOf(disk))));
        return shards;
    }

    private Disk spare() {
        return disks.all.values().stream()
                .filter(disk -> disk.files.isEmpty())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldRebuildFromNothingAndRepairWhatIsLacking() throws IOException {
        store.fill(10, THREE);
        addDisks(2);
        disks.of(1).files.keySet().removeIf(name -> name.extent() > 5);
        disks.of(2).files.keySet().removeIf(name -> name.extent() < 3);
        final MemoryTable lost = store.table.asOnDisk();

        final RebuildPlan plan = plan(rebuild(empty, THREE));

        assertThat(plan.entries(Outcome.FOUND)).hasSize(10);
        assertThat(empty.extents()).isEmpty();
        assertThat(empty.identity).isEqualTo(TableIdentity.UNASSIGNED);
        applyAndSettle(plan, empty);
        assertThat(files()).hasSize(30);
        assertThat(store.errors).isEmpty();
        assertThat(start(lost)).isEqualTo(Reason.TABLE_OUTDATED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldUpdateABackupFromBeforeAllDisksWereReplaced(final boolean areRemoved) throws IOException {
        store.fill(5, THREE);
        store.await("an unwritten extent exists", store.allocate(THREE)::isDone);
        final MemoryTable backup = store.table.asOnDisk();
        addDisks(3);
        drain(1, 2, 3);
        store.awaitConsistent();
        for (int id = 1; id <= 3; id++) {
            if (areRemoved) {
                store.server.require(store.server.completeRemoval(store.operator, id, false));
            } else {
                lose(disks.of(id));
            }
        }

        final RebuildPlan plan = plan(rebuild(backup, null));

        assertThat(plan.entries(Outcome.MOVED)).hasSize(6);
        assertThat(plan.unlistedChunks()).hasSize(areRemoved ? 0 : 3);
        applyAndSettle(plan, backup);
        assertThat(backup.extents())
                .allSatisfy(each -> assertThat(each.currentChunks()).containsOnly(4, 5, 6));
    }

    @Test
    void shouldNotChooseALeftoverOnAChunkThatMayBeRemovedAtAnyMoment() throws IOException {
        store.fill(1, THREE);
        final MemoryTable backup = store.table.asOnDisk();
        final Map<Name, Long> leftovers = Map.copyOf(disks.of(1).files);
        addDisks(1);
        drain(1);
        store.awaitConsistent();
        disks.of(1).files.putAll(leftovers);

        final RebuildPlan plan = plan(rebuild(backup, THREE));
        store.server.require(store.server.completeRemoval(store.operator, 1, false));
        plan.apply();

        assertThat(backup.extents())
                .singleElement()
                .satisfies(extent -> assertThat(extent.currentChunks()).containsOnly(2, 3, 4));
    }

    @Test
    void shouldRefreshAnOutdatedReplicaAndFinishARecordedDeletion() throws IOException {
        store.fill(3, THREE);
        store.delete(3);
        final MemoryTable backup = store.table.asOnDisk();
        store.writeTo(1, List.of(1, 2));

        final RebuildPlan plan = plan(rebuild(backup, THREE));

        assertThat(plan.toString()).startsWith("unchanged: 1\nfound: 0\nmoved: 0\noutdated: 1\n");
        applyAndSettle(plan, backup);
        assertThat(files()).hasSize(6);
    }

    @Test
    void shouldBeRepeatedAfterACrash() throws IOException {
        store.fill(4, THREE);
        empty.save(Objects.requireNonNull(
                plan(rebuild(empty, THREE)).entries(Outcome.FOUND).getFirst().extent()));
        assertThat(start(empty)).isEqualTo(Reason.TABLE_OUTDATED);

        plan(rebuild(empty, THREE)).apply();
        final RebuildPlan again = plan(rebuild(empty, THREE));

        assertThat(again.entries(Outcome.UNCHANGED)).hasSize(4);
        applyAndSettle(again, empty);
        assertThatThrownBy(again::apply).hasMessageContaining("plan again");
    }

    @Test
    void shouldOutdateTheResultIfTheOriginalTableRunsAgain() throws IOException {
        writeOne(THREE);
        plan(rebuild(empty, THREE)).apply();

        assertThat(start(store.table.asOnDisk())).isEqualTo(Reason.NONE);
        assertThat(start(empty)).isEqualTo(Reason.TABLE_OUTDATED);
    }

    @Test
    void shouldRefuseARunningManagerAForeignTableAndUnmountedDisks() {
        writeOne(THREE);
        store.awaitCounted();
        assertThatThrownBy(() -> store.plan(rebuild(empty, THREE))).hasMessageContaining("is running");

        final TableIdentity own = Objects.requireNonNull(store.table.identity);
        for (final TableIdentity other :
                List.of(new TableIdentity(8, own.id(), 1), new TableIdentity(own.sender(), 5, 1))) {
            empty.identity = other;
            assertThatThrownBy(() -> plan(rebuild(empty, THREE))).hasMessageContaining("is not a backup of");
        }

        disks.all.values().forEach(disk -> disk.files.clear());
        assertThatThrownBy(() -> plan(rebuild(store.table, THREE))).hasMessageContaining("mounts");
    }

    @Test
    void shouldNotServeAReplicaThatASilentChunkMayHaveOutdated() throws IOException {
        final Disk newest = writeOne(TWO).getFirst();
        store.writeTo(1, List.of(newest.chunk));
        disks.unlisted.add(newest.chunk);

        assertThat(plan(rebuild(empty, TWO).writeQuorum(2)).entries(Outcome.FOUND))
                .hasSize(1);
        final RebuildPlan plan = plan(rebuild(empty, TWO));
        assertThatThrownBy(plan::apply).hasMessageContaining("chunks [" + newest.chunk + "] did not answer");
        assertKeptAndLost(plan, empty, Outcome.AMBIGUOUS, "did not answer");

        disks.unlisted.clear();
        applyAndSettle(plan(rebuild(empty, TWO)), empty);
        assertThat(files().values()).containsExactly(2L, 2L);
    }

    @Test
    void shouldNotChooseAmongEqualGenerationsUnlessTheyAreUnique() throws IOException {
        writeOne(TWO);
        spare().put(1, 1);

        assertKeptAndLost(plan(rebuild(empty, TWO).uniqueGenerations(false)), empty, Outcome.AMBIGUOUS, "leftover");
        applyAndSettle(plan(rebuild(empty, TWO)), empty);
    }

    @Test
    void shouldNotGoBehindTheBackupUntilAskedToSalvage() throws IOException {
        writeOne(THREE);
        final MemoryTable backup = store.table.asOnDisk();
        backup.save(store.extent(1).withGeneration(9));

        assertKeptAndLost(plan(rebuild(backup, THREE)), backup, Outcome.MISSING, "its last write");
        assertThat(store.keeper.salvage(1, store.nowNs())).isTrue();
        store.awaitConsistent();
    }

    @Test
    void shouldOrderShardsByTheirIndexAndDiscardAnInterruptedWrite() throws IOException {
        final List<Disk> shards = writeShards(CODED);
        shards.getFirst().put(1, 2);

        applyAndSettle(plan(rebuild(empty, CODED)), empty);

        assertThat(store.extent(1).currentChunks()).endsWith(shards.get(1).chunk, shards.get(2).chunk);
    }

    @Test
    void shouldNotFallBackToOlderShardsIfANewerOneMayBeLost() throws IOException {
        final ExtentKind kind = ExtentKind.erasureCode(Store.THICK, Store.MIB, 2, 2);
        addDisks(1);
        final List<Disk> shards = writeShards(kind);
        shards.get(0).put(1, 2);
        shards.get(1).files.clear();

        assertKeptAndLost(plan(rebuild(empty, kind)), empty, Outcome.AMBIGUOUS, "may have been acknowledged");
    }

    @Test
    void shouldNotGuessShardIndexes() throws IOException {
        writeOne(CODED);
        assertKeptAndLost(plan(rebuild(empty, CODED)), empty, Outcome.AMBIGUOUS, "shard indexes");
    }

    @Test
    void shouldNotTakeShardsForReplicasAndAcceptACorrectedKind() throws IOException {
        writeShards(CODED);
        final MemoryTable backup = store.table.asOnDisk();

        assertKeptAndLost(plan(rebuild(backup, TWO)), backup, Outcome.AMBIGUOUS, "disagree");
        assertKeptAndLost(plan(rebuild(empty, TWO)), empty, Outcome.AMBIGUOUS, "do not fit");
        assertThat(store.keeper.salvage(1, store.nowNs())).isFalse();
        applyAndSettle(plan(rebuild(empty, CODED)), empty);
    }

    @Test
    void shouldKeepNewerDataUnderAnotherChunkId() throws IOException {
        writeOne(TWO);
        spare().files.put(new Name(1, 99), 2L);
        assertKeptAndLost(plan(rebuild(empty, TWO)), empty, Outcome.AMBIGUOUS, "another chunk id");
    }

    @Test
    void shouldLeaveAnExtentOfUnknownKindUnexplained() throws IOException {
        writeOne(THREE);
        final RebuildPlan plan = plan(rebuild(empty, null));
        plan.apply();

        assertThat(plan.toString()).contains("ambiguous: 1", "its kind is unknown");
        assertThat(start(empty)).isEqualTo(Reason.NONE);
        assertThat(store.keeper.unknownExtents()).containsExactly(1L);
    }

    @Test
    void shouldNotTakeAnUnmountedDiskForAnEmptyOne() throws IOException {
        final Disk newest = writeOne(TWO).getFirst();
        store.awaitCounted();
        newest.files.clear();

        final RebuildPlan plan = plan(rebuild(empty, TWO));

        assertThat(plan.unlistedChunks()).containsExactly(newest.chunk);
        assertKeptAndLost(plan, empty, Outcome.AMBIGUOUS, "did not answer");
    }

    @Test
    void shouldMissChunksThatTheServerHasForgotten() {
        writeOne(THREE);
        store.loseState();
        store.register(1);

        assertThat(plan(rebuild(store.table.asOnDisk(), THREE)).unlistedChunks())
                .containsExactly(2, 3);
    }

    @Test
    void shouldNotServeLeftoversInPlaceOfSilentReplicas() {
        addDisks(1);
        writeOne(TWO).forEach(disk -> disks.unlisted.add(disk.chunk));
        spare().put(1, 1);
        spare().put(1, 1);

        assertThat(plan(rebuild(store.table.asOnDisk(), TWO)).entries(Outcome.AMBIGUOUS))
                .hasSize(1);
    }

    @Test
    void shouldKeepTheMarkOfADamagedReplica() throws IOException {
        markStale(writeOne(THREE).getFirst());

        assertThat(plan(rebuild(store.table.asOnDisk(), THREE)).entries(Outcome.UNCHANGED))
                .hasSize(1);
    }

    @Test
    void shouldNotTakeAnUnfinishedCopyForAnUnwrittenExtent() throws IOException {
        disks.of(1).put(1, 0);

        assertKeptAndLost(plan(rebuild(empty, THREE)), empty, Outcome.MISSING, "unfinished");
        assertThat(store.keeper.salvage(1, store.nowNs())).isTrue();
        store.awaitConsistent();
    }

    @Test
    void shouldRepairAndRemoveDisksDespiteManyExtentsThatWereDeletedSinceTheBackup() throws IOException {
        store.fill(1, THREE);
        final MemoryTable backup = store.table.asOnDisk();
        for (int id = 2; id < 300; id++) {
            backup.save(new Extent(id, THREE, 1, store.extent(1).segments()));
        }
        addDisks(1);
        plan(rebuild(backup, THREE)).apply();
        start(backup);

        drain(1);

        store.await("it is removed", () -> store.server.completeRemoval(store.operator, 1, false) == ResultCode.OK);
        assertThat(store.keeper.lostExtents()).hasSize(298);
    }

    @Test
    void shouldNotTrustTheLastOfThreeReplicas() throws IOException {
        store.fill(2, THREE);
        List.of(1, 2).forEach(chunk -> disks.of(chunk).files.remove(new Name(1, chunk)));

        assertKeptAndLost(plan(rebuild(empty, THREE).writeQuorum(2)), empty, Outcome.AMBIGUOUS, "are gone");
        assertThat(store.keeper.salvage(1, store.nowNs())).isTrue();
        store.awaitConsistent();
    }
}
