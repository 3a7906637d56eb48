package io.stowage.sim.protocol;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.Cluster;
import io.stowage.model.placement.PreferenceRules;
import io.stowage.model.space.KeepAlive;
import io.stowage.model.space.RowKey;
import io.stowage.model.space.SpaceModel;
import io.stowage.sim.model.LicenceModel;
import io.stowage.sim.model.TopologyModel;
import io.stowage.sim.model.WidthModel;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.TouchedChunks;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the simulator's check of placement preferences when segments may share a node and all nodes are in one brick.
 */
class PreferenceCheckTest {
    private static final long MIB = 1 << 20;
    private static final int FIRST_NODE = 1;
    private static final int SECOND_NODE = 2;

    private final SpaceModel model = new SpaceModel();
    private final TopologyModel topology = new TopologyModel();

    @BeforeEach
    void build() {
        topology.place(FIRST_NODE, "z1", "r1", "b1");
        topology.place(SECOND_NODE, "z1", "r1", "b1");
        model.configure(ConfigKey.EXTENT_BYTES, 256 * MIB);
        model.configure(ConfigKey.HEADROOM_NEW_PPM, 0);
        model.configure(ConfigKey.HIGH_WATER_PPM, 900_000);
        model.configure(ConfigKey.LOCALITY_LOAD_PPM, 700_000);
        capacity(1, 200 * MIB);
        capacity(2, 200 * MIB);
        capacity(3, 100 * MIB);
    }

    @Test
    void shouldPreferAnotherNodeToMoreFreeSpace() {
        // given: a segment on chunk 1; chunk 2 is on the same node and has more free space than chunk 3
        final Cluster cluster = cluster();
        final PreferenceCheck check = beside(1, cluster);
        final List<Chunk> feasible = List.of(cluster.chunk(2), cluster.chunk(3));

        // when, then
        assertThatCode(() -> check.check(feasible, cluster.chunk(3))).doesNotThrowAnyException();
        assertThatThrownBy(() -> check.check(feasible, cluster.chunk(2)))
                .isInstanceOf(InvariantBroken.class)
                .hasMessageContaining("better by free space, zone and spread are [3]");
    }

    private static PreferenceCheck beside(final int placed, final Cluster cluster) {
        final RowKey anywhere = new RowKey(0, Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
        final DecodedItem wanted = new DecodedItem(
                anywhere, 2, 0, 1, 50 * MIB, 1, false, true, false, false, 0, 0, 0, List.of(), List.of());
        return new PreferenceCheck(new PreferenceRules(cluster, wanted.request(50 * MIB, 0), List.of(placed)), wanted);
    }

    private Cluster cluster() {
        return new GrantCheck(model, new LicenceModel(), topology, new WidthModel(), new TouchedChunks())
                .cluster(Map.of(1, chunk(FIRST_NODE), 2, chunk(FIRST_NODE), 3, chunk(SECOND_NODE)));
    }

    private static EngineView.ChunkRow chunk(final int node) {
        return new EngineView.ChunkRow(node, 1, AdminState.IN_USE, Health.HEALTHY, Isolation.NONE, 100);
    }

    private void capacity(final int chunk, final long bytes) {
        model.keepAlive(
                new KeepAlive(chunk, chunk, -1, Map.of(Tier.CAPACITY, new KeepAlive.TierReading(bytes, 0, 0, 0))));
    }
}
