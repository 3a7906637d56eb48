package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.keeper.internal.Keeper;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.Role;
import io.stowage.sim.store.Store;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the work of one poll does not grow with the table. Work is counted as calls to the table and extents that
 * it returns.
 */
@Tag("sized")
@Tag("slow")
class KeeperPollTest {
    private static final int CHUNKS = 6;
    private static final long SEGMENT_BYTES = 4_096;
    private static final ExtentKind KIND = ExtentKind.replicas(Store.THICK, SEGMENT_BYTES, 3);
    private static final int SMALL = Boolean.getBoolean("tests.long") ? 100_000 : 4_000;

    /**
     * A table that counts its calls, together with its disks. Like tables written for the first releases, it has no
     * index by chunk. Copies never complete.
     */
    private static final class CountingStore implements ExtentTable, Disks {
        private final Map<Long, Extent> extents = new HashMap<>();
        private long work;
        private int listings;
        private int copies;
        private int wipedChunk;

        CountingStore(final int size) {
            for (int id = 0; id < size; id++) {
                final int first = id;
                final List<Segment> segments = IntStream.range(0, 3)
                        .mapToObj(i -> new Segment(1 + (first + i) % CHUNKS, false))
                        .toList();
                extents.put((long) id, new Extent(id, KIND, 1, segments));
            }
        }

        @Override
        public Collection<Extent> extents() {
            work += extents.size();
            return extents.values();
        }

        @Override
        public @Nullable Extent extent(final long id) {
            work++;
            return extents.get(id);
        }

        @Override
        public void save(final Extent extent) {
            work++;
            extents.put(extent.id(), extent);
        }

        @Override
        public void remove(final long id) {
            throw new AssertionError("nothing is deleted");
        }

        @Override
        public boolean wasDeleted(final long id) {
            work++;
            return false;
        }

        @Override
        public CompletableFuture<Long> copy(final Copy copy) {
            copies++;
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
            listings++;
            return CompletableFuture.completedFuture(extents.values().stream()
                    .filter(extent -> chunk.id() != wipedChunk && extent.indexOf(chunk.id()) >= 0)
                    .map(extent -> new StoredSegment(extent.id(), chunk.id(), 1))
                    .toList());
        }

        @Override
        public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
            throw new AssertionError("nothing is deleted");
        }
    }

    /** Returns the most work done in one poll during each phase: startup, balancing, a wiped disk and a drain. */
    private static Map<String, Long> maxWorkPerPoll(final int size) {
        final CountingStore table = new CountingStore(size);
        final Map<String, Long> maxWork = new HashMap<>();
        try (Store store = new Store(0, new Random(1))) {
            for (int node = 1; node <= CHUNKS; node++) {
                store.addDisk(node, size * SEGMENT_BYTES);
            }
            store.disconnect();
            store.settings.maxCopies = 16;
            store.settings.compareIntervalNs = Long.MAX_VALUE / 4;
            store.keeper = new Keeper(table, table, store.settings, _ -> {});
            store.protocol = ManagerProtocol.create(
                    new ExtentSettings(),
                    store.keeper.ledger(),
                    new CommandIdentity(Role.EXTENT_MANAGER, Store.EM, 1_000).cluster(1, 2),
                    store.keeper.events());
            store.keeper.attach(store.protocol);
            store.connect();

            maxWork.put("start", run(store, table, size, () -> table.listings == CHUNKS));
            store.addDisk(CHUNKS + 1, size * SEGMENT_BYTES);
            maxWork.put("balance", run(store, table, size, () -> table.copies > 0));
            table.wipedChunk = 1;
            store.disks.of(1).incarnation++;
            maxWork.put(
                    "wiped disk",
                    run(store, table, size, () -> store.keeper.status().stale() == size / 2));
            store.server.require(store.server.removeChunk(store.operator, 4));
            maxWork.put(
                    "drain", run(store, table, size, () -> store.keeper.status().repairs() >= size - 20));
        }
        return maxWork;
    }

    /**
     * Polls until a condition holds, and then for as long as a disk comparison may take. Returns the most work done in
     * one poll.
     */
    private static long run(
            final Store store, final CountingStore table, final int size, final BooleanSupplier isDone) {
        long maxWork = 0;
        int left = size / 100;
        for (int polls = 0; left > 0; polls++) {
            assertThat(polls).as("the episode ends").isLessThan(20_000 + size / 10);
            table.work = 0;
            store.runFor(100);
            maxWork = Math.max(maxWork, table.work);
            left -= isDone.getAsBoolean() ? 1 : 0;
        }
        return maxWork;
    }

    @Test
    void shouldDoNoMoreInAPollWithTenTimesTheExtents() {
        final Map<String, Long> small = maxWorkPerPoll(SMALL / 6 * 6);
        final Map<String, Long> large = maxWorkPerPoll(10 * SMALL / 6 * 6);

        assertThat(large)
                .allSatisfy((phase, work) -> assertThat(work)
                        .as(phase)
                        .isPositive()
                        .isLessThanOrEqualTo(2 * small.getOrDefault(phase, 0L))
                        .isLessThan(2_500));
    }
}
