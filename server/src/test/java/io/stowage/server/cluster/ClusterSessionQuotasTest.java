package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.FrameBuilder;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that neither one role's clients nor stalled connects can use up a cluster's sessions. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("slow")
class ClusterSessionQuotasTest {
    private static final int MAX_SESSIONS = 16;

    /** More than the session limit, and more than a standalone server's limit on unfinished handshakes. */
    private static final int STALLED_HANDSHAKES = 1_100;

    @TempDir
    private Path directory;

    @Test
    void shouldReserveSessionsForEachRole() {
        final List<RawClusterClient> clients = new ArrayList<>();
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.generate(new SecureRandom()))) {
            final ClusterMemberContext ctx = cluster.context(0);
            ctx.sessions().maxSessions(MAX_SESSIONS);
            cluster.start(0, ctx);
            cluster.awaitLeader();

            // when: one more chunk connects than the chunks' quota allows; two other roles have reserved sessions
            for (int id = 1; id <= MAX_SESSIONS + 1; id++) {
                clients.add(cluster.client(Role.CHUNK).connect(TestCluster.CLUSTER, Role.CHUNK, id));
            }

            // then
            final RawClusterClient last = clients.getLast();
            last.awaitUntil(last::isClosed, "chunks take the sessions of the others");
            assertThat(clients.getFirst().isClosed()).isFalse();
            for (final Role role : List.of(Role.EXTENT_MANAGER, Role.SERVICE_MANAGER)) {
                clients.add(cluster.client(role).open(TestCluster.CLUSTER, role, 7));
            }
            CloseHelper.closeAll(clients);
        }
    }

    @Test
    void shouldEvictLeakedSessionsAndAnswerEveryPipelinedQuery() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.generate(new SecureRandom()))) {
            final ClusterMemberContext ctx = cluster.context(0);
            ctx.sessions().maxSessions(2).replyQueueBytes(16 << 20);
            ctx.log().termLength(16 << 20).segmentBytes(16 << 20);
            cluster.start(0, ctx);
            final Role role = Role.EXTENT_MANAGER;
            try (RawClusterClient leaked = cluster.client(role).open(TestCluster.CLUSTER, role, 1);
                    RawClusterClient greedy = cluster.client(role).open(TestCluster.CLUSTER, role, 1);
                    RawClusterClient other = cluster.client(role).open(TestCluster.CLUSTER, role, 2)) {
                leaked.awaitUntil(leaked::isClosed, "the leaked session stays");

                final UnsafeBuffer query =
                        new FrameBuilder().as(TestCluster.CLUSTER, role, 1).stateHashQuery();
                final ReplyHeaderDecoder reply = new ReplyHeaderDecoder();
                final int burst = 1 << 14;
                for (int i = 0; i < burst; i++) {
                    greedy.send(query);
                }
                other.stateHash();
                for (int i = 0; i < burst; i++) {
                    assertThat(reply.wrap(greedy.await(), MessageHeaderEncoder.ENCODED_LENGTH)
                                    .result())
                            .isEqualTo(ResultCode.OK);
                }
                greedy.stateHash();
            }
        }
    }

    @Test
    void shouldAdmitOperatorDespiteStalledHandshakes() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.generate(new SecureRandom()));
                DatagramSocket unresponsive = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            // given: handshakes do not time out during the test
            final ClusterMemberContext ctx = cluster.context(0);
            ctx.sessions().maxSessions(MAX_SESSIONS).handshakeTimeoutNs(TimeUnit.HOURS.toNanos(1));
            final ClusterMember member = cluster.start(0, ctx);
            cluster.awaitLeader();
            final UnsafeBuffer connect = connectRequestReplyingTo(unresponsive);

            // when
            try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(member.aeronDirectoryName()));
                    Publication ingress = aeron.addPublication(
                            "aeron:udp?endpoint=" + ctx.members().member(0).ingress(),
                            AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT)) {
                for (int i = 0; i < STALLED_HANDSHAKES; i++) {
                    cluster.await(() -> ingress.offer(connect) > 0, "the request was not taken");
                }

                // then
                cluster.client().open(TestCluster.CLUSTER).close();
            }
        }
    }

    private static UnsafeBuffer connectRequestReplyingTo(final DatagramSocket socket) {
        final byte[] credentials = new FrameBuilder()
                .as(TestCluster.CLUSTER, Role.CHUNK, 7)
                .connect(Protocol.VERSION, 0, "")
                .byteArray();
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final SessionConnectRequestEncoder request = new SessionConnectRequestEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .responseStreamId(1)
                .version(AeronCluster.Configuration.PROTOCOL_SEMANTIC_VERSION)
                .responseChannel("aeron:udp?endpoint=localhost:" + socket.getLocalPort())
                .putEncodedCredentials(credentials, 0, credentials.length)
                .clientInfo("");
        return new UnsafeBuffer(buffer, 0, request.limit());
    }
}
