package io.stowage.engine.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.candidate.PoolFill;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the rebuild space left after losing a failure domain is the same whether computed incrementally or by
 * scanning all chunks.
 */
class RebuildSpaceTest {
    private static final int TIER = 0;
    private static final int CHUNKS_PER_NODE = 4;
    private static final int NODES_PER_RACK = 5;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 60, 400})
    void shouldMatchAFullScanForEachLostDomain(final int nodes) {
        final SplittableRandom random = new SplittableRandom(nodes);
        for (int width = 1; width < 9; width += 2) {
            try (TableMemory memory = new TableMemory()) {
                final Site site = new Site(memory, nodes, width);
                final RandomChunkSpace chunkSpace = new RandomChunkSpace(random, nodes * CHUNKS_PER_NODE);
                final RebuildSpace rebuildSpace =
                        new RebuildSpace(site.order, site.pools, chunkSpace, nodes * CHUNKS_PER_NODE);
                for (final boolean nodesApart : new boolean[] {false, true}) {
                    for (int level = -1; level <= TopologyOrder.ZONE; level++) {
                        checkEachDomain(site, rebuildSpace, nodesApart, level);
                    }
                }
            }
        }
    }

    private static void checkEachDomain(
            final Site site, final RebuildSpace rebuildSpace, final boolean nodesApart, final int level) {
        int end;
        for (int start = 0; start < site.order.count(); start = end) {
            end = level < 0 ? start + 1 : site.order.end(start, level);
            rebuildSpace.markLost(start, end, true);
            final long expected = rebuildSpace.left(site.pool, TIER, nodesApart);
            rebuildSpace.markLost(start, end, false);
            rebuildSpace.sum(site.pool, TIER, nodesApart);

            assertThat(rebuildSpace.leftWithout(start, end, site.pool, TIER, nodesApart))
                    .as("%s without %d to %d, nodes apart: %s", site, start, end, nodesApart)
                    .isEqualTo(expected);
        }
    }

    /** A quadratic scan would block a server with thousands of chunks. */
    @Test
    void shouldVisitEachChunkABoundedNumberOfTimes() {
        final int nodes = 1_000;
        try (TableMemory memory = new TableMemory()) {
            final Site site = new Site(memory, nodes, 3);
            final RandomChunkSpace chunkSpace = new RandomChunkSpace(new SplittableRandom(1), nodes * CHUNKS_PER_NODE);
            final WorstLoss worst = new WorstLoss(
                    site.order,
                    site.pools,
                    new PoolFill(site.pools.capacity()),
                    new RebuildSpace(site.order, site.pools, chunkSpace, nodes * CHUNKS_PER_NODE),
                    chunkSpace);

            worst.find(site.pool, TIER, RebuildHeadroom.Level.CHUNK, true);

            assertThat(chunkSpace.visits).isLessThan(40L * nodes * CHUNKS_PER_NODE);
        }
    }

    /** A topology with one zone, five nodes per rack and four chunks per node. */
    private static final class Site {
        private final TopologyOrder order;
        private final PoolTable pools;
        private final int pool;
        private final int width;

        Site(final TableMemory memory, final int nodes, final int width) {
            this.width = width;
            final NodeTable nodeTable = new NodeTable(memory, nodes);
            final ChunkTable chunks = new ChunkTable(memory, nodes * CHUNKS_PER_NODE);
            final DomainTable domains = new DomainTable(memory, nodes + 2);
            final UnsafeBuffer name = new UnsafeBuffer(new byte[64]);
            pools = new PoolTable(memory, 1);
            pool = pools.create(1, name, 0);
            pools.width(pool, TIER, width);
            final int zone = domains.create(1, 0, RowTable.NONE, name, 0);
            int rack = RowTable.NONE;
            for (int n = 0; n < nodes; n++) {
                if (n % NODES_PER_RACK == 0) {
                    rack = domains.create(2 + n, 1, zone, name, 0);
                }
                final int node = nodeTable.create(n + 1, 0, n + 1);
                nodeTable.place(node, zone, rack, RowTable.NONE);
                for (int c = 0; c < CHUNKS_PER_NODE; c++) {
                    chunks.create(1 + n * CHUNKS_PER_NODE + c, node, c + 1, pool);
                }
            }
            order = new TopologyOrder(memory, chunks, nodeTable, domains, 1);
            order.build();
        }

        @Override
        public String toString() {
            return order.count() + " chunks, extents of " + width;
        }
    }

    /** Chunks of equal size with random usage. About a tenth accept no segments. */
    private static final class RandomChunkSpace implements RebuildSpace.ChunkSpace {
        private static final long SIZE = 1_000_000;

        private final long[] held;
        private final boolean[] takes;
        private long visits;

        RandomChunkSpace(final SplittableRandom random, final int chunks) {
            held = random.longs(chunks, 0, SIZE / 2).toArray();
            takes = new boolean[chunks];
            for (int i = 0; i < chunks; i++) {
                takes[i] = random.nextInt(10) > 0;
            }
        }

        @Override
        public boolean takes(final int chunk, final int tier) {
            visits++;
            return takes[chunk];
        }

        @Override
        public long freeBytes(final int chunk, final int tier) {
            return SIZE - held[chunk];
        }

        @Override
        public long held(final int chunk, final int tier) {
            return held[chunk];
        }
    }
}
