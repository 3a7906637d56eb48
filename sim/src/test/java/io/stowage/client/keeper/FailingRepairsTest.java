package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that urgent repairs which keep failing leave room for less urgent copies, and are still retried. */
class FailingRepairsTest {
    private static final int LOST_CHUNK = 1;

    private final Set<Long> unreadable = new HashSet<>();
    private int failsAfterMs;
    private int acceptedCopies = Integer.MAX_VALUE;
    private int runningCopies;

    private final MemoryDisks disks = new MemoryDisks(new Random(1)) {
        @Override
        public CompletableFuture<Long> copy(final Copy copy) {
            if (unreadable.contains(copy.extent().id()) || runningCopies >= acceptedCopies) {
                return pause(failsAfterMs).thenCompose(_ -> CompletableFuture.failedFuture(new IOException("failed")));
            }
            runningCopies++;
            return super.copy(copy).whenComplete((_, _) -> runningCopies--);
        }
    };

    private final Store store = new Store(4, disks, new MemoryTable(), settings -> {
        settings.maxCopies = 4;
        settings.balances = false;
    });

    @AfterEach
    void close() {
        store.close();
    }

    @ParameterizedTest(name = "{0} extents, a copy each {1} s")
    @CsvSource({"16, 5", "3, 20"})
    void shouldLeavePartOfTheCapToOtherRebuilds(final int failing, final int secondsPerCopy) throws IOException {
        store.configure(ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE, Store.MIB / secondsPerCopy);

        assertOthersAreRebuilt(failing);
    }

    @Test
    void shouldLeaveSomeOfTheKeepersCopiesToOtherRebuilds() throws IOException {
        failsAfterMs = 20_000;

        assertOthersAreRebuilt(8);
    }

    @Test
    void shouldNotPauseRepairsThatFailBecauseTheDaemonsAreBusy() {
        store.fill(100, Store.REPLICAS);
        store.configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 2);
        acceptedCopies = 1;
        failsAfterMs = 300;
        disks.extraDelayMs = 2_000;
        disks.of(LOST_CHUNK).isUp = false;
        store.await("the rebuild begins", () -> runningCopies > 0);

        for (int missing = store.table.extentsOn(LOST_CHUNK).size(); missing > 0; ) {
            final int before = missing;
            store.runFor(20_000);
            missing = store.table.extentsOn(LOST_CHUNK).size();
            assertThat(missing).as("missing segments after another 20 s").isLessThan(before);
        }
    }

    private void assertOthersAreRebuilt(final int failing) throws IOException {
        store.fill(40, Store.REPLICAS);
        // With two replicas, the loss leaves these without redundancy, so they go first.
        while (unreadable.size() < failing) {
            final Extent extent = store.fill(1, ExtentKind.replicas(Store.THICK, Store.MIB, 2))
                    .getFirst();
            if (extent.indexOf(LOST_CHUNK) >= 0) {
                unreadable.add(extent.id());
            } else {
                store.delete(extent.id());
            }
        }

        disks.of(LOST_CHUNK).isUp = false;

        store.await(
                "only the unreadable extents are left",
                () -> store.table.extents().stream()
                        .allMatch(extent -> extent.indexOf(LOST_CHUNK) < 0 || unreadable.contains(extent.id())));
        assertThat(store.keeper.status().repairs()).isGreaterThanOrEqualTo(failing);

        unreadable.clear();
        store.awaitConsistent();
    }
}
