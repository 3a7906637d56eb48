package io.stowage.server.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterMembership;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.mark.ClusterComponentType;
import io.aeron.cluster.service.ClusterMarkFile;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.status.HeartbeatTimestamp;
import io.stowage.server.cluster.TestCluster;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.session.Secrets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests querying a member for the cluster's membership, including during an election and while the member shuts down.
 */
@Timeout(120)
class MembersQueryTest {
    private static final int ERROR_LOG_BYTES = 1 << 20;
    private static final int PAGE_BYTES = 4 << 10;
    private static final long TIMEOUT_MS = 2_000;

    /** Longer than an Aeron client takes to detect that its driver has exited. */
    private static final long LONG_MS = 30_000;

    @TempDir
    private Path directory;

    @Test
    void shouldReturnMembershipFromLeader() {
        try (TestCluster cluster = new TestCluster(directory, 3, Secrets.generate(new SecureRandom())).startAll()) {
            // given
            final int leader = cluster.awaitLeader().memberId();

            // when: retry, because a member becomes leader shortly before its election ends
            final List<ClusterMembership> responses = new ArrayList<>();
            cluster.await(
                    () -> {
                        final ClusterMembership response = MembersQuery.query(
                                cluster.directoryOf(leader).resolve("cluster").toFile(), LONG_MS);
                        if (response != null) {
                            responses.add(response);
                        }
                        return response != null && response.leaderMemberId != MembersQuery.NO_LEADER;
                    },
                    "no leader is known");
            final ClusterMembership membership = responses.getLast();

            // then
            assertThat(membership.memberId).isEqualTo(leader);
            assertThat(membership.leaderMemberId).isEqualTo(leader);
            assertThat(membership.activeMembers)
                    .extracting(member -> member.id())
                    .containsExactly(0, 1, 2);
            assertThat(membership.activeMembers)
                    .extracting(member -> member.ingressEndpoint())
                    .allMatch(endpoint -> endpoint.startsWith("localhost:"));
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = ElectionState.class,
            names = {"FOLLOWER_CATCHUP", "CLOSED"})
    void shouldReportNoLeaderDuringElection(final ElectionState state) {
        try (MediaDriver driver = driver();
                ClusterMarkFile mark = mark(driver);
                Aeron aeron = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(driver.aeronDirectoryName())
                        .errorHandler(thrownByTheCall -> {}));
                FakeConsensusModule module = new FakeConsensusModule(aeron, state)) {
            // given a starting member, which reports itself as the leader
            mark.signalReady(System.currentTimeMillis());
            module.start();

            // when
            final ClusterMembership membership =
                    Objects.requireNonNull(MembersQuery.query(directory.toFile(), LONG_MS));

            // then
            assertThat(membership.memberId).isEqualTo(FakeConsensusModule.MEMBER);
            assertThat(membership.leaderMemberId)
                    .isEqualTo(state == ElectionState.CLOSED ? FakeConsensusModule.MEMBER : MembersQuery.NO_LEADER);
        }
    }

    @Test
    void shouldReturnNullIfMemberIsNotRunning() {
        assertThat(MembersQuery.query(directory.toFile(), 10)).isNull();
    }

    @Test
    void shouldReturnNullIfMemberStopsDuringQuery() throws InterruptedException {
        final MediaDriver driver = driver();
        try (ClusterMarkFile mark = mark(driver)) {
            // given a member that has no consensus module yet
            mark.signalReady(System.currentTimeMillis());

            // when it shuts down during the query
            final Thread ending = new Thread(() -> {
                final IdleStrategy idle = IdleStrategyKind.BACKOFF.create();
                while (!hasClient(driver)) {
                    idle.idle();
                }
                driver.close();
            });
            ending.start();

            // then
            assertThat(MembersQuery.query(directory.toFile(), LONG_MS)).isNull();
            ending.join(TimeUnit.SECONDS.toMillis(60));
            assertThat(ending.isAlive()).isFalse();
        }
    }

    private MediaDriver driver() {
        return MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(IdleStrategyKind.BACKOFF.create())
                .dirDeleteOnStart(true));
    }

    private ClusterMarkFile mark(final MediaDriver driver) {
        final ClusterMarkFile mark = new ClusterMarkFile(
                directory.resolve(ClusterMarkFile.FILENAME).toFile(),
                ClusterComponentType.CONSENSUS_MODULE,
                ERROR_LOG_BYTES,
                System::currentTimeMillis,
                TIMEOUT_MS,
                PAGE_BYTES);
        mark.encoder()
                .consensusModuleStreamId(FakeConsensusModule.REQUEST_STREAM_ID)
                .serviceStreamId(FakeConsensusModule.RESPONSE_STREAM_ID);
        mark.encoder()
                .aeronDirectory(driver.aeronDirectoryName())
                .controlChannel(FakeConsensusModule.CHANNEL)
                .ingressChannel("")
                .serviceName("")
                .authenticator("");
        return mark;
    }

    /** Returns whether any Aeron client is connected to the driver. */
    private static boolean hasClient(final MediaDriver driver) {
        final AtomicBoolean hasClient = new AtomicBoolean();
        driver.context().countersManager().forEach((counterId, typeId, key, label) -> {
            if (typeId == HeartbeatTimestamp.HEARTBEAT_TYPE_ID) {
                hasClient.set(true);
            }
        });
        return hasClient.get();
    }
}
