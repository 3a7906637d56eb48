package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.IdleStrategyKind;
import io.stowage.server.session.Secrets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SlowBallotTest {
    @Test
    void shouldElectALeaderIfABallotTakesLongerThanTheCandidateTimeout(@TempDir final Path directory) {
        try (TestCluster cluster = new TestCluster(directory, 3, Secrets.generate(new SecureRandom()))) {
            for (int id = 0; id < 3; id++) {
                final ClusterMemberContext ctx = cluster.context(id);
                ctx.elections().candidateTimeoutNs(TimeUnit.MICROSECONDS.toNanos(100));
                // Members that sleep between duty cycles cannot answer that quickly on any machine.
                ctx.idleStrategy(IdleStrategyKind.SLEEP);
                cluster.start(id, ctx);
            }

            assertThat(cluster.awaitLeader().isRunning()).isTrue();
        }
    }
}
