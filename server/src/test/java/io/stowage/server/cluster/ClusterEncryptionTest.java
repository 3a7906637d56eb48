package io.stowage.server.cluster;

import static io.stowage.server.cluster.MemberDirectories.awaitCaughtUp;
import static io.stowage.server.cluster.MemberDirectories.createPool;
import static io.stowage.server.cluster.MemberDirectories.pools;
import static io.stowage.server.cluster.MemberDirectories.snapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.internal.driver.OwnDriver;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.RevocationKind;
import io.stowage.codecs.Role;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.driver.EncryptedEndpoints;
import io.stowage.server.encryption.EncryptionWatch;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.encryption.MemberStreams;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(300)
class ClusterEncryptionTest {
    private final Secrets secrets =
            Secrets.generate(new SecureRandom()).withMembers(new SecureRandom(), List.of(0, 1, 2));

    @TempDir
    private Path directory;

    @Test
    void shouldRequireEncryptionEverywhereOnceOneMemberDoes() {
        try (TestCluster cluster = new TestCluster(directory, 3, secrets)) {
            start(cluster, 0, EncryptionMode.OFF);
            start(cluster, 1, EncryptionMode.OPTIONAL);
            start(cluster, 2, EncryptionMode.OPTIONAL);
            createPool(cluster, "mixed");
            awaitCaughtUp(cluster, 0, 1, 2);
            snapshot(cluster, 0, 1, 2);
            assertThat(metric(cluster.member(1), "peer_encryption_required")).isZero();

            cluster.stop(0);
            IoUtil.delete(cluster.directoryOf(0).toFile(), false);
            start(cluster, 0, EncryptionMode.REQUIRED);
            createPool(cluster, "required");
            awaitCaughtUp(cluster, 0, 1, 2);

            final int leader = cluster.awaitLeader().memberId();
            cluster.await(
                    () -> Files.exists(cluster.directoryOf(leader).resolve(EncryptionWatch.MARKER)), "not recorded");
            cluster.stop(leader);
            createPool(cluster, "missed");
            assertThat(metric(start(cluster, leader, EncryptionMode.OFF), "peer_encryption_required"))
                    .isOne();
            awaitCaughtUp(cluster, 0, 1, 2);
            assertThat(pools(cluster)).contains("mixed", "required", "missed");

            // Followers read the datagrams of long entries in bulk.
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                for (int i = 0; i < 8; i++) {
                    client.send(new UnsafeBuffer(new byte[32 << 10]));
                }
                assertThat(client.sendWithRetry(() -> client.frames.registerNode("10.0.0.1", "after")))
                        .isEqualTo(ResultCode.OK);
            }
            for (int id = 0; id < 3; id++) {
                assertThat(metric(cluster.member(id), "invalid_frames_total")).isZero();
            }
        }
    }

    @Test
    void shouldKeepClientsOutOfMemberSessionsAndBackupsOutOfElections() {
        try (TestCluster cluster = new TestCluster(directory, 1, secrets)) {
            final ClusterMember member = start(cluster, 0, EncryptionMode.REQUIRED);
            cluster.awaitLeader();
            // A session as the TLS listener opens it for a client.
            try (BlockingOperator relayed = BlockingOperator.connect(
                            cluster.session()
                                    .aeronDirectoryName(member.aeronDirectoryName())
                                    .responseStreamId(MemberStreams.EGRESS)
                                    .connectTimeoutNs(TimeUnit.MINUTES.toNanos(1)),
                            TimeUnit.MINUTES.toNanos(1));
                    RawClusterClient plain = cluster.client().open(TestCluster.CLUSTER)) {
                for (long session = 0; session < plain.sessionId(); session++) {
                    plain.sendInSession(session, plain.frames.registerNode("10.0.0.1", "injected"));
                }
                // Its reply shows that the member has read everything before it.
                plain.stateHash();
                assertThat(relayed.nodes()).isEmpty();
            }
            final String forbidden = "peer_rejected_total{reason=\"forbidden\"}";
            final double before = metric(member, forbidden);
            assertThat(before).isPositive();

            final MemberEndpoints members = member.context().members();
            final MemberEncryption backup =
                    MemberEncryption.ofBackup(EncryptionMode.REQUIRED, secrets.only(Role.OPERATOR), members);
            try (OwnDriver driver = OwnDriver.launch(context -> EncryptedEndpoints.install(context, backup));
                    Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
                final Publication consensus = aeron.addPublication(
                        "aeron:udp?term-length=64k|endpoint="
                                + members.member(0).consensus(),
                        MemberStreams.CONSENSUS);
                final UnsafeBuffer request = new UnsafeBuffer(new byte[64]);
                new RequestVoteEncoder()
                        .wrapAndApplyHeader(request, 0, new MessageHeaderEncoder())
                        .candidateTermId(99);
                cluster.await(() -> consensus.offer(request) > 0, "the backup cannot connect");
                cluster.await(() -> metric(member, forbidden) > before, "the backup's request for votes is accepted");
            }
        }
    }

    @Test
    void shouldNameAResponseStreamThatMembersUse() {
        try (TestCluster cluster = new TestCluster(directory, 1, secrets)) {
            start(cluster, 0, EncryptionMode.REQUIRED);
            cluster.awaitLeader();
            // On a busy machine, an attempt can end before it has reached the member.
            cluster.await(
                    () -> catchThrowable(() -> BlockingOperator.connect(
                                            cluster.session()
                                                    .responseStreamId(MemberStreams.CONSENSUS)
                                                    .connectTimeoutNs(TimeUnit.SECONDS.toNanos(2)),
                                            TimeUnit.SECONDS.toNanos(2))
                                    .close())
                            .toString()
                            .contains("refuses the response stream ID 108"),
                    "the cause is not named");
        }
    }

    @Test
    void shouldGiveNoKeysForARevokedOperatorSecret() {
        try (TestCluster cluster = new TestCluster(directory, 1, secrets)) {
            final ClusterMember member = start(cluster, 0, EncryptionMode.REQUIRED);
            createPool(cluster, "first");
            try (BlockingOperator operator = BlockingOperator.connect(cluster.session(), TimeUnit.MINUTES.toNanos(1))) {
                cluster.await(
                        () -> new ClusterQueries(operator).rules().level()
                                == new ClusterQueries(operator).rules().newestLevel(),
                        "the feature level does not rise");
                operator.command(() -> operator.client().revoke(RevocationKind.SHARED, ""))
                        .orThrow();
            }
            assertThat(getsKeys(cluster, member, secrets)).isTrue();
            assertThat(getsKeys(cluster, member, secrets.only(Role.OPERATOR))).isFalse();
        }
    }

    private static boolean getsKeys(final TestCluster cluster, final ClusterMember member, final Secrets secrets) {
        final MemberEndpoints members = member.context().members();
        final MemberEncryption backup = MemberEncryption.ofBackup(EncryptionMode.REQUIRED, secrets, members);
        try (OwnDriver driver = OwnDriver.launch(context -> EncryptedEndpoints.install(context, backup));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            aeron.addPublication(
                    "aeron:udp?term-length=64k|endpoint=" + members.member(0).consensus(), MemberStreams.CONSENSUS);
            cluster.await(
                    () -> backup.handshakeCount() > 0
                            || metric(member, "peer_rejected_total{reason=\"authentication\"}") > 0,
                    "no handshake");
            return backup.handshakeCount() > 0;
        }
    }

    @Test
    void shouldNotStartWithoutSecrets() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE)) {
            assertThatThrownBy(() -> start(cluster, 0, EncryptionMode.REQUIRED))
                    .hasMessageContaining("needs the secrets of all members");
        }
    }

    private static ClusterMember start(final TestCluster cluster, final int id, final EncryptionMode mode) {
        return cluster.start(id, cluster.context(id).encryption(mode).admin(new AdminSettings("127.0.0.1", 0, "test")));
    }

    private static double metric(final ClusterMember member, final String name) {
        final String prefix = "stowage_" + name + ' ';
        try (InputStream page =
                URI.create(member.adminUrl() + "/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(prefix))
                    .mapToDouble(line -> Double.parseDouble(line.substring(prefix.length())))
                    .findFirst()
                    .orElseThrow();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
