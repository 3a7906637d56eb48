package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import io.stowage.server.admin.AdminServer;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.admin.HostStatus;
import io.stowage.server.admin.Metric;
import io.stowage.server.admin.Metrics;
import io.stowage.server.admin.ServerCounter;
import io.stowage.server.session.Secrets;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the admin listener's HTTP endpoints: metrics, readiness, liveness and version. */
@Timeout(300)
class AdminPortTest {
    private static final AdminSettings ADMIN = new AdminSettings("127.0.0.1", 0, "1.2.3");

    /** Counters that other tests cover, because they need a small disk, a cluster, or many concurrent requests. */
    private static final Set<ServerCounter> TESTED_ELSEWHERE = EnumSet.of(
            ServerCounter.DISK_FULL,
            ServerCounter.ERRORS,
            ServerCounter.STATE_HASH_VOTES,
            ServerCounter.STATE_HASHES_AGREED,
            ServerCounter.TURNS_FULL);

    @TempDir
    private Path directory;

    private final HttpClient http = HttpClient.newHttpClient();

    @AfterEach
    void close() {
        http.close();
    }

    @Test
    void shouldExportServerActivityAsMetrics() throws IOException {
        final Secrets secrets = Secrets.generate(new SecureRandom());
        final StandaloneServer.Context ctx = context().secrets(secrets).datagramPort(0);
        ctx.sessions().responseTermBufferLength(64 << 10).replyQueueBytes(64 << 10);
        try (StandaloneServer server = StandaloneServer.launch(ctx);
                RawClient client = RawClient.ipc(server)
                        .open(server.clusterId(), Role.OPERATOR, 0, Objects.requireNonNull(secrets.of(Role.OPERATOR)));
                RawClient slow = RawClient.ipc(server)
                        .open(server.clusterId(), Role.OPERATOR, 0, Objects.requireNonNull(secrets.of(Role.OPERATOR)));
                RawClient unauthenticated = RawClient.ipc(server)) {
            // given
            final Map<String, Double> before = metrics(server);

            // when: commands, queries, a malformed frame and datagram, a wrong secret, and a client that never reads
            // its replies
            client.send(client.frames.registerNode("10.0.0.1", "n1"));
            client.send(client.frames.headerOnly(9_999, 0, 8, 64));
            client.send(client.frames.transferLeadership(0));
            unauthenticated.handshake(server.clusterId(), Role.OPERATOR, 0, new byte[16]);
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.send(
                        new DatagramPacket(new byte[40], 40, InetAddress.getLoopbackAddress(), server.datagramPort()));
            }
            final UnsafeBuffer query = slow.frames.statusQuery();
            boolean hasWaited = false;
            while (client.counter(ServerCounter.SESSIONS_CLOSED_SLOW) == 0) {
                slow.trySend(query);
                hasWaited |= client.counter(ServerCounter.REPLIES_WAITING) > 0;
            }
            client.awaitUntil(() -> client.counter(ServerCounter.DATAGRAMS_DROPPED) > 0, "the datagram was not seen");

            // then
            final Map<String, Double> after = metrics(server);
            assertThat(hasWaited).isTrue();
            assertThat(Arrays.stream(ServerCounter.values())
                            .filter(counter ->
                                    !TESTED_ELSEWHERE.contains(counter) && counter != ServerCounter.REPLIES_WAITING)
                            .map(counter -> exposedName(counter.metric())))
                    .allSatisfy(name -> {
                        // The longest batch may have been the first one of all.
                        final double least = name.contains("longest") ? 0 : before.getOrDefault(name, 0.0);
                        assertThat(after.get(name)).as(name).isNotNull().isNotEqualTo(least);
                    });
            assertThat(after.get(Metrics.BATCH_TIME.metricName() + "_count"))
                    .isGreaterThan(before.get(Metrics.BATCH_TIME.metricName() + "_count"));
        }
    }

    @Test
    void shouldServeReadinessLivenessVersionAndMetrics() {
        try (StandaloneServer server = StandaloneServer.launch(context())) {
            assertThat(get(server, "/readyz").body()).isEqualTo("ready\n");
            assertThat(get(server, "/livez").body()).isEqualTo("alive\n");
            assertThat(get(server, "/version").body())
                    .contains("\"version\":\"1.2.3\"", server.clusterId().toString());
            assertThat(get(server, "/").body()).contains("/metrics", "/readyz");
            assertThat(List.of("/nothing", "/livezzz", "/readyz/now", "/versions", "/metricsx", "/metrics/chunks/1"))
                    .allSatisfy(path ->
                            assertThat(get(server, path).statusCode()).as(path).isEqualTo(404));
            assertThat(get(server, "/livez/?verbose").body()).isEqualTo("alive\n");
            assertThat(get(server, "/metrics?name%5B%5D=stowage_ready").body())
                    .contains("stowage_ready")
                    .doesNotContain("jvm_");
            assertThat(get(server, "/metrics").headers().allValues("Vary"))
                    .containsExactlyInAnyOrder("Accept", "Accept-Encoding");
            assertThat(get(server, "/metrics?debug=text").body()).contains("stowage_ready");
            assertThat(metrics(server))
                    .containsEntry("stowage_ready", 1.0)
                    .containsEntry("stowage_leader", 1.0)
                    .containsKey("jvm_memory_used_bytes");
        }
    }

    @Test
    void shouldServeLivenessDespiteIdleConnections() throws IOException {
        final List<Socket> idleSockets = new ArrayList<>();
        try (AdminServer admin =
                Objects.requireNonNull(AdminServer.open(ADMIN, AdminServer.routes(new HostStatus(), ADMIN)))) {
            final URI live = URI.create(admin.url() + "/livez");
            for (int i = 0; i < 100; i++) {
                idleSockets.add(new Socket(InetAddress.getLoopbackAddress(), live.getPort()));
            }

            assertThat(http.sendAsync(HttpRequest.newBuilder(live).build(), HttpResponse.BodyHandlers.ofString())
                            .join()
                            .body())
                    .isEqualTo("alive\n");
        } finally {
            CloseHelper.closeAll(idleSockets);
        }
    }

    /** Uses the Accept header that Prometheus sends when native histograms are enabled. */
    @Test
    void shouldAcceptScrapeThatPrefersProtobuf() {
        try (StandaloneServer server = StandaloneServer.launch(context())) {
            final HttpRequest request = HttpRequest.newBuilder(URI.create(server.adminUrl() + "/metrics"))
                    .header(
                            "Accept",
                            "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited;q=0.7,"
                                    + "application/openmetrics-text;version=1.0.0;q=0.5,text/plain;version=0.0.4;q=0.3")
                    .build();

            assertThat(http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                            .join()
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void shouldCountErrors() throws Exception {
        try (StandaloneServer server = StandaloneServer.launch(context())) {
            assertThat(metrics(server)).containsEntry("stowage_errors_total", 0.0);

            TestServers.causeDriverError(server.aeronDirectoryName());

            while (metrics(server).getOrDefault("stowage_errors_total", 0.0) == 0) {
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }

    @Test
    void shouldRunWithoutAdminListenerIfPortIsInUse() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                StandaloneServer server = StandaloneServer.launch(
                        context().admin(new AdminSettings("127.0.0.1", taken.getLocalPort(), "1.2.3")))) {
            assertThat(server.isRunning()).isTrue();
            assertThat(server.adminUrl()).isNull();
        }
    }

    private StandaloneServer.Context context() {
        return TestServers.context(directory).admin(new AdminSettings("127.0.0.1", 0, "1.2.3"));
    }

    private static String exposedName(final Metric metric) {
        return metric.metricName() + (metric.type() == Metric.Type.COUNTER ? "_total" : "");
    }

    private Map<String, Double> metrics(final StandaloneServer server) {
        final Map<String, Double> values = new HashMap<>();
        final Stream<String> lines = get(server, "/metrics").body().lines();
        lines.filter(line -> !line.startsWith("#"))
                .map(line -> List.of(line.split("[{ ]", 2)))
                .forEach(line -> values.merge(
                        line.getFirst(),
                        Double.valueOf(line.getLast()
                                .substring(line.getLast().lastIndexOf(' ') + 1)
                                .replace("Inf", "Infinity")),
                        Double::sum));
        return values;
    }

    private HttpResponse<String> get(final StandaloneServer server, final String path) {
        return http.sendAsync(
                        HttpRequest.newBuilder(URI.create(server.adminUrl() + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
    }
}
