package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.server.standalone.StandaloneServer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("slow")
class NetworkOutageTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    /** Longer than Aeron's default image liveness timeout. */
    private static final long OUTAGE_NS = TimeUnit.SECONDS.toNanos(12);

    @TempDir
    private Path directory;

    @Test
    void shouldKeepSessionThroughOutageShorterThanItsTimeout() {
        try (StandaloneServer server = TestServers.launch(directory);
                PartitionableDriver network = new PartitionableDriver();
                BlockingOperator operator = BlockingOperator.connect(
                        new SessionContext()
                                .aeronDirectoryName(network.aeronDirectoryName())
                                .channel("aeron:udp?endpoint=" + server.endpoint())
                                .connectTimeoutNs(TIMEOUT_NS),
                        TIMEOUT_NS)) {
            network.partitionFor(OUTAGE_NS);

            assertThat(operator.status().position()).isPositive();
        }
    }
}
