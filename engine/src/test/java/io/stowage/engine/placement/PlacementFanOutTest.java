package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ResultCode;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests placement with extreme failure domains: a single node, a rack of 5,000 nodes and a zone of 100,000 chunks. */
class PlacementFanOutTest {
    private static final long CAPACITY = 1L << 40;
    private static final int CHUNKS_PER_NODE = 4;

    @Test
    void shouldPlaceInOneRackOfFiveThousandNodes() {
        try (PlacementFixture fixture = new PlacementFixture(limitsOf(5_000, 8), 1)) {
            for (int node = 1; node <= 5_000; node++) {
                fixture.chunk(node, "z", "r", CAPACITY);
            }

            assertDistinctChunks(fixture, 3);
            assertDistinctChunks(fixture, 32);
            fixture.engine.verify();
        }
    }

    @Test
    void shouldPlaceInOneZoneOfAHundredThousandChunks() {
        final int nodes = 100_000 / CHUNKS_PER_NODE;
        try (PlacementFixture fixture = new PlacementFixture(limitsOf(100_000, 1_024), 2)) {
            for (int number = 0; number < 100_000; number++) {
                final int node = 1 + number % nodes;
                chunk(fixture, node, 1 + number / nodes, "r" + node % 1_000);
            }

            assertDistinctChunks(fixture, 3);
            assertDistinctChunks(fixture, 32);
        }
    }

    @Test
    void shouldPlaceOnASingleNodeOnlyIfMinSpreadAllows() {
        try (PlacementFixture fixture = new PlacementFixture(limitsOf(64, 8), 3)) {
            for (int number = 0; number < 8; number++) {
                chunk(fixture, 1, 1 + number, "r");
            }
            assertThat(fixture.reserve(AllocationSpec.replicas(3, 1)).result()).isEqualTo(ResultCode.NO_DOMAIN);

            fixture.set(SettingCodes.MIN_SPREAD, 0);

            assertDistinctChunks(fixture, 8);
            assertThat(fixture.reserve(AllocationSpec.replicas(9, 1)).result()).isEqualTo(ResultCode.NO_DOMAIN);
        }
    }

    private static void chunk(final PlacementFixture fixture, final int node, final int port, final String rack) {
        if (port == 1) {
            fixture.registerNode(node, "z", rack, "");
        }
        final int chunk = fixture.registerChunk(node, port, "");
        fixture.keepAlive(chunk, -1, Map.of(SpaceClass.CAPACITY, new long[] {CAPACITY, 0}), false);
    }

    private static void assertDistinctChunks(final PlacementFixture fixture, final int replicas) {
        final AllocationOutcome outcome = fixture.reserve(AllocationSpec.replicas(replicas, 1));
        assertThat(outcome.result()).isEqualTo(ResultCode.OK);
        final List<Integer> chunks = outcome.chunks();
        assertThat(new HashSet<>(chunks)).hasSize(replicas);
    }

    private static Limits limitsOf(final int chunks, final int domains) {
        return new Limits(chunks, domains + 8, 4, chunks, 2, 1 << 10, 1 << 9, 1 << 12);
    }
}
