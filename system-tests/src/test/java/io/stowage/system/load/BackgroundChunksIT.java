package io.stowage.system.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.codecs.Health;
import io.stowage.codecs.Role;
import io.stowage.system.fixture.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the fixture's chunks keep sending keepalives while the test's thread is blocked, which the fault tests
 * rely on.
 */
@Timeout(300)
@Tag("slow")
class BackgroundChunksIT {
    @TempDir
    private Path scratch;

    @Test
    void shouldKeepAliveWhileTheTestWaitsForSomethingElse() throws InterruptedException {

        try (FaultClients clients = new FaultClients();
                ServerProcess server = ServerProcess.serveSmall(scratch)) {
            final String channel = server.awaitChannel();
            clients.connectChunks(channel);
            try (BlockingOperator operator =
                    BlockingOperator.connect(clients.session(channel, Role.OPERATOR), FaultClients.TIMEOUT_NS)) {
                List<ChunkRow> chunks = operator.chunks();
                final long beforeMs = chunks.stream()
                        .mapToLong(ChunkRow::lastKeepAliveMs)
                        .max()
                        .orElseThrow();

                while (chunks.stream().anyMatch(chunk -> chunk.lastKeepAliveMs() <= beforeMs)) {
                    TimeUnit.MILLISECONDS.sleep(100);
                    chunks = operator.chunks();
                    assertThat(chunks).extracting(ChunkRow::health).doesNotContain(Health.DISCONNECTED);
                }
            }
        }
    }
}
