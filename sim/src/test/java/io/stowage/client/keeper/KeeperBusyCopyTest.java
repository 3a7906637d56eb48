package io.stowage.client.keeper;

import static io.stowage.client.keeper.BlockDisks.BLOCKS;
import static io.stowage.client.keeper.BlockDisks.BLOCK_BYTES;
import static io.stowage.client.keeper.PolicyCluster.CODED;
import static io.stowage.client.keeper.PolicyCluster.FAST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Require;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Keeps several writes to one extent open while the real keeper and engine copy it. After every poll, each current
 * segment must hold every acknowledged write.
 */
class KeeperBusyCopyTest {
    private static final long ID = 1;
    private static final int NODES = 6;
    private static final int MAX_OPEN_WRITES = 3;
    private static final int MAX_WRITE_BLOCKS = 2;

    @Test
    void shouldFinishEachKindOfCopyUnderContinuousWrites() {
        try (Run run = new Run(1)) {
            run.until("it is written", () -> run.acknowledged > 100);
            run.markStale(run.extent().currentChunks().getFirst());
            run.measure("refresh", () -> run.extent().currentChunks().size() == 3);

            final int node = run.nodeWithoutSegment();
            run.setPolicy(run.policy.attachedTo(node));
            run.measure("move", () -> run.extent().indexOf(node) >= 0);

            run.setPolicy(ExtentPolicy.of(CODED));
            run.measure("sink", () -> run.extent().kind().equals(CODED));

            final int lost = run.extent().currentChunks().getFirst();
            run.disks.of(lost).isUp = false;
            run.measure("rebuild", () -> run.extent().indexOf(lost) < 0);

            run.setPolicy(ExtentPolicy.of(FAST));
            run.measure("elevation", () -> run.extent().kind().equals(FAST));
        }
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Boolean.getBoolean("tests.long") ? 300 : 8);
    }

    @Tag("sized")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("slow")
    void shouldLoseNoAcknowledgedWriteUnderFaults(final long seed) {
        try (Run run = new Run(seed)) {
            run.disks.failureRate = 0.0002;
            run.saveFailureRate = 0.1;
            for (int i = 0; i < 10_000; i++) {
                if (run.random.nextInt(100) == 0) {
                    run.injectFault();
                }
                run.step();
            }
            run.disks.failureRate = 0;
            run.saveFailureRate = 0;
            run.disks.all.values().forEach(disk -> disk.isUp = true);

            run.until(
                    "all is repaired",
                    () -> run.store.keeper.status().equals(KeeperStatus.SETTLED)
                            && run.extent().currentChunks().size() == 3
                            && run.store.orphans().isEmpty());
            assertThat(run.disks.copiers).anyMatch(copier -> copier.blocksCopied > BLOCKS);
            assertThat(run.store.errors).noneMatch(error -> error.contains("tryWrite") || error.contains("inBlocks"));
        }
    }

    private record Write(
            ExtentWrite permit, int from, int to, long generation, Map<Integer, CompletableFuture<?>> replies) {}

    private static final class Run implements AutoCloseable {
        final Random random;
        final BlockDisks disks;
        final Store store;
        ExtentPolicy policy = ExtentPolicy.of(FAST);
        double saveFailureRate;
        int acknowledged;

        private final List<Write> open = new ArrayList<>();

        /** The last acknowledged value of each block; TORN while a write to it is open, or after one has failed. */
        private final long[] expected = new long[BLOCKS];

        private long lastGeneration;
        private int waitedPolls;
        private int longestWaitPolls;
        private int copyingPolls;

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
                final boolean fails = random.nextDouble() < saveFailureRate;
                if (fails && random.nextBoolean()) {
                    throw new IOException("not stored");
                }
                if (!fails || random.nextBoolean()) {
                    super.save(extent);
                }
                if (fails) {
                    throw new IllegalStateException("the outcome is unknown");
                }
            }
        }

        Run(final long seed) {
            random = new Random(seed);
            disks = new BlockDisks(random);
            store = new Store(0, disks, new Table(), settings -> settings.attachmentDelayNs = 0);
            store.configure(ConfigKey.BALANCE_PERIOD_MS, PolicyCluster.PERIOD_MS);
            store.configure(ConfigKey.TOPOLOGY_STABLE_MS, PolicyCluster.PERIOD_MS);
            store.fastBytes = 50 * Store.MIB;
            for (int i = 0; i < NODES; i++) {
                store.addDisk();
            }
            lastGeneration = store.fill(1, FAST).getFirst().generation();
        }

        Extent extent() {
            return store.extent(ID);
        }

        int nodeWithoutSegment() {
            return disks.all.keySet().stream()
                    .filter(node -> extent().indexOf(node) < 0)
                    .findFirst()
                    .orElseThrow();
        }

        void setPolicy(final ExtentPolicy changed) {
            policy = changed;
            store.keeper.policyChanged(ID);
        }

        boolean markStale(final int chunk) {
            try {
                return store.keeper.markStale(ID, chunk, store.nowNs());
            } catch (final IOException _) {
                return false;
            }
        }

        void injectFault() {
            final Disk disk = disks.of(1 + random.nextInt(NODES));
            disks.all.values().forEach(each -> each.isUp = true);
            switch (random.nextInt(12)) {
                case 0 -> disk.isUp = false;
                case 1 -> disk.incarnation++;
                case 2 -> markStale(disk.chunk);
                case 3 -> store.restartServer(random.nextInt(20_000));
                case 4 -> {
                    open.clear();
                    store.restart(store.table.asOnDisk());
                }
                case 5, 6 -> setPolicy(ExtentPolicy.of(extent().kind().equals(FAST) ? CODED : FAST));
                case 7 -> setPolicy(policy.attachedTo(nodeWithoutSegment()));
                default -> {}
            }
        }

        void measure(final String copy, final BooleanSupplier isDone) {
            longestWaitPolls = 0;
            copyingPolls = 0;
            until(copy, isDone);
            assertThat(disks.copiers.getLast().blocksCopied)
                    .as(copy)
                    .isBetween(BLOCKS + 1, 2 * BLOCKS + 8 + 2 * MAX_OPEN_WRITES * MAX_WRITE_BLOCKS);
            assertThat(longestWaitPolls).as(copy).isBetween(1, copyingPolls / 5);
        }

        void until(final String goal, final BooleanSupplier isReached) {
            for (int i = 0; !isReached.getAsBoolean(); i++) {
                Require.that(i < 20_000, () -> goal + " timed out: " + extent() + store.keeper.status());
                step();
            }
        }

        void step() {
            store.runFor(1);
            copyingPolls += store.keeper.isCopying(ID) ? 1 : 0;
            open.removeIf(this::finish);
            beginWrite();
            final Extent extent = extent();
            for (final int chunk : extent.currentChunks()) {
                final long[] content = disks.content(ID, chunk, extent.kind().tier());
                for (int block = 0; block < BLOCKS; block++) {
                    if (expected[block] != BlockDisks.TORN && content[block] != expected[block]) {
                        throw new AssertionError(
                                "chunk " + chunk + " lacks a write to block " + block + " of " + extent);
                    }
                }
            }
        }

        private void beginWrite() {
            final int from = random.nextInt(BLOCKS);
            final int to = Math.min(BLOCKS, from + 1 + random.nextInt(MAX_WRITE_BLOCKS));
            if (open.size() == MAX_OPEN_WRITES || open.stream().anyMatch(other -> other.from < to && from < other.to)) {
                return;
            }
            // From the last byte of the first block to the first byte of the last.
            final long offset = (from + 1L) * BLOCK_BYTES - 1;
            final ExtentWrite permit =
                    store.keeper.tryWrite(ID, offset, Math.max(1, (to - 1L) * BLOCK_BYTES + 1 - offset));
            waitedPolls = permit == null ? waitedPolls + 1 : 0;
            longestWaitPolls = Math.max(longestWaitPolls, waitedPolls);
            if (permit == null) {
                return;
            }
            final Extent extent = extent();
            final Write write = new Write(permit, from, to, ++lastGeneration, new TreeMap<>());
            Arrays.fill(expected, from, to, BlockDisks.TORN);
            extent.currentChunks()
                    .forEach(chunk -> write.replies.put(chunk, disks.on(chunk, () -> apply(write, extent, chunk))));
            open.add(write);
        }

        /** Does not check the segment's generation, so that a late write can reach the destination of a refresh. */
        private boolean apply(final Write write, final Extent extent, final int chunk) {
            final Disk disk = disks.of(chunk);
            Arrays.fill(disks.content(ID, chunk, extent.kind().tier()), write.from, write.to, write.generation);
            disk.put(extent.kind().tier(), ID, Math.max(disk.generation(extent), write.generation));
            return true;
        }

        private boolean finish(final Write write) {
            if (!write.replies.values().stream().allMatch(CompletableFuture::isDone)) {
                return false;
            }
            if (write.replies.entrySet().stream()
                    .allMatch(reply -> !reply.getValue().isCompletedExceptionally() || markStale(reply.getKey()))) {
                store.table.raise(extent().withGeneration(Math.max(extent().generation(), write.generation)));
                Arrays.fill(expected, write.from, write.to, write.generation);
                acknowledged++;
            }
            write.permit.close();
            return true;
        }

        @Override
        public void close() {
            store.close();
        }
    }
}
