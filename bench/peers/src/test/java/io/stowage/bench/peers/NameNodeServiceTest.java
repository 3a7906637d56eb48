package io.stowage.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class NameNodeServiceTest {
    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** One edit each allocates the block id, sets the generation stamp, and adds the block to its file. */
    private static final int EDITS_PER_BLOCK = 3;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void shouldRecordEachBlockAndAnswerOnlyAfterASync() throws IOException, InterruptedException {
        try (NameNodeService service = new NameNodeService(Clusters.mixed(4, 4), directory)) {
            final Service.Client client = service.client();
            for (int blocks = 1; blocks <= 200; blocks++) {
                final long syncs = service.syncs();
                client.place(1);
                assertThat(service.syncs()).isGreaterThan(syncs);
                assertThat(service.blocks()).isEqualTo(blocks);
            }

            final ServiceTurn turn = ServiceTurn.measure(service, 8, 64, SLICE_NS);

            assertThat(turn.extents()).isGreaterThanOrEqualTo(8 * 64);
            assertThat(turn.records()).isEqualTo(EDITS_PER_BLOCK * turn.extents());
            assertThat(turn.syncs()).as("blocks share syncs").isBetween(1L, turn.extents() - 1);
            assertThat(service.blocks()).isZero();
        }
    }

    @Test
    void shouldFailWhereABlockGetsFewerThanThreeNodes() throws IOException {
        try (NameNodeService service = new NameNodeService(Clusters.mixed(1, 1), directory)) {
            assertThatThrownBy(() -> ServiceTurn.measure(service, 1, 1, SLICE_NS))
                    .isInstanceOf(PeerException.class)
                    .hasMessageContaining("not placed on three nodes");
        }
    }
}
