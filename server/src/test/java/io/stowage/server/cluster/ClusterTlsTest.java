package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.faults.Authority;
import io.stowage.server.DatagramChunks;
import io.stowage.server.FrameBuilder;
import io.stowage.server.RawTlsClient;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.Key;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests clients that connect to a cluster over TLS, including redirects and leader changes. */
@Timeout(300)
class ClusterTlsTest {
    private static final int MEMBERS = 3;
    private static final int CHUNKS = 6;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(90);

    @TempDir
    private Path directory;

    private final Secrets secrets = Secrets.generate(new SecureRandom());

    @Test
    @Tag("slow")
    void shouldRedirectToLeaderAndServeAcrossLeaderChanges() throws IOException {
        final Authority authority = new Authority(directory.resolve("ca"));
        final Authority.Issued serverCertificate = authority.server();
        final TlsFiles caOnly = new TlsFiles(authority.ca(), null, null);
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets);
                DatagramChunks chunks = new DatagramChunks()) {
            // given: each member listens for TLS on its base port + 1
            final List<String> endpoints = new ArrayList<>();
            for (int id = 0; id < MEMBERS; id++) {
                final ClusterMemberContext ctx = cluster.context(id);
                endpoints.add("localhost:" + (ctx.members().member(id).port() + 1));
                ctx.config()
                        .set(Key.TLS_ENDPOINT, endpoints.getLast())
                        .set(
                                Key.TLS_CERTIFICATE,
                                serverCertificate.certificate().toString())
                        .set(Key.TLS_KEY, serverCertificate.key().toString());
                cluster.start(id, ctx);
            }
            final TlsConnector node = new TlsConnector(caOnly);
            final Function<Role, SessionContext> sessions = role -> new SessionContext()
                    .channel("tls:" + String.join(",", endpoints))
                    .tls(node)
                    .role(role)
                    .secretSupplier(Objects.requireNonNull(secrets.of(role))::clone)
                    .errorHandler(lost -> {})
                    .connectTimeoutNs(TIMEOUT_NS);
            for (int i = 0; i < CHUNKS; i++) {
                chunks.add(sessions.apply(Role.CHUNK));
            }
            chunks.awaitAcks();
            final List<Integer> ids = chunks.ids();
            final int leader = cluster.awaitLeader().memberId();
            final ClusterMember follower = cluster.member((leader + 1) % MEMBERS);
            cluster.await(
                    () -> redirectOf(follower, caOnly).equals(leader + " " + endpoints.get(leader)), "no redirect");

            // when: the leader is asked, over its own TLS listener, to transfer leadership
            try (StowageClient operator = StowageClient.connect(sessions.apply(Role.OPERATOR))) {
                assertThat(operator.leaderMember()).isEqualTo(leader);
                final UnsafeBuffer transferRequest = new FrameBuilder()
                        .as(TestCluster.CLUSTER, Role.OPERATOR, 0)
                        .transferLeadership(leader);
                assertThat(operator.offer(transferRequest, 0, transferRequest.capacity()))
                        .isPositive();
                chunks.await(() -> operator.poll((frame, offset, length) -> true) >= 0
                        && operator.state() == StowageClient.State.LOST);
            }
            final int second = cluster.awaitLeaderOtherThan(leader).memberId();
            assertServed(chunks, ids, sessions);

            // when: the new leader stops
            cluster.await(() -> cluster.member(leader).leaderMember() == second, "it does not follow");
            cluster.stop(second);
            assertServed(chunks, ids, sessions);
        }
    }

    /**
     * Returns the leader's member ID and endpoint from a follower's redirect. A follower names no leader while it
     * misses heartbeats, as on a busy machine.
     */
    private static String redirectOf(final ClusterMember follower, final TlsFiles caOnly) {
        try (RawTlsClient client = new RawTlsClient(caOnly.read(), follower.tlsPort())) {
            final SessionEventDecoder verdict = client.open(TestCluster.CLUSTER, Role.OPERATOR, 0, new byte[32]);
            assertThat(verdict.result()).isEqualTo(ResultCode.NOT_LEADER);
            return verdict.leaderMember() + " " + verdict.detail();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertServed(
            final DatagramChunks chunks, final List<Integer> ids, final Function<Role, SessionContext> sessions) {
        chunks.awaitAcks();
        assertThat(chunks.ids()).isEqualTo(ids).doesNotContain(0);
        try (BlockingOperator operator = BlockingOperator.connect(sessions.apply(Role.OPERATOR), TIMEOUT_NS)) {
            chunks.await(() -> operator.status().healthy() == CHUNKS);
        }
    }
}
