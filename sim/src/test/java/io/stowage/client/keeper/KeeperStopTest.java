package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.StopResult;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopMode;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Store;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that the keeper answers stop checks exactly, for any set of nodes. */
class KeeperStopTest {
    private static final long OWNER = 4711;

    private final Store store = new Store(6, new Random(1));

    @AfterEach
    void close() {
        store.close();
    }

    private StopResult awaitStopCheck(final StopMode mode, final List<Integer> nodes) {
        StopResult result = store.checkStop(OWNER, mode, nodes);
        while (result.answer() == StopAnswer.PENDING) {
            store.runFor(100);
            result = store.checkStop(OWNER, mode, nodes);
        }
        return result;
    }

    @Test
    void shouldCountExactlyForEverySetOfNodes() {
        final List<Extent> extents = new ArrayList<>(store.fill(6, Store.REPLICAS));
        extents.addAll(store.fill(1, ExtentKind.erasureCode(Store.THICK, Store.MIB, 2, 2)));
        final Set<StopAnswer> answers = new HashSet<>();

        for (int bits = 1; bits < 1 << 6; bits++) {
            final List<Integer> nodes = BitSet.valueOf(new long[] {bits}).stream()
                    .mapToObj(bit -> bit + 1)
                    .toList();
            final List<Long> unreadable = extents.stream()
                    .filter(extent -> extent.currentChunks().stream()
                                    .filter(chunk -> !nodes.contains(chunk))
                                    .count()
                            < extent.kind().needed())
                    .map(Extent::id)
                    .toList();

            // Two of three replicas are a quorum. The erasure code needs no more shards for a write than for a read.
            final long unwritable = extents.stream()
                    .filter(extent -> extent.kind().needed() == 1)
                    .filter(extent -> extent.currentChunks().stream()
                                    .filter(nodes::contains)
                                    .count()
                            == 2)
                    .count();

            final StopResult result = awaitStopCheck(StopMode.CHECK, nodes);

            assertThat(result.answer())
                    .as("%s", nodes)
                    .isEqualTo(unreadable.isEmpty() && unwritable == 0 ? StopAnswer.YES : StopAnswer.NO);
            assertThat(result.ems().getFirst().unwritable()).isEqualTo(unwritable);
            assertThat(result.ems().getFirst().unreadable()).isEqualTo(unreadable.size());
            assertThat(unreadable.isEmpty() ? List.of(0L) : unreadable)
                    .contains(result.ems().getFirst().example());
            answers.add(result.answer());
        }
        assertThat(answers).hasSize(2);
    }

    @Test
    void shouldRelyNeitherOnAStaleSegmentNorOnANodeInMaintenance() {
        final Extent extent = store.fill(1, Store.REPLICAS).getFirst();
        final List<Integer> chunks = extent.currentChunks();
        store.server.require(store.server.maintenance(store.operator, chunks.get(1), true));
        final StopResult before = awaitStopCheck(StopMode.CHECK, chunks.subList(0, 1));
        assertThat(before.ems().getFirst().unreadable()).isZero();
        assertThat(before.ems().getFirst().unwritable()).isEqualTo(1);
        assertThat(before.ems().getFirst().lastCopy()).isEqualTo(1);

        store.disks.of(chunks.get(2)).refusesWrites = true;
        assertThat(store.write(extent.id())).isTrue();
        store.runFor(200);

        assertThat(store.checkStop(OWNER, StopMode.CHECK, chunks.subList(0, 1))
                        .ems()
                        .getFirst()
                        .unreadable())
                .isEqualTo(1);
    }

