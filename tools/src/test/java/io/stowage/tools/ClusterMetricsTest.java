package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.scenario.EngineTarget;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.scenario.log.LogEntry;
import io.stowage.server.admin.AdminServer;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.admin.ChunkMetric;
import io.stowage.server.admin.HostStatus;
import io.stowage.server.admin.Metric;
import io.stowage.server.admin.Metrics;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the cluster metrics that the admin listener exports after the manual's scenarios have been applied to the
 * engine.
 */
@Timeout(300)
class ClusterMetricsTest {
    private static final AdminSettings ADMIN = new AdminSettings("127.0.0.1", 0, "1.2.3");

    private static final Path MANUAL = Path.of("..", "docs", "scenarios");
    private static final Path TEST_SCENARIOS = Path.of("src", "test", "resources", "metrics");
    private static final long PAUSE_NS = 20_000;

    private final HttpClient http = HttpClient.newHttpClient();
    private final HostStatus status = new HostStatus();
    private int queryCount;

    @AfterEach
    void close() {
        http.close();
    }

    @Test
    @Tag("slow")
    void shouldVaryEveryMetricAcrossTheScenarios() throws IOException {
        status.leadsWhen(() -> true);
        final Map<String, Set<String>> seen = new HashMap<>();
        int level =
                FeatureLevel
                        .V0_1; // Only the first scenario, which needs no newer feature, runs at the old level. That is
        // enough
        // to vary the feature level metric.
        for (final Path scenario : scenarios()) {
            // Use a new admin listener each time: it caches the pool metrics for 100 times as long as they took to
            // compute.
            try (Engine engine = new Engine(Limits.small(), level);
                    AdminServer server =
                            Objects.requireNonNull(AdminServer.open(ADMIN, AdminServer.routes(status, ADMIN)))) {
                logOf(scenario).forEach(entry -> entry.applyTo(engine, ReplySink.NONE));
                final long figure = engine.position();
                engine.memberStatusOfHost(reply -> reply.rowsCount(1)
                        .next()
                        .member(0)
                        .lagBytes(figure)
                        .freeBytes(figure)
                        .flushMicros(figure));
                status.cluster(new UUID(engine.clusterHigh(), engine.clusterLow()));
                collectValues(seen, fetchPage(engine, server.url() + "/metrics"));
                collectValues(seen, fetchPage(engine, server.url() + "/metrics/chunks"));
                level = FeatureLevel.NEWEST;
            }
        }

        final List<String> names = Stream.concat(
                        Metrics.ofCluster().stream(),
                        Stream.of(ChunkMetric.values())
                                .flatMap(metric ->
                                        Stream.of(ChunkMetric.Scope.values()).map(metric::of)))
                .map(Metric::metricName)
                .toList();
        assertThat(names)
                .allSatisfy(name ->
                        assertThat(seen.getOrDefault(name, Set.of())).as(name).hasSizeGreaterThan(1));
    }

    @Test
    void shouldExportFindingsAndQueryEachListingOnce() throws IOException {
        status.leadsWhen(() -> true);
        try (Engine engine = new Engine(Limits.small(), FeatureLevel.NEWEST);
                AdminServer server =
                        Objects.requireNonNull(AdminServer.open(ADMIN, AdminServer.routes(status, ADMIN)))) {
            logOf(MANUAL.resolve("silent-chunk.jsonl")).forEach(entry -> entry.applyTo(engine, ReplySink.NONE));
            status.cluster(new UUID(engine.clusterHigh(), engine.clusterLow()));

            assertThat(fetchPage(engine, server.url() + "/metrics").lines())
                    .contains(
                            "stowage_finding{code=\"CHUNK_LOST\",level=\"warn\"} 1.0",
                            "stowage_finding{code=\"POOL_FULL\",level=\"error\"} 0.0")
                    .noneMatch(line -> line.contains("MEMBER_SILENT"));
            assertThat(queryCount)
                    .as(
                            "status, headroom, layouts, troubles, settings, overrides, extent managers, chunks, nodes, pools, space, balance, disks, spread, stop lock, licence, members, and four selected listings")
                    .isEqualTo(21);
        }
    }

