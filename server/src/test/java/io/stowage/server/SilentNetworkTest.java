package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("slow")
class SilentNetworkTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    /** Longer than Aeron's default image liveness timeout. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(12);

    @TempDir
    private Path directory;

    @Test
    void shouldKeepSessionsAsLongAsTheirTimeoutSays() {
        try (StandaloneServer server = TestServers.launch(directory);
                CuttableDriver network = new CuttableDriver();
                BlockingOperator operator = BlockingOperator.connect(
                        new SessionContext()
                                .aeronDirectoryName(network.aeronDirectoryName())
                                .channel("aeron:udp?endpoint=" + server.endpoint())
                                .connectTimeoutNs(TIMEOUT_NS),
                        TIMEOUT_NS)) {
            network.cut(SILENCE_NS);

            assertThat(operator.status().position()).isPositive();
        }
    }
}
