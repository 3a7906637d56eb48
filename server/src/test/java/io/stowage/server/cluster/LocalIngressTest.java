package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.CommonContext;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.exceptions.TimeoutException;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.session.Secrets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalIngressTest {
    /** If the leader used that stream, this client would read its refusal there instead of timing out. */
    @Test
    @Tag("slow")
    void shouldNotWriteToASharedMemoryStreamThatAClientNames(@TempDir final Path directory) {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.generate(new SecureRandom()))) {
            final ClusterMemberContext ctx = cluster.context(0);
            cluster.start(0, ctx);
            cluster.awaitLeader();
            final AeronCluster.Context client = new AeronCluster.Context()
                    .aeronDirectoryName(ctx.media().aeronDirectoryName())
                    .ingressChannel(CommonContext.UDP_CHANNEL)
                    .ingressEndpoints(ctx.members().ingressEndpoints())
                    .egressChannel(CommonContext.IPC_CHANNEL)
                    .messageTimeoutNs(TimeUnit.SECONDS.toNanos(3));

            assertThatThrownBy(() -> AeronCluster.connect(client)).isInstanceOf(TimeoutException.class);
        }
    }
}