    @Test
    void shouldExportSurvivalOnlyWhileItIsKnown(@TempDir final Path scratch) throws IOException {
        final Path reported = TEST_SCENARIOS.resolve("poor-spread.jsonl");
        final Path outdated = Files.writeString(
                scratch.resolve("outdated.jsonl"),
                Files.readString(reported) + "{\"command\":\"moveNode\",\"node\":1,\"zone\":\"z\",\"rack\":\"r3\"}\n");

        assertThat(metricsAfter(reported))
                .contains(
                        "stowage_pool_survival_known{pool=\"default\",tier=\"capacity\"} 1.0",
                        "stowage_pool_survives{domain=\"node\",pool=\"default\",tier=\"capacity\"} 2.0",
                        "stowage_pool_survives{domain=\"rack\",pool=\"default\",tier=\"capacity\"} 0.0",
                        "stowage_pool_dependent_extents{domain=\"rack\",pool=\"default\",tier=\"capacity\"} 4.0",
                        "stowage_pool_poorly_spread_extents{move=\"refused\",pool=\"default\",tier=\"capacity\"} 3.0",
                        "stowage_pool_degraded_extents{pool=\"default\",tier=\"capacity\"} 2.0",
                        "stowage_pool_unreadable_extents{pool=\"default\",tier=\"performance\"} 1.0",
                        "stowage_pool_attached_extents{pool=\"default\",replica=\"remote\",tier=\"capacity\"} 4.0",
                        "stowage_pool_locality_move_extents{move=\"refused\",pool=\"default\",tier=\"capacity\"} 1.0",
                        "stowage_pool_allocated_ratio{pool=\"default\",tier=\"capacity\"} 0.0225",
                        "stowage_pool_sink_waiting_bytes{pool=\"default\"} 1024.0",
                        "stowage_pool_refused_conversion_extents{conversion=\"pin\",pool=\"default\"} 2.0",
                        "stowage_finding{code=\"PIN_BLOCKED\",level=\"warn\"} 1.0",
                        "stowage_stop_lock_nodes 1.0");
        assertThat(metricsAfter(outdated))
                .contains(
                        "stowage_pool_survival_known{pool=\"default\",tier=\"capacity\"} 0.0",
                        "stowage_finding{code=\"SPREAD_UNKNOWN\",level=\"warn\"} 1.0")
                .noneMatch(line -> line.startsWith("stowage_pool_survives"))
                .noneMatch(line -> line.startsWith("stowage_pool_attached_extents") && line.contains("capacity"));
    }

    @Test
    void shouldExportWhatDoesNotMeetTheSurvivalRule() throws IOException {
        assertThat(metricsAfter(TEST_SCENARIOS.resolve("survival-rule-unmet.jsonl")))
                .contains(
                        "stowage_pool_survival_rule_unmet_extents{pool=\"default\",tier=\"capacity\"} 9.0",
                        "stowage_finding{code=\"SURVIVAL_RULE_UNMET\",level=\"warn\"} 1.0");
    }

    @Test
    void shouldExportAnExpiredLicence() throws IOException {
        assertThat(metricsAfter(MANUAL.resolve("licence-expired.jsonl")))
                .contains(
                        "stowage_finding{code=\"LICENCE_EXPIRED\",level=\"error\"} 1.0",
                        "stowage_finding{code=\"POOL_FULL\",level=\"error\"} 0.0",
                        "stowage_licence_used_ratio{resource=\"nodes\"} 0.75",
                        "stowage_pool_new_bytes{pool=\"default\",tier=\"capacity\"} 0.0")
                .anyMatch(line -> line.startsWith("stowage_licence_remaining_seconds -"));
    }

