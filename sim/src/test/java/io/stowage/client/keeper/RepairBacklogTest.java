package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.keeper.internal.Keeper;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Role;
import io.stowage.sim.store.Store;
import java.lang.management.ManagementFactory;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests rebuilds with more missing segments than the keeper keeps jobs for. */
@Tag("sized")
@Tag("slow")
class RepairBacklogTest {
    private static final boolean IS_LONG = Boolean.getBoolean("tests.long");
    private static final int DISKS_PER_NODE = 6;
    private static final int EXTENTS = 30_000;
    private static final long SEGMENT_BYTES = 4_096;
    private static final ExtentKind KIND = ExtentKind.replicas(Store.THICK, SEGMENT_BYTES, 3);

    /** The queued and the stalled jobs, with a margin for those that wait for their check. */
    private static final int MAX_REQUESTS = 13_000;

    private static final long MAX_HEAP_GROWTH_BYTES = 50L << 20;

    /** A table and its disks, in arrays of a fixed size, so that any growth of the heap is the keeper's. */
    private static final class FlatStore implements ExtentTable, Disks {
        private final byte[] chunks;

        /** For each extent, a bit for every chunk that stores it. */
        private final long[] stored;

        private Function<Copy, @Nullable CompletableFuture<Long>> fault = _ -> null;
        private int copies;

        FlatStore(final int extents, final int nodes) {
            chunks = new byte[3 * extents];
            stored = new long[extents];
            final Random random = new Random(1);
            final List<Integer> order =
                    new ArrayList<>(IntStream.range(0, nodes).boxed().toList());
            for (int id = 0; id < extents; id++) {
                Collections.shuffle(order, random);
                for (int i = 0; i < 3; i++) {
                    chunks[3 * id + i] = (byte) (1 + order.get(i) * DISKS_PER_NODE + random.nextInt(DISKS_PER_NODE));
                    stored[id] |= 1L << chunks[3 * id + i];
                }
            }
        }

        /** Returns the number of extents that have this many segments on the first {@code nodes} nodes. */
        int countWith(final int segments, final int nodes) {
            int extents = 0;
            for (int id = 0; id < stored.length; id++) {
                int found = 0;
                for (int i = 0; i < 3; i++) {
                    found += chunks[3 * id + i] <= nodes * DISKS_PER_NODE ? 1 : 0;
                }
                extents += found == segments ? 1 : 0;
            }
            return extents;
        }

        @Override
        public Collection<Extent> extents() {
            return new AbstractList<>() {
                @Override
                public Extent get(final int index) {
                    return load(index);
                }

                @Override
                public int size() {
                    return stored.length;
                }
            };
        }

        @Override
        public @Nullable Extent extent(final long id) {
            return load((int) id);
        }

        private Extent load(final int id) {
            final List<Segment> segments = List.of(
                    new Segment(chunks[3 * id], false),
                    new Segment(chunks[3 * id + 1], false),
                    new Segment(chunks[3 * id + 2], false));
            return new Extent(id, KIND, 1, segments);
        }

        @Override
        public void save(final Extent extent) {
            for (int i = 0; i < 3; i++) {
                assertThat(extent.segments().get(i).isStale()).isFalse();
                chunks[3 * (int) extent.id() + i] =
                        (byte) extent.segments().get(i).chunk();
            }
        }

        @Override
        public void remove(final long id) {
            throw new AssertionError("nothing is deleted");
        }

        @Override
        public boolean wasDeleted(final long id) {
            return false;
        }

        @Override
        public CompletableFuture<Long> copy(final Copy copy) {
            final CompletableFuture<Long> faulty = fault.apply(copy);
            if (faulty != null) {
                return faulty;
            }
            copies++;
            stored[(int) copy.extent().id()] |= 1L << copy.destination().id();
            return CompletableFuture.completedFuture(1L);
        }

        @Override
        public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
            return CompletableFuture.completedFuture(IntStream.range(0, stored.length)
                    .filter(id -> (stored[id] >> chunk.id() & 1) == 1)
                    .mapToObj(id -> new StoredSegment(id, chunk.id(), 1))
                    .toList());
        }

