package io.stowage.engine.former;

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
class RebuildRoomTest {
    private static final int TIER = 0;
    private static final int CHUNKS_OF_A_NODE = 4;
    private static final int NODES_OF_A_RACK = 5;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 60, 400})
    void shouldFindWhatIsLeftWithoutEachDomain(final int nodes) {
        final SplittableRandom random = new SplittableRandom(nodes);
        for (int width = 1; width < 9; width += 2) {
            try (TableMemory memory = new TableMemory()) {
                final Site site = new Site(memory, nodes, width);
                final RandomShares shares = new RandomShares(random, nodes * CHUNKS_OF_A_NODE);
                final RebuildRoom room = new RebuildRoom(site.order, site.pools, shares, nodes * CHUNKS_OF_A_NODE);
                for (final boolean nodesApart : new boolean[] {false, true}) {
                    for (int level = -1; level <= TopologyOrder.ZONE; level++) {
                        checkEachDomain(site, room, nodesApart, level);
                    }
                }
            }
        }
    }

    private static void checkEachDomain(
            final Site site, final RebuildRoom room, final boolean nodesApart, final int level) {
        int end;
        for (int start = 0; start < site.order.count(); start = end) {
            end = level < 0 ? start + 1 : site.order.end(start, level);
            room.lose(start, end, true);
            final long expected = room.left(site.pool, TIER, nodesApart);
            room.lose(start, end, false);
            room.sum(site.pool, TIER, nodesApart);

            assertThat(room.leftWithout(start, end, site.pool, TIER, nodesApart))
                    .as("%s without %d to %d, nodes apart: %s", site, start, end, nodesApart)
                    .isEqualTo(expected);
        }
    }

    /** A quadratic scan would block a server with thousands of chunks. */
    @Test
    void shouldLookAtEachChunkAFewTimesOnlyHoweverManyThereAre() {
        final int nodes = 1_000;
        try (TableMemory memory = new TableMemory()) {
            final Site site = new Site(memory, nodes, 3);
            final RandomShares shares = new RandomShares(new SplittableRandom(1), nodes * CHUNKS_OF_A_NODE);
            final WorstLoss worst = new WorstLoss(
                    site.order,
                    site.pools,
                    new PoolFill(site.pools.capacity()),
                    new RebuildRoom(site.order, site.pools, shares, nodes * CHUNKS_OF_A_NODE),
                    shares);

            worst.find(site.pool, TIER, RebuildHeadroom.Level.CHUNK, true);

            assertThat(shares.looks).isLessThan(40L * nodes * CHUNKS_OF_A_NODE);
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
            final ChunkTable chunks = new ChunkTable(memory, nodes * CHUNKS_OF_A_NODE);
            final DomainTable domains = new DomainTable(memory, nodes + 2);
            final UnsafeBuffer name = new UnsafeBuffer(new byte[64]);
            pools = new PoolTable(memory, 1);
            pool = pools.create(1, name, 0);
            pools.width(pool, TIER, width);
            final int zone = domains.create(1, 0, RowTable.NONE, name, 0);
            int rack = RowTable.NONE;
            for (int n = 0; n < nodes; n++) {
                if (n % NODES_OF_A_RACK == 0) {
                    rack = domains.create(2 + n, 1, zone, name, 0);
                }
                final int node = nodeTable.create(n + 1, 0, n + 1);
                nodeTable.place(node, zone, rack, RowTable.NONE);
                for (int c = 0; c < CHUNKS_OF_A_NODE; c++) {
                    chunks.create(1 + n * CHUNKS_OF_A_NODE + c, node, c + 1, pool);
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
    private static final class RandomShares implements RebuildRoom.Shares {
        private static final long SIZE = 1_000_000;

        private final long[] held;
        private final boolean[] takes;
        private long looks;

        RandomShares(final SplittableRandom random, final int chunks) {
            held = random.longs(chunks, 0, SIZE / 2).toArray();
            takes = new boolean[chunks];
            for (int i = 0; i < chunks; i++) {
                takes[i] = random.nextInt(10) > 0;
            }
        }

        @Override
        public boolean takes(final int chunk, final int tier) {
            looks++;
            return takes[chunk];
        }

        @Override
        public long room(final int chunk, final int tier) {
            return SIZE - held[chunk];
        }

        @Override
        public long held(final int chunk, final int tier) {
            return held[chunk];
        }
    }
}
