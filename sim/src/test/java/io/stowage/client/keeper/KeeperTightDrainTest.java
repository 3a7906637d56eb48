package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.stowage.client.blocking.internal.DrainRow;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.PauseRebalanceEncoder;
import io.stowage.sim.store.Store;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a drain that barely fits. Six unequal nodes hold extents of four segments. Once the largest is drained, the
 * second largest needs a segment of every extent, and the others end up 96 % full.
 */
class KeeperTightDrainTest {
    private final Store store = new Store(0, new Random(1));

    @BeforeEach
    void fill() {
        store.configure(ConfigKey.BALANCE_PERIOD_MS, 5_000);
        store.configure(ConfigKey.TOPOLOGY_STABLE_MS, 5_000);
        final int[] sizes = {1_200, 800, 400, 400, 200, 200};
        for (int i = 0; i < sizes.length; i++) {
            store.addDisk(i + 1, sizes[i] * Store.MIB);
        }
        store.fill(385, ExtentKind.erasureCode(Store.THICK, Store.MIB, 2, 2));
        store.runFor(70_000);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private DrainRow drain() {
        final DrainRow preview =
                new MoveQueries(store.queries()).drain(List.of(1)).getFirst();
        assertThat(preview.feasible()).isTrue();
        store.server.require(store.server.removeChunk(store.operator, 1));
        store.await("it is empty", () -> store.table.extentsOn(1).isEmpty());
        return preview;
    }

    @Test
    void shouldEndAsPreviewed() {
        final DrainRow preview = drain();
        store.runFor(60_000);

        assertThat(preview.fullestAfterPpm()).isCloseTo(962_500, within(100));
        assertThat(store.table.extentsOn(2).size()).isGreaterThanOrEqualTo(380);
    }

    @Test
    void shouldEndWhileBalanceIsPaused() {
        pauseBalance();

        drain();
    }

    @Test
    void shouldFreeNoMoreSpaceOnceTheDrainIsCancelled() {
        pauseBalance();
        final List<Copy> copies = store.disks.copies;
        copies.clear();
        store.protocol.repositions().maxRunning(1);
        store.server.require(store.server.removeChunk(store.operator, 1));
        store.await(
                "a full chunk frees space",
                () -> copies.stream()
                        .anyMatch(copy ->
                                copy.extent().segments().get(copy.index()).chunk() != 1));

        store.server.require(store.server.cancelRemoval(store.operator, 1));
        copies.clear();
        store.runFor(60_000);

        assertThat(copies.size()).isZero();
    }

    private void pauseBalance() {
        store.server.require(store.server.submit(store.server
                .begin(new PauseRebalanceEncoder(), store.operator)
                .on(BooleanType.TRUE)
                .encodedLength()));
    }
}