        @Override
        public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
            stored[(int) extent] &= ~(1L << chunk.id());
            return CompletableFuture.completedFuture(null);
        }
    }

    private final Store store = new Store(0, new Random(1));
    private int mostRequests;

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void shouldRebuildALargeNodeInLittleMemory() {
        // given
        final FlatStore table = start(IS_LONG ? 800_000 : EXTENTS, 4);
        final int missing = table.countWith(1, 1);
        final long heapBefore = usedHeap();

        // when
        loseWithoutSlots(1);

        // then
        run(() -> recovery().missingOneLeft() == missing);
        assertThat(store.keeper.status().repairs()).isEqualTo(missing);
        assertThat(recovery().slotsNeeded()).isEqualTo(2L * missing);
        store.configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 32);
        for (int quarter = 1; quarter <= 4; quarter++) {
            assertThat(usedHeap() - heapBefore).isLessThan(MAX_HEAP_GROWTH_BYTES);
            final long copies = (long) missing * quarter / 4;
            run(() -> table.copies >= copies);
        }
        run(() -> store.keeper.status().repairs() == 0 && recovery().missing() == 0);
        assertThat(table.countWith(1, 1)).isZero();
        assertThat(table.copies).isEqualTo(missing);
        assertThat(mostRequests).isLessThan(MAX_REQUESTS);
    }

    @Test
    void shouldRebuildTheMostEndangeredExtentsFirst() {
        // given
        final FlatStore table = start(2 * EXTENTS, 6);
        final int endangered = table.countWith(2, 2);
        final int others = table.countWith(1, 2);
        loseWithoutSlots(2);
        run(() -> recovery().missingAtRisk() == endangered && recovery().missingOneLeft() == others);

        // when
        store.configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 32);
        run(() -> table.copies >= endangered + endangered / 20);

        // then
        assertThat(table.countWith(2, 2)).isZero();
        run(() -> store.keeper.status().repairs() == 0);
        assertThat(table.copies).isEqualTo(2 * endangered + others);
        assertThat(mostRequests).isLessThan(MAX_REQUESTS);
    }

    @Test
    void shouldCountRefusedRebuildsWithoutJobsAndResumeThem() {
        // given
        final FlatStore table = start(EXTENTS, 3);
        loseWithoutSlots(1);
        store.configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 32);
        run(() -> recovery().waitingForSpace() > EXTENTS - 100);
        // The last extents are still being planned.
        store.runFor(5_000);
        assertThat(recovery().missing()).isEqualTo(EXTENTS);
        assertThat(mostRequests).isLessThan(MAX_REQUESTS);

        // when
        addNode(4, EXTENTS);

        // then
        run(() -> store.keeper.status().repairs() == 0);
        assertThat(table.copies).isEqualTo(EXTENTS);
    }

    @Test
    void shouldReportEveryLostExtent() {
        final FlatStore table = start(EXTENTS, 4);
        final int lost = table.countWith(3, 3);
        store.configure(ConfigKey.MASS_FAILURE_HOLD_MS, 0);

        loseWithoutSlots(3);

        run(() ->
                new ManagerQueries(store.queries()).obstacles().stream().anyMatch(row -> row.unrecoverable() == lost));
        assertThat(store.keeper.lostExtents()).hasSize(lost);
    }

    @Test
    @Tag("long")
    void shouldNotLetFailingCopiesShutOutTheOthers() {
        // given
        final FlatStore table = start(EXTENTS, 4);
        final int missing = table.countWith(1, 1);
        table.fault = copy -> copy.extent().id() % 2 == 0
                ? CompletableFuture.failedFuture(new IllegalStateException("a test's fault"))
                : null;
        loseWithoutSlots(1);

        // when
        store.configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 32);

        // then
        run(() -> table.copies > missing * 48 / 100);
        table.fault = _ -> null;
        run(() -> store.keeper.status().repairs() == 0);
        assertThat(table.copies).isEqualTo(missing);
    }

    private FlatStore start(final int extents, final int nodes) {
        final FlatStore table = new FlatStore(extents, nodes);
        for (int node = 1; node <= nodes; node++) {
            addNode(node, extents);
        }
        store.disconnect();
        store.settings.maxCopies = 256;
        store.settings.balances = false;
        store.settings.compareIntervalNs = Long.MAX_VALUE / 4;
        store.keeper = new Keeper(table, table, store.settings, _ -> {});
        store.protocol = ManagerProtocol.create(
                new ExtentSettings(),
                store.keeper.ledger(),
                new CommandIdentity(Role.EXTENT_MANAGER, Store.EM, 1_000).cluster(1, 2),
                store.keeper.events());
        store.keeper.attach(store.protocol);
        store.connect();
        // The first comparison of the disks with the table takes a poll for every few hundred segments.
        store.runFor(30_000 + 3L * extents);
        return table;
    }

    private void addNode(final int node, final int extents) {
        for (int disk = 0; disk < DISKS_PER_NODE; disk++) {
            store.addDisk(node, Math.max(1L << 30, extents * SEGMENT_BYTES));
        }
    }

    /** Loses the first nodes. No copy starts until the test gives the chunks slots again. */
    private void loseWithoutSlots(final int nodes) {
        store.configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 0);
        store.configure(ConfigKey.MASS_FAILURE_HOLD_MS, 0);
        for (int chunk = 1; chunk <= nodes * DISKS_PER_NODE; chunk++) {
            store.disks.of(chunk).isUp = false;
        }
    }

    private void run(final BooleanSupplier isDone) {
        for (int seconds = 0; !isDone.getAsBoolean(); seconds++) {
            assertThat(seconds)
                    .as(() -> store.keeper.status() + ", " + recovery())
                    .isLessThan(IS_LONG ? 20_000 : 3_000);
            store.runFor(1_000);
            mostRequests = Math.max(mostRequests, store.protocol.repositions().size());
        }
    }

    private RecoveryRow recovery() {
        return new ManagerQueries(store.queries()).recovery().getFirst();
    }

    private static long usedHeap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
