package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.codecs.ConfigKey;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a rebuild or move without a destination blocks no other copy of its extent. Three nodes hold three
 * replicas; chunk 4 is a new disk on the node of chunk 1.
 */
class KeeperBlockedRepairTest {
    private static final int EXTENTS = 40;

    private final Store store = new Store(3, new Random(1));

    @BeforeEach
    void fill() {
        store.configure(ConfigKey.BALANCE_PERIOD_MS, 5_000);
        store.configure(ConfigKey.TOPOLOGY_STABLE_MS, 5_000);
        store.fill(EXTENTS, Store.REPLICAS);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void loseThirdNode() {
        store.disks.of(3).isUp = false;
        store.runFor(2 * Store.LOST_AFTER_MS);
        store.addDisk(1, 200 * Store.MIB);
    }

    private void remove(final int chunk) {
        store.server.require(store.server.removeChunk(store.operator, chunk));
    }

    private void awaitOnNewDisk(final int extents) {
        store.await("the segments have moved", () -> store.table.extentsOn(4).size() >= extents);
        assertThat(store.table.extents()).allMatch(extent -> store.goodSegments(extent) == 3);
    }

    @Test
    void shouldDrainADiskAndRebuildOnceThereIsANode() {
        loseThirdNode();
        remove(1);
        awaitOnNewDisk(EXTENTS);
        store.await("its space is free", store.disks.of(1).files::isEmpty);

        store.addDisk();
        store.await("all is rebuilt", store::isFullyRedundant);
        assertThat(store.disks.copies).hasSize(2 * EXTENTS);
    }

    @Test
    void shouldPreviewADrainWithinTheNodeAsFeasible() {
        loseThirdNode();

        assertThat(new MoveQueries(store.queries()).drain(List.of(1)).getFirst().feasible())
                .isTrue();
        assertThat(new MoveQueries(store.queries()).drain(List.of(2)).getFirst().feasible())
                .isFalse();
    }

    @Test
    void shouldBalanceTheDisksOfANode() {
        loseThirdNode();

        awaitOnNewDisk(EXTENTS / 2 - 2);
    }

    @Test
    void shouldDrainOneDiskWhileAnotherHasNoDestination() {
        remove(2);
        remove(1);
        store.addDisk(1, 200 * Store.MIB);

        awaitOnNewDisk(EXTENTS);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldRefreshAStaleReplicaWhileAnotherIsOnAFullDisk(final int full) throws IOException {
        final Extent extent = store.fill(1, Store.REPLICAS).getFirst();
        final List<Integer> chunks = extent.currentChunks();
        removeFreeSpace(chunks.get(full));
        markStale(extent, chunks.subList(0, 2));

        awaitCurrent(extent, chunks.get(1 - full));
        assertThat(Extents.isCurrentOn(store.extent(extent.id()), chunks.get(full)))
                .isFalse();

        store.disks.of(chunks.get(full)).bytes = 200 * Store.MIB;
        store.awaitConsistent();
        assertThat(store.disks.copies).hasSize(2);
    }

    @Test
    void shouldRefreshAStaleReplicaBehindAFullDiskAndAFailingOne() throws IOException {
        store.addDisk();
        final Extent extent =
                store.fill(1, ExtentKind.replicas(Store.THICK, Store.MIB, 4)).getFirst();
        final List<Integer> chunks = extent.currentChunks();
        removeFreeSpace(chunks.get(0));
        store.disks.of(chunks.get(1)).refusesWrites = true;
        markStale(extent, chunks.subList(0, 3));

        awaitCurrent(extent, chunks.get(2));

        store.disks.copies.clear();
        store.runFor(60_000);
        assertThat(store.disks.copies).as("retries in a minute").hasSizeBetween(1, 61);
    }

    private void removeFreeSpace(final int chunk) {
        store.disks.of(chunk).bytes = Store.MIB;
        store.runFor(4_000);
    }

    private void markStale(final Extent extent, final List<Integer> chunks) throws IOException {
        for (final int chunk : chunks) {
            assertThat(store.keeper.markStale(extent.id(), chunk, store.nowNs()))
                    .isTrue();
        }
    }

    private void awaitCurrent(final Extent extent, final int chunk) {
        store.await("the replica is refreshed", () -> Extents.isCurrentOn(store.extent(extent.id()), chunk));
    }
}
