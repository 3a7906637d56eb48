package io.stowage.server.cluster.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.state.Limits;
import io.stowage.server.cluster.config.ClusterMemberContext;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ChunkFeedTest {
    @Test
    void shouldRequireCommandLimitLargeEnoughToReportAllChunks() {
        final ClusterMemberContext ctx = new ClusterMemberContext()
                .clusterId(new UUID(1, 2))
                .members("0=localhost:5710")
                .limits(Limits.defaults());

        assertThat(ChunkFeed.keepalivesFitInCommand(ctx)).isTrue();
        assertThat(ChunkFeed.keepalivesFitInCommand(ctx.maxCommandBytes(256))).isFalse();
    }
}