    @Test
    void shouldExportOnlyLoadsThatAreKnown() throws IOException {
        assertThat(metricsAfter(MANUAL.resolve("io-load.jsonl")))
                .contains(
                        "stowage_rack_reads_per_second{pool=\"default\",rack=\"r1\",zone=\"z1\"} 0.0",
                        "stowage_rack_load_unknown{pool=\"default\",rack=\"r1\",zone=\"z1\"} 2.0");
        assertThat(metricsAfter(MANUAL.resolve("licence-expired.jsonl")))
                .contains("stowage_rack_load_unknown{pool=\"default\",rack=\"r1\",zone=\"z1\"} 3.0")
                .noneMatch(line -> line.startsWith("stowage_rack_reads_per_second"));
    }

    private List<String> metricsAfter(final Path scenario) throws IOException {
        status.leadsWhen(() -> true);
        try (Engine engine = new Engine(Limits.small(), FeatureLevel.NEWEST);
                AdminServer server =
                        Objects.requireNonNull(AdminServer.open(ADMIN, AdminServer.routes(status, ADMIN)))) {
            logOf(scenario).forEach(entry -> entry.applyTo(engine, ReplySink.NONE));
            status.cluster(new UUID(engine.clusterHigh(), engine.clusterLow()));
            return fetchPage(engine, server.url() + "/metrics").lines().toList();
        }
    }

    @Test
    void shouldCountAMissingSegmentOfAnUnresponsiveExtentManager(@TempDir final Path scratch) throws IOException {
        final Path scenario = Files.writeString(scratch.resolve("no-manager.jsonl"), """
                {"command":"registerChunk","ip":"10.0.0.1","port":10201}
                {"command":"connectEm","em":21,"incarnation":1}
                {"command":"reportSpace","em":21,"version":1,"rows":[\
                {"chunk":1,"tier":"CAPACITY","provision":"THICK","priority":"NORMAL","segments":1,"bytes":268435456}]}
                {"tick":310000}
                """);

        assertThat(metricsAfter(scenario))
                .contains(
                        "stowage_em_missing_segments{em=\"21\",may_lose=\"unknown\"} 1.0",
                        "stowage_finding{code=\"SEGMENT_MISSING\",level=\"warn\"} 1.0",
                        "stowage_finding{code=\"EM_SILENT\",level=\"warn\"} 1.0");
    }

    private static List<Path> scenarios() throws IOException {
        try (Stream<Path> manual = Files.list(MANUAL);
                Stream<Path> testScenarios = Files.list(TEST_SCENARIOS)) {
            return Stream.concat(manual, testScenarios)
                    .filter(file -> file.toString().endsWith(".jsonl"))
                    .sorted()
                    .toList();
        }
    }

    private static List<LogEntry> logOf(final Path scenario) throws IOException {
        try (EngineTarget target = new EngineTarget(Limits.small(), false);
                Reader lines = Files.newBufferedReader(scenario)) {
            new ScenarioRunner(target).run(lines, Writer.nullWriter());
            return List.copyOf(target.log().entries());
        }
    }

    /** Fetches a page from the admin listener, and runs the listener's queries on the engine while waiting. */
    private String fetchPage(final Engine engine, final String url) {
        final CompletableFuture<HttpResponse<String>> answer =
                http.sendAsync(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
        while (!answer.isDone()) {
            if (status.queries().answer(engine) == 0) {
                LockSupport.parkNanos(PAUSE_NS);
            } else {
                queryCount++;
            }
        }
        assertThat(answer.join().statusCode()).isEqualTo(200);
        return answer.join().body();
    }

    private static void collectValues(final Map<String, Set<String>> seen, final String page) {
        page.lines().filter(line -> line.startsWith("stowage_")).forEach(line -> {
            final int labels = line.indexOf('{');
            final int value = line.lastIndexOf(' ');
            seen.computeIfAbsent(line.substring(0, labels < 0 ? value : labels), first -> new HashSet<>())
                    .add(line.substring(value));
        });
    }
}
