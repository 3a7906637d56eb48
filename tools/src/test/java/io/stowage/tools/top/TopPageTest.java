package io.stowage.tools.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.Licence;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.SteeringStatus;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.common.status.RebuildPace;
import io.stowage.common.status.Recovery;
import io.stowage.common.text.OutputStyle;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.ExtentSize;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.Holdings;
import io.stowage.server.health.MissingSegments;
import io.stowage.server.health.Moves;
import io.stowage.server.health.Observation;
import io.stowage.server.health.SettingText;
import io.stowage.server.health.SurvivalSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks that {@code stowage top} fits the terminal, and lists unhealthy and full nodes and chunks first. */
class TopPageTest {
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final long TIB = 1L << 40;
    private static final int CHUNKS = 10_000;
    private static final int FULLEST = 4_711;
    private static final int LOST = 17;
    private static final SteeringStatus STEERING = new SteeringStatus(0, 0, 0, 0, 0, 0, 0, 0);

    private final TopPage page = new TopPage(
            new Observation(
                    status(0, 0, 0),
                    0,
                    Licence.UNLIMITED,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    STEERING,
                    List.of(),
                    List.of(),
                    List.of(),
                    Holdings.NONE,
                    new ExtentSize(256 << 20, 50_000),
                    true,
                    SettingText.NONE,
                    List.of(),
                    List.of(),
                    SurvivalSpace.NONE,
                    Moves.NONE,
                    DataSafety.NONE,
                    List.of(),
                    List.of(),
                    fleet()),
            Rates.between(status(NOW_MS - 2_000, 1_000, 0), status(NOW_MS, 5_000, TIB)),
            status(NOW_MS, 5_000, TIB),
            new Recovery(
                    List.of(),
                    List.of(),
                    new MissingSegments(List.of(), 0),
                    STEERING,
                    0,
                    0,
                    RebuildPace.NONE,
                    "",
                    List.of()));

    @Test
    void shouldFitAScreenHoweverManyChunksThereAre() {
        for (final int height : new int[] {24, 40, 60}) {
            assertThat(page.text(new OutputStyle(false, 80), height).lines())
                    .hasSize(height - 1)
                    .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        }
    }

    @Test
    void shouldShowTheWorstFirst() {
        final List<String> lines = page.text(new OutputStyle(false, 80), 24)
                .lines()
                .map(String::strip)
                .toList();

        assertThat(lines)
                .contains("load      2,000 commands/s, 0 B/s of log")
                .anyMatch(line -> line.startsWith("space") && line.endsWith("+512 GiB/s"));
        final int nodes = indexOf(lines, "NODE");
        assertThat(lines.get(nodes + 1)).startsWith("n5 ").contains("1 LOST");
        assertThat(lines.get(nodes + 2)).startsWith("n1178 ");
        final int chunks = indexOf(lines, "CHUNK ");
        assertThat(lines.get(chunks + 1)).startsWith("17  n5:17 ").contains("LOST");
        assertThat(lines.get(chunks + 2)).startsWith("4711  n1178:4711 ").endsWith("90.0 %");
        assertThat(page.json()).containsEntry("commandsPerSecond", 2_000L).containsEntry("allocatedPerSecond", TIB / 2);
    }

    private static int indexOf(final List<String> lines, final String start) {
        return lines.indexOf(lines.stream()
                .filter(line -> line.startsWith(start))
                .findFirst()
                .orElseThrow());
    }

    private static Fleet fleet() {
        final List<NodeRow> nodes = new ArrayList<>();
        final List<ChunkRow> chunks = new ArrayList<>();
        for (int id = 1; id <= CHUNKS; id++) {
            final int node = 1 + id / 4;
            if (node > nodes.size()) {
                nodes.add(new NodeRow(node, "n" + node, "", "z1", "r1", "", 4, false, 0));
            }
            chunks.add(new ChunkRow(
                    id,
                    node,
                    1,
                    "",
                    id,
                    AdminState.IN_USE,
                    id == LOST ? Health.LOST : Health.HEALTHY,
                    Isolation.NONE,
                    1,
                    NOW_MS,
                    TIB,
                    id == FULLEST ? TIB / 10 * 9 : TIB / 2,
                    0,
                    0,
                    0));
        }
        return new Fleet(chunks, nodes, List.of());
    }

    private static ClusterStatus status(final long timeMs, final long commands, final long allocated) {
        return new ClusterStatus(
                new UUID(1, 1),
                1,
                timeMs,
                commands,
                1,
                1,
                true,
                CHUNKS * TIB,
                allocated,
                0,
                0,
                CHUNKS / 4,
                CHUNKS,
                CHUNKS - 1,
                CHUNKS - 1,
                0,
                1,
                0,
                0,
                1,
                1,
                1,
                3);
    }
}
