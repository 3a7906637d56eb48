package io.stowage.common.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.common.text.ToolException;
import io.stowage.server.health.Fleet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a name or address that a user types is resolved to a chunk or node. */
class FleetTest {
    private static final Fleet FLEET = new Fleet(
            List.of(chunk(1, 1, 10_201), chunk(2, 1, 10_202), chunk(3, 2, 10_201), chunk(4, 3, 10_201)),
            List.of(
                    node(1, "st1.site", "10.0.0.1"),
                    node(2, "st2", "fd00::2"),
                    node(3, "st3", "10.0.0.3"),
                    node(4, "st3", "10.0.0.4")),
            List.of());

    @ParameterizedTest
    @CsvSource({
        "st1.site:10201, 1",
        "ST1:10202, 2",
        "10.0.0.1:10202, 2",
        "st2, 3",
        "[fd00::2]:10201, 3",
        "[fd00:0::2]:10201, 3",
        "fd00::2, 3",
        "10.0.0.3, 4"
    })
    void shouldFindAChunk(final String name, final int chunk) {
        assertThat(FleetSearch.chunk(FLEET, name).chunk()).isEqualTo(chunk);
    }

    @Test
    void shouldRefuseAmbiguousNamesAndNodesWithoutChunks() {
        assertThatThrownBy(() -> FleetSearch.chunk(FLEET, "st1"))
                .isInstanceOf(ToolException.class)
                .hasMessage("which chunk? On node st1.site there are st1.site:10201, st1.site:10202");
        assertThatThrownBy(() -> FleetSearch.node(FLEET, "st3"))
                .isInstanceOf(ToolException.class)
                .hasMessage("which node? 'st3' is the name of 3 (10.0.0.3), 4 (10.0.0.4)");
        assertThatThrownBy(() -> FleetSearch.chunk(FLEET, "10.0.0.4"))
                .isInstanceOf(ToolException.class)
                .hasMessage("no chunk is on node st3");
    }

    private static NodeRow node(final int id, final String name, final String ip) {
        return new NodeRow(id, name, ip, "z1", "r1", "", 1, false, 0);
    }

    private static ChunkRow chunk(final int id, final int node, final int port) {
        return new ChunkRow(
                id, node, 1, "", port, AdminState.IN_USE, Health.HEALTHY, Isolation.NONE, 1, 1, 1, 0, 0, 0, 0);
    }
}
