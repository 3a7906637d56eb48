package io.stowage.system.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ReserveAction;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.examples.ServiceManager;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a service manager's commands and events against three members with secrets, over Aeron, TLS and HTTPS, and
 * across a failover.
 */
@Tag("long")
@Timeout(600)
class ServiceManagerIT {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(90);

    @TempDir
    private Path root = Path.of("");

    @Test
    void shouldManageNodesAndFollowTheirEvents() throws IOException, InterruptedException {
        try (MemberFleet fleet =
                MemberFleet.secure(Program.current(), root.resolve("files"), "cluster.election-timeout=5s")) {
            fleet.awaitCaughtUp();
            fleet.awaitFeatureLevel(true);
            assertThat(runAsOperator("config", "set", "TOPOLOGY_STABLE_MS", "500ms")
                            .status())
                    .isZero();
            try (ServerProcess overAeron = example(fleet.channel(), secrets().toString());
                    ServerProcess overTls = example(tlsChannel(fleet), secrets().toString(), ca().toString())) {
                final List<ServerProcess> examples = List.of(overAeron, overTls);
                assertThat(post(
                                fleet,
                                "{'command':'registerNode','name':'n1','dataIp':'10.0.0.1','zone':'z','rack':'r'}"))
                        .contains("\"OK\"");
                examples.forEach(example -> example.await("topology 1 is stable"));

                // Both examples are connected by now, so they can learn of the following changes only from events.
                try (BlockingOperator manager =
                        BlockingOperator.connect(session(fleet, Role.SERVICE_MANAGER), TIMEOUT_NS)) {
                    manager.registerNode("10.0.0.2", "n2", "z", "r", "")
                            .outcome()
                            .orThrow();
                    manager.command(() -> manager.client().maintenance(2, 0, true))
                            .orThrow();
                    assertThat(manager.command(() -> manager.client().removeNode(1))
                                    .result())
                            .isEqualTo(ResultCode.NOT_AUTHORISED);
                }
                examples.forEach(example -> example.await("node 2 is in maintenance"));
                examples.forEach(example -> example.await("topology 2 is stable"));
                enableChunkCapabilities(fleet);

                final long before = Cli.parse(send(fleet, "/v1/events", HttpRequest.newBuilder()))
                        .get("position")
                        .longValue();
                final int leader = fleet.awaitLeader();
                fleet.process(leader).kill();
                fleet.awaitLeaderOtherThan(leader);

                assertThat(post(fleet, "{'command':'maintenance','node':2,'on':false}"))
                        .contains("\"OK\"");
                examples.forEach(example -> example.await("node 2 is in service"));
                assertThat(send(fleet, "/v1/events?waitMs=30000&after=" + before, HttpRequest.newBuilder()))
                        .containsOnlyOnce("\"maintenanceChanged\"");
            }
            assertThat(chunkCapabilitiesOnConnect(fleet)).containsExactly(5L);
            assertThat(post(fleet, "{'command':'setLicence','maxNodes':2,'expiry':1}"))
                    .contains("\"OK\"");
            assertThat(runAsOperator("health").out()).contains("LICENCE_EXPIRED", "LICENCE_FULL");
        }
    }

    private void enableChunkCapabilities(final MemberFleet fleet) {
        try (BlockingOperator operator = BlockingOperator.connect(session(fleet, Role.OPERATOR), TIMEOUT_NS)) {
            operator.registerChunk("10.0.0.1", 1, "", 0, 5).outcome().orThrow();
            while (new ClusterQueries(operator).steering().capabilities() == 0) {
                assertThat(Thread.interrupted()).as("timed out").isFalse();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }
    }

    private List<Long> chunkCapabilitiesOnConnect(final MemberFleet fleet) {
        final List<Long> received = new ArrayList<>();
        final ExtentListener listener = new ExtentListener() {
            @Override
            public ReserveAction onReserved(
                    final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
                return ReserveAction.ABANDON;
            }

            @Override
            public void onChunkCapabilities(final long enabled) {
                received.add(enabled);
            }
        };
        ExtentManagerClient.connect(new ExtentManagerClient.Context()
                        .withoutTableIdentity()
                        .session(session(fleet, Role.EXTENT_MANAGER).senderId(7).incarnation(1))
                        .listener(listener))
                .close();
        return received;
    }

    private static ServerProcess example(final String... args) {
        return ServerProcess.start(Program.current(), ServiceManager.class, args);
    }

    private SessionContext session(final MemberFleet fleet, final Role role) {
        return new SessionContext()
                .channel(tlsChannel(fleet))
                .role(role)
                .secretSupplier(fleet.secret(role)::clone)
                .connectTimeoutNs(TIMEOUT_NS)
                .tls(new TlsConnector(new TlsFiles(ca(), null, null)));
    }

    private static String tlsChannel(final MemberFleet fleet) {
        return IntStream.range(0, fleet.size())
                .mapToObj(member -> "localhost:" + fleet.tlsPort(member))
                .collect(Collectors.joining(",", "tls:", ""));
    }

    private String post(final MemberFleet fleet, final String command) throws IOException, InterruptedException {
        return send(
                fleet,
                "/v1",
                HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.ofString(command.replace('\'', '"'))));
    }

    /** Sends a request with the service manager's secret, until a leader accepts it. */
    private String send(final MemberFleet fleet, final String path, final HttpRequest.Builder request)
            throws IOException, InterruptedException {
        final String secret = Files.readAllLines(secrets()).stream()
                .filter(line -> line.startsWith("SERVICE_MANAGER="))
                .map(line -> line.substring(line.indexOf('=') + 1))
                .findFirst()
                .orElseThrow();
        try (HttpClient http = HttpClient.newBuilder()
                .sslContext(new TlsFiles(ca(), null, null).read())
                .version(HttpClient.Version.HTTP_1_1)
                .build()) {
            while (true) {
                final HttpResponse<String> response = http.send(
                        request.uri(URI.create("https://localhost:" + fleet.tlsPort(fleet.awaitLeader()) + path))
                                .setHeader("Authorization", "Bearer " + secret)
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
                if (!List.of(307, 503, 504).contains(response.statusCode())) {
                    return response.body();
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            }
        }
    }

    private Cli.Result runAsOperator(final String... words) {
        return Cli.run(Stream.concat(
                        Stream.of(words),
                        Stream.of(
                                "--dir", root.resolve("files/clients/operator").toString(), "--timeout", "60"))
                .toArray(String[]::new));
    }

    private Path secrets() {
        return root.resolve("files/clients/service-manager/secrets");
    }

    private Path ca() {
        return root.resolve("files/clients/service-manager/ca.crt");
    }
}
