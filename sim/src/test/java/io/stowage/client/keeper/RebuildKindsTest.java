package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.keeper.RebuildPlan.Outcome;
import io.stowage.client.keeper.RebuildPlan.Totals;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RaiseChunkIdsEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.wire.Blank;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a rebuild notices wrong kinds, and that ordinary differences from the server's totals do not stop it. */
class RebuildKindsTest extends StoreFixture {
    private static final ExtentKind LARGE = ExtentKind.replicas(Store.THICK, 2 * Store.MIB, 3);

    private final MemoryTable empty = new MemoryTable();

    private TableRebuild rebuild(final ExtentKind kind) {
        return new TableRebuild(empty, disks, (_, _) -> kind).uniqueGenerations(true);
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

    private List<Extent> fill(final int count, final ExtentKind kind) {
        final List<Extent> extents = store.fill(count, kind);
        store.awaitCounted();
        return extents;
    }

    private void allocateUnwritten(final int count, final ExtentKind kind) {
        for (int i = 0; i < count; i++) {
            store.await("it is allocated", store.allocate(kind)::isDone);
        }
        store.awaitCounted();
    }

    private void listIndexes(final List<Extent> extents) {
        for (final Extent extent : extents) {
            for (final int chunk : extent.currentChunks()) {
                disks.indexes.computeIfAbsent(chunk, _ -> new HashMap<>()).put(extent.id(), extent.indexOf(chunk));
            }
        }
    }

    private void markServerRestored() {
        store.disconnect();
        final UnsafeBuffer entry = new UnsafeBuffer(new byte[64]);
        final int length = Blank.message(new RaiseChunkIdsEncoder(), entry, new MessageHeaderEncoder())
                .firstNewChunk(100)
                .encodedLength();
        store.server.apply(0, entry, MessageHeaderEncoder.ENCODED_LENGTH + length);
    }

    private void assertRefused(final RebuildPlan plan, final String contradiction) {
        assertThatThrownBy(plan::apply).hasMessageContaining(contradiction);
        assertThat(plan.toString()).contains("contradiction: ", contradiction);
        assertThat(empty.extents()).isEmpty();
        assertThat(empty.identity).isEqualTo(TableIdentity.UNASSIGNED);
    }

    private void applyAndRun(final RebuildPlan plan, final MemoryTable table) throws IOException {
        plan.apply();
        assertThat(start(table)).isEqualTo(Reason.NONE);
        store.runFor(Store.COMPARE_MS);
    }

    @ParameterizedTest(name = "{0} unwritten extents")
    @ValueSource(ints = {0, 1, 30})
    void shouldRefuseReplicasOfTwiceTheShardSize(final int unwritten) {
        fill(5, CODED);
        allocateUnwritten(unwritten, CODED);

        final RebuildPlan plan = plan(rebuild(LARGE));

        assertRefused(plan, "the server has recorded");
        final long recorded = 3L * (5 + unwritten);
        assertThat(plan.totals())
                .isEqualTo(new Totals(Totals.State.CURRENT, recorded, recorded * Store.MIB, 15, 30 * Store.MIB));
    }

    @Test
    void shouldRefuseOneWrongKindAmongRightOnes() {
        fill(1, CODED);
        fill(10, LARGE);

        assertRefused(plan(rebuild(LARGE)), "the server has recorded");
    }

    @Test
    void shouldRefuseTooSmallASizeUntilItIsConfirmed() throws IOException {
        fill(5, LARGE);

        assertRefused(plan(rebuild(THREE)), "the server has recorded");

        plan(rebuild(THREE).confirmKinds(true)).apply();
        assertThat(empty.extents()).hasSize(5);
    }

    @Test
    void shouldRefuseAWiderCodeThanTheIndexesShow() {
        listIndexes(fill(5, CODED));

        assertRefused(plan(rebuild(ExtentKind.erasureCode(Store.THICK, Store.MIB, 3, 1))), "none lists the last one");
        assertThat(plan(rebuild(CODED)).contradictions()).isEmpty();
    }

    @Test
    void shouldNotTakeTheFirstShardOfAnInterruptedWriteForAReplica() {
        final List<Extent> extents = fill(1, CODED);
        listIndexes(extents);
        disks.of(extents.getFirst().currentChunks().getFirst()).put(1, 2);

        assertThat(plan(rebuild(THREE)).entries(Outcome.AMBIGUOUS)).hasSize(1);
    }

    @Test
    void shouldAcceptUnwrittenExtentsOfAnotherSize() {
        fill(5, LARGE);
        allocateUnwritten(5, THREE);

        assertThat(plan(rebuild(LARGE)).contradictions()).isEmpty();
    }

    @Test
    void shouldNotCompareWithARestoredServer() {
        fill(5, CODED);
        markServerRestored();

        final RebuildPlan plan = plan(rebuild(LARGE));

        assertThat(plan.totals().state()).isEqualTo(Totals.State.OUTDATED);
        assertThat(plan.contradictions()).isEmpty();
    }

    @Test
    void shouldNotCompareWithTotalsThatLackManySegments() {
        fill(2, THREE);
        for (long id = 3; id <= 10; id++) {
            for (final Disk disk : disks.all.values()) {
                disk.put(id, 1);
            }
        }

        final RebuildPlan plan = plan(rebuild(LARGE));

        assertThat(plan.totals().state()).isEqualTo(Totals.State.OUTDATED);
        assertThat(plan.contradictions()).isEmpty();
    }

    @Test
    void shouldRefuseTooFewReplicasUntilTheWholeSurplusIsConfirmed() throws IOException {
        fill(5, THREE);

        assertRefused(plan(rebuild(TWO)), "none with fewer than 3 segments");
        assertRefused(plan(rebuild(TWO).confirmSurplus(4).confirmKinds(true)), "none with fewer than 3 segments");

        final RebuildPlan confirmed = plan(rebuild(TWO).confirmSurplus(5));
        assertThat(confirmed.toString()).contains("until confirmed: 0", "will delete: 5\nchunks listed: 3");
        applyAndRun(confirmed, empty);
        assertThat(files()).hasSize(10);
    }

    @Test
    void shouldKeepAndNotServeASurplusThatMayBeShardsWithoutTotals() throws IOException {
        fill(5, CODED);
        store.loseState();
        List.of(1, 2, 3).forEach(store::register);

        final RebuildPlan plan = plan(rebuild(TWO));

        assertThat(plan.totals().state()).isEqualTo(Totals.State.MISSING);
        assertThat(plan.entries(Outcome.AMBIGUOUS)).hasSize(5);
        assertThat(List.of(plan.keptSurplus(), plan.deletedSurplus())).containsExactly(5L, 0L);
        applyAndRun(plan, empty);
        assertThat(files()).hasSize(15);
        assertThat(plan(rebuild(TWO)).entries(Outcome.AMBIGUOUS))
                .as("with the totals of the rebuilt table")
                .hasSize(5);
    }

    @Test
    void shouldKeepTheReplicasOfAFewWiderExtents() throws IOException {
        fill(2, THREE);
        fill(60, TWO);

        final RebuildPlan plan = plan(rebuild(TWO));

        assertThat(plan.keptSurplus()).isEqualTo(2);
        applyAndRun(plan, empty);
        assertThat(files()).hasSize(126);
        assertThat(store.extent(1).currentChunks()).hasSize(3);
    }

    @Test
    void shouldKeepReplicasThatWereAddedAfterTheBackup() throws IOException {
        final MemoryTable backup = store.table.asOnDisk();
        for (final Extent extent : fill(5, THREE)) {
            backup.save(new Extent(
                    extent.id(), TWO, extent.generation(), extent.segments().subList(0, 2)));
        }

        applyAndRun(plan(new TableRebuild(backup, disks, (_, _) -> null).uniqueGenerations(true)), backup);

        assertThat(backup.extents()).allMatch(extent -> extent.currentChunks().size() == 3);
        assertThat(files()).hasSize(15);
    }

    @Test
    void shouldDeleteTheLeftoversOfADiskThatHasReturned() throws IOException {
        fill(5, THREE);
        addDisks(1);
        lose(disks.of(1));
        store.awaitConsistent();
        store.disconnect();
        disks.of(1).isUp = true;

        final RebuildPlan plan = plan(rebuild(THREE));

        assertThat(List.of(plan.keptSurplus(), plan.deletedSurplus())).containsExactly(0L, 5L);
        applyAndRun(plan, empty);
        assertThat(files()).hasSize(15);
    }
}
