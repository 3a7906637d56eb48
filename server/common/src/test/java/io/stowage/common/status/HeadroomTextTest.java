package io.stowage.common.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.FailureDomain;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Tier;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.PoolLayouts;
import io.stowage.server.health.WorstLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the status text that says which losses a pool could rebuild, and how much new data it accepts. */
class HeadroomTextTest {
    private static final long GIB = 1L << 30;
    private static final int NODES = 4;

    /** Unless a test changes these fields, the pool is half full and has four nodes with one 1000 GiB chunk each. */
    private long allocatedGib = 2_000;

    private long newGib = 1_600;
    private long headroomGib = 200;
    private int nodes = NODES;
    private int losable = 1;
    private FailureDomain configured = FailureDomain.CHUNK;

    private HeadroomRow headroomRow() {
        return new HeadroomRow(
                1_000 * GIB * nodes,
                allocatedGib * GIB,
                (newGib + headroomGib) * GIB,
                headroomGib * GIB,
                newGib * GIB,
                1,
                nodes,
                nodes,
                nodes,
                nodes,
                1,
                losable,
                losable,
                losable,
                losable,
                0,
                Tier.CAPACITY,
                headroomGib == 0 ? FailureDomain.NONE : configured,
                configured,
                "default");
    }

    private static LossRow loss(final long heldGib, final long rebuiltGib, final long missingGib) {
        return loss(heldGib, rebuiltGib, missingGib, FailureDomain.CHUNK);
    }

    private static LossRow loss(
            final long heldGib, final long rebuiltGib, final long missingGib, final FailureDomain domain) {
        return new LossRow(heldGib * GIB, rebuiltGib * GIB, missingGib * GIB, 3, 3, domain, 1, Tier.CAPACITY);
    }

    private static Fleet fleet(final int nodes) {
        return new Fleet(
                IntStream.rangeClosed(1, nodes)
                        .mapToObj(id -> new ChunkRow(
                                id,
                                id,
                                1,
                                "10.0.0." + id,
                                10_201,
                                AdminState.IN_USE,
                                Health.HEALTHY,
                                Isolation.NONE,
                                1,
                                1,
                                1_000 * GIB,
                                0,
                                0,
                                0,
                                0))
                        .toList(),
                IntStream.rangeClosed(1, nodes)
                        .mapToObj(id -> new NodeRow(id, "n" + id, "10.0.0." + id, "z1", "r" + id, "", 1, false, 0))
                        .toList(),
                List.of());
    }

    private List<String> linesFor(final LossRow loss, final boolean isAdditionalLoss) {
        return statusLines(
                headroomRow(), new WorstLoss(headroomRow(), loss, fleet(nodes), true), isAdditionalLoss, false);
    }

    @Test
    void shouldShowRebuildableLossesAndSpaceForNewData() {
        assertThat(linesFor(loss(500, 500, 0), false))
                .containsExactly(
                        "free space suffices for 1 rack, 1 node or 1 chunk",
                        "1.6 TiB raw for new data; the rest is reserved for rebuilds");
    }

    @Test
    void shouldShowTheRebuildableShareAndTheSpaceShortfall() {
        losable = 0;
        allocatedGib = 3_560;
        newGib = 40;

        assertThat(linesFor(loss(890, 300, 590), false))
                .containsExactly(
                        "if chunk 3 (n3:10201) is lost, about 33 % of it can be rebuilt; 590 GiB more on other nodes would allow a full rebuild",
                        "40 GiB raw for new data; the rest is reserved for rebuilds");
        assertThat(linesFor(loss(890, 0, 990), true).getFirst())
                .isEqualTo(
                        "if chunk 3 (n3:10201) is lost too, nothing of it can be rebuilt; 990 GiB more on other nodes would allow a full rebuild");
    }

    /** The loss of a chunk can be rebuilt in full, but the loss of the configured failure domain cannot. */
    @ParameterizedTest
    @CsvSource({"NODE, node n3", "BRICK, node n3", "RACK, rack r3 of zone z1"})
    void shouldNameTheDomainThatIsConfigured(final FailureDomain domain, final String name) {
        configured = domain;

        assertThat(linesFor(loss(900, 450, 450, domain), false))
                .startsWith(
                        "free space suffices for 1 rack, 1 node or 1 chunk",
                        "if " + name
                                + " is lost, about 50 % of it can be rebuilt; 450 GiB more on other nodes would allow a full rebuild");
    }

