package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.security.AuthenticationException;
import io.stowage.codecs.Role;
import io.stowage.server.DatagramChunks;
import io.stowage.server.TestServers;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.session.Secrets;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the metrics that a member's admin listener serves. */
@Timeout(300)
@Tag("slow")
class MemberMetricsTest {
    @TempDir
    private Path directory;

    private final HttpClient http = HttpClient.newHttpClient();

    @AfterEach
    void close() {
        http.close();
    }

    @Test
    void shouldExportMemberAndClusterMetricsAsLeader() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE)) {
            final ClusterMember member =
                    cluster.start(0, cluster.context(0).admin(new AdminSettings("127.0.0.1", 0, "1.2.3")));
            cluster.await(() -> get(member, "/readyz").equals("ready\n"), "the member is not ready");
            final String beforeFirstClient = get(member, "/metrics");
            assertThat(beforeFirstClient).contains("\nstowage_nodes 0.0\n", "\nstowage_finding{");

            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                assertThat(findings(beforeFirstClient)).isEqualTo(findings(get(member, "/metrics")));
                client.send(client.frames.registerNode("10.0.0.1", "n1"));
                cluster.await(() -> get(member, "/metrics").contains("\nstowage_nodes 1.0\n"), "the node is not told");
            }
            assertThat(get(member, "/metrics"))
                    .contains("\nstowage_leader 1.0\n", "\nstowage_errors_total 0.0\n")
                    .doesNotContain("\nstowage_commands_total 0.0\n", "\nstowage_batch_seconds_count 0\n");

            TestServers.causeDriverError(member.aeronDirectoryName());
            cluster.await(
                    () -> !get(member, "/metrics").contains("\nstowage_errors_total 0.0\n"),
                    "the error is not counted");
        }
    }

    @Test
    void shouldExportSessionsAndRefusedSecrets() {
        final Secrets secrets = Secrets.generate(new SecureRandom());
        final byte[] wrong = new byte[Secrets.GENERATED_LENGTH];
        try (TestCluster cluster = new TestCluster(directory, 1, secrets);
                DatagramChunks chunks = new DatagramChunks()) {
            final ClusterMember member =
                    cluster.start(0, cluster.context(0).admin(new AdminSettings("127.0.0.1", 0, "1.2.3")));
            cluster.awaitLeader();

            // when: ten chunks connect, more than the member's internal sessions, and an extent manager uses a wrong
            // secret
            for (int i = 0; i < 10; i++) {
                chunks.add(cluster.datagramChannel(), Objects.requireNonNull(secrets.of(Role.CHUNK)));
            }
            chunks.awaitAcks();
            try (RawClusterClient client = cluster.client(wrong)) {
                assertThatThrownBy(() -> client.connect(TestCluster.CLUSTER, Role.EXTENT_MANAGER, 7))
                        .isInstanceOf(AuthenticationException.class);
            }

            // then
            chunks.await(() -> get(member, "/metrics").contains("\nstowage_secrets_refused_total 1.0\n"));
            assertThat(get(member, "/metrics"))
                    .containsPattern("\nstowage_sessions 1\\d\\.0\n")
                    .contains("\nstowage_datagrams_overflowed_total ")
                    .contains("stowage_finding{code=\"SECRET_REFUSED\",level=\"warn\"} 1.0\n");

            // when, then: the finding clears once the extent manager uses the right secret
            cluster.client(Role.EXTENT_MANAGER)
                    .open(TestCluster.CLUSTER, Role.EXTENT_MANAGER, 7)
                    .close();
            assertThat(get(member, "/metrics"))
                    .contains("stowage_finding{code=\"SECRET_REFUSED\",level=\"warn\"} 0.0\n");
        }
    }

    private static List<String> findings(final String metrics) {
        return metrics.lines()
                .filter(line -> line.startsWith("stowage_finding{") && !line.endsWith(" 0.0"))
                .toList();
    }

    private String get(final ClusterMember member, final String path) {
        return http.sendAsync(
                        HttpRequest.newBuilder(URI.create(member.adminUrl() + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
    }
}
