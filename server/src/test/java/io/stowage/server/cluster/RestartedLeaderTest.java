package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.DatagramChunks;
import io.stowage.server.session.Secrets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that clients reconnect promptly after the leader restarts. A member that wins the first election after its
 * start closes all sessions, and in a one-member cluster it always wins.
 */
@Timeout(300)
@Tag("slow")
class RestartedLeaderTest {
    @Test
    void shouldLetChunksReconnectWithoutWaitingForTheirTimeout(@TempDir final Path directory) {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll();
                DatagramChunks chunks = new DatagramChunks()) {
            for (int i = 0; i < 2; i++) {
                chunks.add(cluster.session().connectTimeoutNs(TimeUnit.HOURS.toNanos(1)));
            }
            chunks.awaitAcks();
            final List<Integer> ids = chunks.ids();

            cluster.stop(0);
            cluster.start(0);

            // The first round of acknowledgements may have been sent before the restart.
            chunks.awaitAcks();
            chunks.awaitAcks();
            assertThat(chunks.ids()).isEqualTo(ids).doesNotContain(0);
        }
    }
}