    @Test
    void shouldRefuseToStopAnyNodeOfAnUnreadableExtent() {
        final Extent extent = store.fill(1, Store.REPLICAS).getFirst();
        final List<Integer> chunks = extent.currentChunks();
        store.disks.of(chunks.getFirst()).refusesWrites = true;
        assertThat(store.write(extent.id())).isTrue();
        chunks.subList(1, 3).forEach(chunk -> store.disks.of(chunk).isUp = false);
        store.runFor(20_000);

        for (int node = 1; node <= 6; node++) {
            assertThat(awaitStopCheck(StopMode.CHECK, List.of(node)).answer())
                    .as("node %d, with segments on %s", node, chunks)
                    .isEqualTo(chunks.contains(node) ? StopAnswer.NO : StopAnswer.YES);
        }
    }

    @Test
    void shouldNotRelyOnARestartedDiskBeforeItIsCompared() {
        final List<Integer> chunks = store.fill(1, Store.REPLICAS).getFirst().currentChunks();
        assertThat(awaitStopCheck(StopMode.CHECK, chunks.subList(0, 1)).answer())
                .isEqualTo(StopAnswer.YES);
        final Disk last = store.disks.of(chunks.get(2));
        store.disks.maxDelayMs = 10_000;

        last.files.clear();
        last.incarnation++;
        store.runFor(2_000);

        assertThat(awaitStopCheck(StopMode.CHECK, chunks.subList(0, 1)).answer())
                .isEqualTo(StopAnswer.NO);
    }

    @Test
    void shouldNotFinishARebuildOntoAHeldNodeOnceTheLostChunkIsBack() {
        final Extent extent =
                store.fill(1, ExtentKind.replicas(Store.THICK, Store.MIB, 2)).getFirst();
        final Disk lost = store.disks.of(extent.currentChunks().getFirst());
        store.disks.extraDelayMs = 20_000;
        lost.isUp = false;
        store.await("the rebuild runs", () -> !store.disks.copies.isEmpty());
        lost.isUp = true;
        store.runFor(3_000);
        final List<Integer> held = List.of(
                extent.currentChunks().getLast(),
                store.disks.copies.getFirst().destination().id());
        assertThat(awaitStopCheck(StopMode.HOLD, held).held()).isTrue();

        store.runFor(90_000);

        assertThat(store.extent(extent.id()).currentChunks()).anyMatch(chunk -> !held.contains(chunk));
    }

    @Test
    void shouldNotFinishAMoveOntoAHeldNode() {
        final Extent extent =
                store.fill(1, ExtentKind.replicas(Store.THICK, Store.MIB, 2)).getFirst();
        store.runFor(5_000);
        store.disks.extraDelayMs = 20_000;
        store.server.require(
                store.server.removeChunk(store.operator, extent.currentChunks().getFirst()));
        store.await("the copy runs", () -> !store.disks.copies.isEmpty());
        final List<Integer> held = List.of(
                extent.currentChunks().getLast(),
                store.disks.copies.getFirst().destination().id());

        assertThat(awaitStopCheck(StopMode.HOLD, held).held()).isTrue();
        store.runFor(90_000);

        assertThat(store.extent(extent.id()).currentChunks())
                .anyMatch(chunk -> !held.contains(chunk))
                .doesNotContain(extent.currentChunks().getFirst());
    }

    @Test
    void shouldNotStoreACopyWhoseDestinationHasRestartedMeanwhile() {
        final Extent extent = store.fill(1, Store.REPLICAS).getFirst();
        store.runFor(5_000);
        store.disks.extraDelayMs = 20_000;
        store.server.require(
                store.server.removeChunk(store.operator, extent.currentChunks().getFirst()));
        store.await("the copy runs", () -> !store.disks.copies.isEmpty());
        final Disk destination =
                store.disks.of(store.disks.copies.getFirst().destination().id());
        store.await("it is written, and not yet answered", () -> !destination.files.isEmpty());

        destination.files.clear();
        destination.incarnation++;
        store.await(
                "it has moved",
                () -> store.extent(extent.id()).indexOf(extent.currentChunks().getFirst()) < 0);

        assertThat(store.goodSegments(store.extent(extent.id()))).isEqualTo(3);
    }
}
