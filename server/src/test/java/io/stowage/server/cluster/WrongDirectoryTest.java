package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.engine.state.Limits;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.session.Secrets;
import io.stowage.server.standalone.StandaloneServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a member and a standalone server refuse each other's data directories. Starting there with an empty state
 * would grant the same space twice.
 */
@Timeout(300)
class WrongDirectoryTest {
    @TempDir
    private Path directory;

    @Test
    void shouldRefuseAMemberInTheDirectoryOfAServer() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE)) {
            StandaloneServer.launch(server(cluster)).close();

            assertThatThrownBy(() -> cluster.start(0))
                    .isInstanceOf(ServerException.class)
                    .hasMessageContaining("holds the state of a standalone server")
                    .hasMessageContaining("stowage cluster adopt");
            // Nothing was changed, so the server still starts.
            StandaloneServer.launch(server(cluster)).close();
        }
    }

    @Test
    void shouldRefuseAServerInTheDirectoryOfAMember() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll()) {
            cluster.client().open(TestCluster.CLUSTER).close();
            cluster.stop(0);

            assertThatThrownBy(() -> StandaloneServer.launch(server(cluster)))
                    .isInstanceOf(ServerException.class)
                    .hasMessageContaining("belongs to a cluster member")
                    .hasMessageContaining("stowage cluster adopt");
            cluster.start(0);
            cluster.awaitLeader();
        }
    }

    private static StandaloneServer.Context server(final TestCluster cluster) {
        final StandaloneServer.Context ctx = new StandaloneServer.Context()
                .directory(cluster.directoryOf(0))
                .clusterId(TestCluster.CLUSTER)
                .limits(Limits.small())
                .maxCommandBytes(64 << 10)
                .idleStrategy(IdleStrategyKind.BACKOFF);
        ctx.media().termBufferLength(1 << 20);
        ctx.journal()
                .cycleBytes(4 << 20)
                .blockBytes(1 << 20)
                .maxBatchBytes(128 << 10)
                .reserveBytes(0)
                .minFreeBytes(1 << 20);
        return ctx;
    }
}
