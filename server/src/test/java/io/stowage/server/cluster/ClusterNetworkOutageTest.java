package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.server.PartitionableDriver;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.session.Secrets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("slow")
class ClusterNetworkOutageTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    /** Longer than the members' election timeout. */
    private static final long OUTAGE_NS = TimeUnit.SECONDS.toNanos(6);

    @TempDir
    private Path directory;

    @Test
    void shouldKeepSessionThroughOutageLongerThanElectionTimeout() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll();
                PartitionableDriver network = new PartitionableDriver()) {
            final MemberEndpoints members = cluster.awaitLeader().context().members();
            try (BlockingOperator operator = BlockingOperator.connect(
                    new SessionContext()
                            .aeronDirectoryName(network.aeronDirectoryName())
                            .channel("cluster:" + members.ingressEndpoints())
                            .connectTimeoutNs(TIMEOUT_NS),
                    TIMEOUT_NS)) {
                network.partitionFor(OUTAGE_NS);

                assertThat(operator.status().position()).isPositive();
            }
        }
    }
}
