package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.Provision;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaCountTest extends StoreFixture {
    private ExtentPolicy policy = ExtentPolicy.NONE;
    private int saves;
    private boolean areSavesUncertain;

    private final class Table extends MemoryTable {
        @Override
        public MemoryTable emptyLikeThis() {
            return new Table();
        }

        @Override
        public ExtentPolicy policy(final Extent extent) {
            return policy;
        }

        @Override
        public void save(final Extent extent) throws IOException {
            final int turn = areSavesUncertain ? ++saves % 7 : 2;
            if (turn != 0) {
                super.save(extent);
            }
            if (turn == 0 || turn == 3) {
                throw new IllegalStateException("connection lost");
            }
        }
    }

    @BeforeEach
    void optIn() {
        store.settings.appliesReplicaCounts = true;
        start(new Table());
    }

    private void want(final ExtentPolicy next) {
        policy = next;
        store.table.extents().forEach(extent -> store.keeper.policyChanged(extent.id()));
    }

    private void awaitReplicas(final int count) {
        store.await("the count applies", () -> {
            store.assertNothingIsUnderCounted();
            return store.table.extents().stream()
                    .allMatch(each -> each.segments().size() == count);
        });
        store.awaitConsistent();
        assertThat(files()).hasSize(count * store.table.extents().size());
    }

    private void assertNotApplied(final PolicyObstacle obstacle) {
        final Map<Name, Long> before = files();
        store.runFor(90_000);
        assertThat(new ClusterQueries(store.queries()).troubles())
                .singleElement()
                .matches(row -> row.kind() == TroubleKind.POLICY_NOT_APPLIED && row.expected() == obstacle.value());
        assertThat(files()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAddAndDropReplicasAcrossRestarts(final boolean isTableFaulty) {
        addDisks(2);
        store.fill(40, TWO);
        areSavesUncertain = isTableFaulty;
        for (final int count : List.of(4, 1, 3)) {
            want(ExtentPolicy.of(Extents.withSegments(TWO, count)));
            store.runFor(800);
            start(store.table.asOnDisk());
            awaitReplicas(count);
        }
        assertThat(findings()).doesNotContain(TroubleKind.POLICY_NOT_APPLIED);
    }

    @ParameterizedTest
    @CsvSource({"2, 1, THIN", "0, 2, THIN", "0, 1, THICK"})
    void shouldReportAWishThatOnlyNewExtentsGet(final int pool, final long mebibytes, final Provision provision) {
        final ExtentKind thin = ExtentKind.replicas(Store.THIN, Store.MIB, 2);
        want(ExtentPolicy.of(thin));
        store.fill(5, thin);

        want(ExtentPolicy.of(new ExtentKind(
                provision == Provision.THIN ? Store.THIN : Store.THICK, mebibytes * Store.MIB, 2, 0, pool, 0)));
        assertNotApplied(PolicyObstacle.FIXED_PROPERTY);

        want(ExtentPolicy.of(thin));
        store.runFor(30_000);
        assertThat(findings()).isEmpty();
    }

    @Test
    void shouldKeepTheOtherRackAndTheAttachedNode() {
        store.rack = "other";
        addDisks(1);
        store.fill(10, Extents.withSegments(TWO, 4));

        want(ExtentPolicy.of(TWO).attachedTo(2));
        awaitReplicas(2);

        assertThat(store.table.extents())
                .allSatisfy(each -> assertThat(each.currentChunks()).containsOnly(2, 4));
        assertThat(disks.copies).isEmpty();
    }

    @Test
    void shouldKeepADroppedReplicaIfTheOtherHasVanishedUnnoticed() {
        final List<Disk> replicas = writeOne(TWO);

        want(ExtentPolicy.of(Extents.withSegments(TWO, 1)).attachedTo(replicas.getFirst().chunk));
        store.await("it is dropped", () -> store.extent(1).segments().size() == 1);
        replicas.getFirst().files.clear();
        store.runFor(2 * Store.COMPARE_MS);

        assertThat(generation(replicas.getLast())).isEqualTo(1);
    }

    @Test
    void shouldDropNothingWhileANodeIsClearedToStop() {
        writeOne(THREE);
        store.await(
                "it may stop",
                () -> store.checkStop(1, StopMode.HOLD, List.of(1)).answer() == StopAnswer.YES);

        want(ExtentPolicy.of(TWO));
        store.runFor(30_000);

        assertThat(store.extent(1).segments()).hasSize(3);
    }

    @Test
    void shouldReportACountThatDoesNotFitUntilItDoes() {
        writeOne(THREE);
        want(ExtentPolicy.of(Extents.withSegments(TWO, 4)));
        assertNotApplied(PolicyObstacle.REFUSED);

        addDisks(1);
        awaitReplicas(4);
    }

    @Test
    void shouldOnlyReportWithoutTheOption() {
        store.settings.appliesReplicaCounts = false;
        writeOne(THREE);
        want(ExtentPolicy.of(TWO));
        assertNotApplied(PolicyObstacle.REDUNDANCY);

        want(ExtentPolicy.of(THREE));
        assertThat(findings()).isEmpty();
    }

    @Test
    void shouldOnlyReportAnotherErasureCode() {
        writeOne(CODED);
        for (final ExtentKind kind : List.of(Extents.withSegments(CODED, 4), THREE)) {
            want(ExtentPolicy.of(kind));
            assertNotApplied(PolicyObstacle.REDUNDANCY);
        }
    }
}