    @Test
    void shouldSayThatThreeNodesNeedAFourth() {
        nodes = 3;
        losable = 0;
        allocatedGib = 1_500;
        newGib = 1_350;
        headroomGib = 0;

        assertThat(linesFor(loss(500, 0, 1_500), false))
                .containsExactly(
                        "if a chunk is lost, it can be rebuilt only on an additional node: extents have up to 3 segments, and each needs a node of its own",
                        "1.3 TiB raw for new data");
        // One of four nodes is already lost, and its data is rebuilt on the other three.
        assertThat(linesFor(loss(500, 0, 500), true).getFirst())
                .startsWith("if a chunk is lost too, it can be rebuilt only on an additional node: ");
    }

    @Test
    void shouldSayThatTheLossOfARackLeavesTooFewNodes() {
        configured = FailureDomain.RACK;
        losable = 0;

        assertThat(linesFor(loss(1_000, 0, 2_000, FailureDomain.RACK), false).getFirst())
                .startsWith("if rack r3 of zone z1 is lost, it can be rebuilt only on an additional node: ");
    }

    /**
     * Every other node already holds a sibling, so a lost chunk can be rebuilt only on the other chunks of its own
     * node.
     */
    @Test
    void shouldSuggestSpaceOnTheSameNodeIfEveryNodeHasASibling() {
        nodes = 3;
        losable = 0;

        assertThat(linesFor(loss(800, 190, 610), false).getFirst())
                .isEqualTo(
                        "if chunk 3 (n3:10201) is lost, about 23 % of it can be rebuilt; 610 GiB more on its node, or an additional node, would allow a full rebuild");
    }

    @Test
    void shouldSayWhyNewDataIsRefused() {
        allocatedGib = 3_600;
        newGib = 0;
        assertThat(linesFor(loss(900, 900, 0), false).getLast())
                .isEqualTo("new data is refused: the rest is reserved for rebuilds");

        headroomGib = 0;
        assertThat(linesFor(loss(900, 900, 0), false).getLast())
                .isEqualTo("new data is refused: too few nodes have space for an extent");
    }

    @Test
    void shouldShowThatRebuildHeadroomIsDisabled() {
        configured = FailureDomain.NONE;
        newGib = 1_800;
        headroomGib = 0;

        assertThat(linesFor(loss(500, 500, 0), false).getLast())
                .isEqualTo("1.8 TiB raw for new data; nothing is reserved for rebuilds (REBUILD_HEADROOM is NONE)");
    }

    @Test
    void shouldExplainThatASingleChunkCannotBeRebuilt() {
        nodes = 1;
        losable = 0;
        allocatedGib = 500;

        assertThat(linesFor(loss(500, 0, 500), false).getFirst())
                .isEqualTo("only one chunk accepts segments, so its data cannot be rebuilt elsewhere");
    }

    @Test
    void shouldNotMentionLossesForAnEmptyPool() {
        allocatedGib = 0;

        assertThat(linesFor(loss(0, 0, 0), false).getFirst()).isEqualTo("nothing is stored yet");
    }

    @Test
    void shouldShowTheHeadroomBelowFeatureLevel3() {
        assertThat(statusLines(headroomRow(), null, false, false))
                .containsExactly(
                        "free space suffices for 1 rack, 1 node or 1 chunk",
                        "kept for a rebuild of the largest chunk: 200 GiB; 1.6 TiB raw for new data");
    }

    private static List<String> statusLines(
            final HeadroomRow row,
            final @Nullable WorstLoss loss,
            final boolean isAdditionalLoss,
            final boolean isUnprotected) {
        final List<String> lines = new ArrayList<>(HeadroomText.rebuild(row, loss, isAdditionalLoss, isUnprotected));
        lines.addAll(HeadroomText.rawFree(row, loss, PoolLayouts.PLAIN, List.of()));
        return lines;
    }
}
