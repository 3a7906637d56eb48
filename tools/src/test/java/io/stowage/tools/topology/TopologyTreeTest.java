package io.stowage.tools.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.common.text.OutputStyle;
import io.stowage.tools.cli.Table;
import io.stowage.tools.topology.TopologyTree.Branch;
import io.stowage.tools.topology.TopologyTree.Depth;
import io.stowage.tools.topology.TopologyTree.Leaf;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the tree that {@code stowage topology show} prints, including nodes with and without a brick, and nodes without
 * chunks.
 */
class TopologyTreeTest {
    private static final long TIB = 1L << 40;
    private static final NodeRow IN_BRICK = node(1, "n1", "b1", false);
    private static final NodeRow IN_RACK = node(2, "n2", "", false);
    private static final NodeRow EMPTY = node(3, "", "", true);
    private static final List<Leaf> LEAVES = List.of(
            new Leaf(IN_BRICK, chunk(1, 1, Health.HEALTHY)),
            new Leaf(IN_RACK, chunk(2, 2, Health.LOST)),
            new Leaf(IN_RACK, chunk(3, 2, Health.HEALTHY)),
            new Leaf(EMPTY, null));

    @Test
    void shouldDrawEveryLevel() {
        final List<Branch> lines = TopologyTree.of(LEAVES, Depth.CHUNK, branches -> branches);

        assertThat(Table.of(lines, TopologyTree.COLUMNS, OutputStyle.PLAIN).indent(1))
                .isEqualTo("""
                  NAME                NODES  CHUNKS  STATE        CAPACITY  ALLOCATED    FULL
                  zone z1                 3       3  1 LOST          3 TiB    1.5 TiB  50.0 %
                    rack r1               3       3  1 LOST          3 TiB    1.5 TiB  50.0 %
                      brick b1            1       1  HEALTHY         1 TiB    512 GiB  50.0 %
                        node n1           1       1  HEALTHY         1 TiB    512 GiB  50.0 %
                          chunk 1 :1      1       1  HEALTHY         1 TiB    512 GiB  50.0 %
                      node 10.0.0.3       1       0  MAINTENANCE       0 B        0 B       -
                      node n2             1       2  1 LOST          2 TiB      1 TiB  50.0 %
                        chunk 2 :2        1       1  LOST            1 TiB    512 GiB  50.0 %
                        chunk 3 :3        1       1  HEALTHY         1 TiB    512 GiB  50.0 %
                """);
    }

    @Test
    void shouldStopAtTheGivenDepth() {
        assertThat(TopologyTree.of(LEAVES, Depth.RACK, branches -> branches))
                .extracting(Branch::name)
                .containsExactly("zone z1", "rack r1");
    }

    @Test
    void shouldSortChildrenOfTheSameParent() {
        assertThat(TopologyTree.of(LEAVES, Depth.NODE, List::reversed))
                .extracting(Branch::name)
                .containsExactly("zone z1", "rack r1", "brick b1", "node n1", "node n2", "node 10.0.0.3");
    }

    @Test
    void shouldSortNumbersInNamesNumerically() {
        final List<Leaf> leaves = List.of(
                new Leaf(node(1, "node10", "", false), chunk(10, 1, Health.HEALTHY)),
                new Leaf(node(1, "node10", "", false), chunk(9, 1, Health.HEALTHY)),
                new Leaf(node(2, "Node9", "", false), null),
                new Leaf(node(3, "node", "", false), null));

        assertThat(TopologyTree.of(leaves, Depth.CHUNK, branches -> branches))
                .extracting(Branch::name)
                .endsWith("node node", "node Node9", "node node10", "chunk 9 :9", "chunk 10 :10");
    }

    private static NodeRow node(final int id, final String name, final String brick, final boolean isInMaintenance) {
        return new NodeRow(id, name, "10.0.0." + id, "z1", "r1", brick, 1, isInMaintenance, 0);
    }

    private static ChunkRow chunk(final int id, final int node, final Health health) {
        return new ChunkRow(
                id, node, 1, "", id, AdminState.IN_USE, health, Isolation.NONE, 1, 1, TIB, TIB / 2, 0, 0, 0);
    }
}
