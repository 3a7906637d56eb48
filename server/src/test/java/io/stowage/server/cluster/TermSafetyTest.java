package io.stowage.server.cluster;

import static io.stowage.server.cluster.MemberDirectories.awaitCaughtUp;
import static io.stowage.server.cluster.MemberDirectories.createPool;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.journal.MarkFile;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests consensus safety when a member returns with log entries or votes from another term. */
@Tag("slow")
@Timeout(600)
class TermSafetyTest {

    @TempDir
    private Path directory;

    @Test
    void shouldNotCommitOnThePositionOfAnEarlierTerm() {
        // The feature level is held, so that the leader accepts this test's untagged messages.
        try (TestCluster cluster = new TestCluster(directory, 3, Secrets.NONE)
                        .withoutTicks()
                        .withLongElectionTimeout()
                        .startAll();
                RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
            awaitCaughtUp(cluster, 0, 1, 2);
            final ClusterMember leader = cluster.awaitLeader();
            final int deposed = (leader.memberId() + 1) % 3;
            cluster.stop(deposed);
            try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(leader.aeronDirectoryName()))) {
                final Publication toLeader = aeron.addExclusivePublication(
                        "aeron:udp?endpoint="
                                + leader.context()
                                        .members()
                                        .member(leader.memberId())
                                        .consensus(),
                        ConsensusModule.Configuration.consensusStreamId());
                final UnsafeBuffer canvass = new UnsafeBuffer(new byte[64]);
                new CanvassPositionEncoder()
                        .wrapAndApplyHeader(canvass, 0, new MessageHeaderEncoder())
                        .logLeadershipTermId(-1)
                        .logPosition(1 << 20)
                        .followerMemberId(deposed);
                // Takes the place of a follower that receives the log, but does not acknowledge it.
                final Subscription log = aeron.addSubscription(
                        "aeron:udp?endpoint=localhost:"
                                + (leader.context().members().member(deposed).consensusPort() + 1),
                        ConsensusModule.Configuration.logStreamId());
                cluster.await(() -> log.isConnected() && toLeader.offer(canvass) > 0, "no connection");
                cluster.stop((deposed + 1) % 3);
                final long commands = leader.commands();

                client.send(client.frames.registerNode("10.0.0.1", "n1"));
                cluster.await(() -> toLeader.offer(canvass) > 0, "no connection");
                cluster.await(() -> !leader.isLeader(), "it leads without a majority");

                assertThat(leader.commands()).isEqualTo(commands);
            }
        }
    }

    @Test
    void shouldFollowAnEarlierTermOnlyWhileAMajorityConfirmsIt() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 3, Secrets.NONE)) {
            cluster.withLongElectionTimeout().startAll();
            createPool(cluster, "first");
            final int leader = cluster.awaitLeader().memberId();
            final int voter = (leader + 1) % 3;
            cluster.await(
                    () -> Objects.requireNonNull(MarkFile.read(cluster.directoryOf(voter)))
                                    .level()
                            >= FeatureLevel.V0_5,
                    "the feature level does not rise");
            cluster.stop(voter);
            final long laterTerm = terms(cluster, leader).getLast().getFirst() + 1;
            new LogFiles(cluster.directoryOf(voter)).abstainUpTo(laterTerm);
            createPool(cluster, "second");
            cluster.start(voter);
            awaitCaughtUp(cluster, voter);

            // The third member may have won the later term.
            cluster.stop(voter);
            cluster.stop((leader + 2) % 3);
            cluster.start(voter);
            createPool(cluster, "third");

            assertThat(terms(cluster, leader).getLast().getFirst()).isGreaterThan(laterTerm);
        }
    }

    @Test
    void shouldKnowWhereEachTermBeginsAfterFetchingTheState() {
        try (TestCluster cluster = new TestCluster(directory, 3, Secrets.NONE)) {
            for (int run = 0; run < 3; run++) {
                createPool(cluster.startAll(), "pool-" + run);
                awaitCaughtUp(cluster, 0, 1, 2);
                IntStream.range(0, 3).forEach(cluster::stop);
            }
            IoUtil.delete(cluster.directoryOf(2).toFile(), false);
            createPool(cluster.startAll(), "last");
            awaitCaughtUp(cluster, 0, 1, 2);

            assertThat(terms(cluster, 2)).hasSizeGreaterThan(3);
            assertThat(terms(cluster, 0)).containsSequence(terms(cluster, 2));
        }
    }

    /** Returns the ID, start position and end position of each term in a member's recording log. */
    private static List<List<Long>> terms(final TestCluster cluster, final int member) {
        try (RecordingLog log =
                new RecordingLog(cluster.directoryOf(member).resolve("cluster").toFile(), false)) {
            return log.entries().stream()
                    .map(term -> List.of(term.leadershipTermId, term.termBaseLogPosition, term.logPosition))
                    .toList();
        }
    }
}
