package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.MemoryDisks.Disk;
import io.stowage.codecs.ConfigKey;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random faults beside random writes and balance: no answered write is ever lost, and in the end table, disks and server agree. */
@Tag("sized")
class KeeperHistoryTest {
    private static final int STEPS = 400;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Boolean.getBoolean("tests.long") ? 500 : 6);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldLoseNothing(final long seed) throws IOException {
        final Random random = new Random(seed);
        try (Store store = new Store(9, random)) {
            store.fill(15, Store.REPLICAS);
            store.fill(5, ExtentKind.erasureCode(Store.THICK, Store.MIB, 3, 2));
            // So few extents are never far off: balance has to be touchy.
            store.configure(ConfigKey.BALANCE_START_PPM, 0);
            store.configure(ConfigKey.BALANCE_PERIOD_MS, 2_000);
            store.configure(ConfigKey.TOPOLOGY_STABLE_MS, 0);
            for (int step = 0; step < STEPS; step++) {
                if (step % (STEPS / 3 + 1) == 0) {
                    store.addDisk();
                }
                use(store, random);
                if (random.nextInt(8) == 0) {
                    hurt(store, random);
                }
                store.pass(random.nextInt(10) == 0 ? 10_000 : 200);
                for (final Extent extent : store.table.extents()) {
                    assertThat(store.goodSegments(extent))
                            .as("step %d: %s", step, extent)
                            .isGreaterThanOrEqualTo(extent.kind().needed());
                }
            }
            store.connect();
            store.disks.all.values().forEach(disk -> {
                disk.isUp = true;
                disk.refusesWrites = false;
                store.server.cancelRemoval(store.operator, disk.chunk);
            });
            store.pass(30_000);
            store.table.extents().forEach(extent -> store.write(extent.id()));
            store.awaitOrder();
            assertThat(store.disks.copies).hasSizeGreaterThan(10);
            assertThat(store.askedForBalance).isPositive();
        }
    }

    private static void use(final Store store, final Random random) throws IOException {
        final List<Extent> extents = List.copyOf(store.table.extents());
        final long id = extents.get(random.nextInt(extents.size())).id();
        final int what = random.nextInt(20);
        if (what == 0) {
            final var _ = store.allocate(Store.REPLICAS);
        } else if (what == 1 && extents.size() > 10) {
            store.delete(id);
        } else {
            store.write(id);
        }
    }

    private static void hurt(final Store store, final Random random) {
        final Disk disk = store.disks.of(1 + random.nextInt(store.disks.all.size()));
        switch (random.nextInt(12)) {
            case 0, 1 -> disk.isUp = false;
            case 2 -> disk.refusesWrites = true;
            case 3 -> store.server.removeChunk(store.operator, disk.chunk);
            case 4 -> store.restart(store.table.asOnDisk());
            case 5 -> store.disconnect();
            case 6 -> {
                // Of two disks that are emptied at once, both may have the last two replicas.
                if (store.table.extents().stream()
                                .allMatch(extent -> store.goodSegments(extent)
                                        > extent.kind().needed())
                        && store.table.extents().stream().noneMatch(extent -> store.keeper.isCopying(extent.id()))) {
                    disk.files.clear();
                }
            }
            default -> {
                store.connect();
                for (final Disk each : store.disks.all.values()) {
                    if (random.nextInt(3) == 0) {
                        each.isUp = true;
                        each.refusesWrites = false;
                        store.server.cancelRemoval(store.operator, each.chunk);
                    }
                }
            }
        }
    }
}
