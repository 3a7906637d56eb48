package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.sim.store.Store;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a rebuild or move without a destination blocks no other move of its extent. Three nodes hold three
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

        assertThat(store.queries().moves().drain(List.of(1)).getFirst().feasible())
                .isTrue();
        assertThat(store.queries().moves().drain(List.of(2)).getFirst().feasible())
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
}
