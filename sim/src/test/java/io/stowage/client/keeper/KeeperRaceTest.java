package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Store;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a copy and a deletion of one extent's segments never overlap. With three replicas on four disks, only one
 * disk can be the destination.
 */
class KeeperRaceTest {
    private final Store store = new Store(4, new Random(1));
    private final Extent extent = store.fill(1, Store.REPLICAS).getFirst();
    private final Disk free = store.disks.all.values().stream()
            .filter(disk -> disk.files.isEmpty())
            .findAny()
            .orElseThrow();

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void shouldNotCopyWhileADeletionIsInFlight() {
        store.disks.extraDelayMs = 2 * (int) Store.COMPARE_MS;
        free.put(extent.id(), extent.generation());
        store.await("it is found", () -> store.keeper.status().leftovers() > 0);
        store.runFor(5_000);
        store.disks.extraDelayMs = 0;

        drainAndAssertNoLoss();
    }

    @Test
    void shouldNotDeleteAnUnsavedCopyAsAnOrphan() {
        store.disks.extraDelayMs = 2 * (int) Store.COMPARE_MS;

        drainAndAssertNoLoss();
    }

    private void drainAndAssertNoLoss() {
        store.server.require(
                store.server.removeChunk(store.operator, extent.currentChunks().getFirst()));
        for (long ms = 0; ms < 4 * Store.COMPARE_MS; ms += 100) {
            store.runFor(100);
            assertThat(store.goodSegments(store.extent(extent.id()))).isEqualTo(3);
        }
        assertThat(store.extent(extent.id()).currentChunks()).contains(free.chunk);
    }
}
