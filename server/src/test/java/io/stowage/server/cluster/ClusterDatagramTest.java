package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.StowageException;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.server.DatagramChunks;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.host.ServerSummary;
import io.stowage.server.session.Secrets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests chunks that connect to a cluster's leader by datagrams, including across leader changes. */
@Timeout(300)
@Tag("slow")
class ClusterDatagramTest {
    private static final int MEMBERS = 3;
    private static final int CHUNKS = 30;

    @TempDir
    private Path directory;

    private final Secrets secrets = Secrets.generate(new SecureRandom());

    @Test
    void shouldServeChunksAcrossFailover() {
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets).startAll();
                DatagramChunks chunks = new DatagramChunks()) {
            // given: chunks that connect once all members have reported their versions and the feature level has risen
            for (int i = 0; i < CHUNKS; i++) {
                chunks.add(cluster.datagramChannel(), Objects.requireNonNull(secrets.of(Role.CHUNK)));
            }
            chunks.awaitAcks();
            final List<Integer> ids = chunks.ids();
            assertThat(ids).doesNotHaveDuplicates().doesNotContain(0);
            assertThat(healthy(cluster)).isEqualTo(CHUNKS);

            // when
            final int leader = cluster.awaitLeader().memberId();
            cluster.stop(leader);

            // then
            chunks.awaitAcks();
            assertThat(chunks.ids()).isEqualTo(ids);
            assertThat(healthy(cluster)).isEqualTo(CHUNKS);

            // when
            cluster.start(leader);
            chunks.awaitAcks();

            // then: all members' journals have the same entries
            cluster.await(
                    () -> cluster.member(leader).position()
                            >= cluster.awaitLeader().position(),
                    "the member does not catch up");
            final List<ServerSummary> summaries =
                    IntStream.range(0, MEMBERS).mapToObj(cluster::stop).toList();
            new MemberJournals(directory, summaries).assertConsistent(CHUNKS);
        }
    }

    /**
     * The former leader would assign lower session IDs than its successors, so those chunks would be fenced if it
     * became leader again.
     */
    @Test
    void shouldOpenNoChunkSessionOnFormerLeader() {
        final byte[] secret = Objects.requireNonNull(secrets.of(Role.CHUNK));
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets).startAll();
                DatagramChunks chunks = new DatagramChunks()) {
            // given
            chunks.add(cluster.datagramChannel(), secret);
            chunks.awaitAcks();
            final ClusterMember former = cluster.awaitLeader();
            final MemberEndpoints members = cluster.context(former.memberId()).members();

            // when
            try (RawClusterClient operator = cluster.client().open(TestCluster.CLUSTER)) {
                operator.send(operator.frames.transferLeadership(former.memberId()));
                final int next = cluster.awaitLeaderOtherThan(former.memberId()).memberId();
                cluster.await(() -> former.leaderMember() == next, "it does not follow");
            }

            // then
            final SessionContext atFormer = new SessionContext()
                    .channel("datagram:localhost:" + members.datagramPort(former.memberId()))
                    .role(Role.CHUNK)
                    .incarnation(1)
                    .secretSupplier(secret::clone)
                    .connectTimeoutNs(TimeUnit.SECONDS.toNanos(2));
            assertThatExceptionOfType(StowageException.class)
                    .isThrownBy(() -> StowageClient.connect(atFormer).close())
                    .withMessageContaining("no session on");
            chunks.awaitAcks();
        }
    }

    @Test
    void shouldLimitBatchToMaximumMessageLength() {
        try (TestCluster cluster = new TestCluster(directory, 1, secrets);
                DatagramChunks chunks = new DatagramChunks()) {
            // given: the smallest term buffer, which limits messages to 8 KiB
            final ClusterMemberContext ctx = cluster.context(0);
            ctx.media().termBufferLength(64 << 10);
            cluster.start(0, ctx);

            // when: more chunks register at once than fit into one message
            for (int i = 0; i < 200; i++) {
                chunks.add(cluster.datagramChannel(), Objects.requireNonNull(secrets.of(Role.CHUNK)));
            }
            chunks.await(() -> !cluster.member(0).isRunning() || !chunks.ids().contains(0));

            // then
            assertThat(cluster.member(0).failure()).isNull();
        }
    }

    private static long healthy(final TestCluster cluster) {
        try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
            client.send(client.frames.statusQuery());
            return new StatusReplyDecoder()
                    .wrapAndApplyHeader(client.await(StatusReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder())
                    .healthy();
        }
    }
}
