package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.faults.Subprocess;
import io.stowage.scenario.EngineTarget;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.scenario.log.EntryLog;
import io.stowage.scenario.log.LogEntry;
import io.stowage.server.admin.AdminServer;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.admin.HostStatus;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the formats and the memory use of {@code /metrics/chunks}. */
@Timeout(300)
class ChunkPageTest {
    private static final String TEXT = "text/plain;version=0.0.4";
    private static final String OPEN_METRICS = "application/openmetrics-text;version=1.0.0";
    private static final String PROTOBUF =
            "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited";

    /** With one chunk per rack, both pages have the same samples, and the library renders those of the racks. */
    @ParameterizedTest
    @ValueSource(strings = {TEXT, OPEN_METRICS})
    void shouldRenderTheSameLinesAsThePrometheusLibrary(final String format) throws IOException {
        try (Leader leader = new Leader(log(Limits.small(), 3).replay(Limits.small()))) {
            final HttpResponse<String> racks = leader.get("/metrics", format);
            final HttpResponse<String> chunks = leader.get("/metrics/chunks", format);
            final List<String> expected = racks.body()
                    .lines()
                    .filter(line -> line.contains("stowage_rack_") || line.equals("# EOF"))
                    .map(line -> line.replace("stowage_rack_", "stowage_chunk_"))
                    .toList();

            assertThat(expected).anyMatch(line -> line.contains("zone=\"Zürich \\\"a\\\\b\\\"\""));
            assertThat(chunks.body()
                            .replaceAll("(brick|chunk|node)=\"[^\"]*\",", "")
                            .lines())
                    .containsExactlyInAnyOrderElementsOf(expected);
            assertThat(chunks.body().endsWith("\n# EOF\n")).isEqualTo(format.equals(OPEN_METRICS));
            assertThat(contentType(chunks)).isEqualTo(contentType(racks));
        }
    }

    @Test
    void shouldApplyTheQueryParameters() throws IOException {
        try (Leader leader = new Leader(log(Limits.small(), 3).replay(Limits.small()))) {
            assertThat(leader.get("/metrics/chunks?name%5B%5D=stowage_chunk_reads_per_second", TEXT)
                            .body()
                            .lines())
                    .as("two comments, and the only chunk that measures its load")
                    .hasSize(3)
                    .last()
                    .asString()
                    .contains("chunk=\"10.0.0.2:10201\"")
                    .endsWith("} 900.0");
            assertThat(leader.get("/metrics/chunks?debug=openmetrics", TEXT).body())
                    .isEqualTo(leader.get("/metrics/chunks", OPEN_METRICS).body());
            assertThat(leader.get("/metrics/chunks?debug=prometheus-protobuf", TEXT)
                            .body())
                    .contains("name: \"stowage_chunk_health\"");
            assertThat(leader.get("/metrics/chunks?debug=other", TEXT).body()).doesNotContain("stowage_chunk_");
        }
    }

    @Test
    void shouldSendProtobufOnlyIfTheClientAcceptsNoText() throws IOException {
        try (Leader leader = new Leader(log(Limits.small(), 3).replay(Limits.small()))) {
            final HttpResponse<String> protobuf = leader.get("/metrics/chunks", PROTOBUF);

            assertThat(contentType(protobuf)).contains("protobuf");
            assertThat(protobuf.body()).contains("stowage_chunk_health").doesNotContain("# TYPE");
            assertThat(contentType(leader.get("/metrics/chunks", PROTOBUF + ',' + TEXT)))
                    .startsWith("text/plain");
        }
    }

    /** The collector's pauses grow with the live heap, and a long one costs the leader its role. */
    @Test
    @Tag("slow")
    void shouldRenderTenThousandChunksInASmallHeap(@TempDir final Path directory) throws IOException {
        final Path file = directory.resolve("log");
        final List<LogEntry> entries = log(Limits.defaults(), 10_000).entries();
        try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file))) {
            out.writeInt(entries.size());
            for (final LogEntry entry : entries) {
                out.writeLong(entry.position());
                out.writeLong(entry.timestampMs());
                out.writeLong(entry.sessionId());
                out.writeInt(entry.frame().capacity());
                out.write(entry.frame().byteArray());
            }
        }

        assertThat(Subprocess.of(Subprocess.JAVA, "@src/main/launcher/jvm.options", "-XX:+UseSerialGC")
                        .arguments("-Xmx64m", "-XX:MaxDirectMemorySize=1g", "-XX:+ExitOnOutOfMemoryError")
                        .arguments("-cp", System.getProperty("java.class.path"), Leader.class.getName())
                        .inputFrom(file)
                        .timeoutSeconds(280)
                        .runChecked())
                .contains("chunks: 10000");
    }

    private static EntryLog log(final Limits limits, final int chunks) throws IOException {
        try (EngineTarget target = new EngineTarget(limits, false)) {
            final String scenario =
                    IntStream.rangeClosed(1, chunks).mapToObj(Leader::chunk).collect(Collectors.joining());
            new ScenarioRunner(target).run(new StringReader(scenario), Writer.nullWriter());
            return target.log();
        }
    }

    private static String contentType(final HttpResponse<?> response) {
        return response.headers().firstValue("Content-Type").orElseThrow();
    }

    /** An admin listener for an engine with one chunk per node. Every second chunk measures its load. */
    static final class Leader implements AutoCloseable {
        private static final AdminSettings ADMIN = new AdminSettings("127.0.0.1", 0, "1.2.3");

        private final HttpClient http = HttpClient.newHttpClient();
        private final HostStatus status = new HostStatus();
        private final Engine engine;
        private final AdminServer server;

        Leader(final Engine engine) {
            this.engine = engine;
            status.leadsWhen(() -> true);
            status.cluster(new UUID(engine.clusterHigh(), engine.clusterLow()));
            server = Objects.requireNonNull(AdminServer.open(ADMIN, AdminServer.routes(status, ADMIN)));
        }

        static void main() throws IOException {
            final Engine engine = new Engine(Limits.defaults(), FeatureLevel.NEWEST);
            final DataInputStream in = new DataInputStream(System.in);
            for (int left = in.readInt(); left > 0; left--) {
                new LogEntry(in.readLong(), in.readLong(), in.readLong(), new UnsafeBuffer(in.readNBytes(in.readInt())))
                        .applyTo(engine, ReplySink.NONE);
            }
            try (Leader leader = new Leader(engine)) {
                IO.println("chunks: "
                        + leader.get("/metrics/chunks", OPEN_METRICS, BodyHandlers.ofLines())
                                .body()
                                .filter(line -> line.startsWith("stowage_chunk_capacity_bytes"))
                                .count());
            }
        }

        private static String chunk(final int id) {
            return """
                    {"command":"registerNode","name":"n%1$s","dataIp":"%2$s","zone":"Zürich \\"a\\\\b\\"","rack":"r%3$s"}
                    {"command":"registerChunk","ip":"%2$s","port":10201}
                    {"command":"keepAlive","chunk":%1$s,"fence":"last","tiers":{"CAPACITY":{"total":107374182400}},"readIops":%4$s}
                    """.formatted(id, "10.0." + id / 256 + '.' + id % 256, id % 100, id % 2 == 0 ? 900 : 0);
        }

        HttpResponse<String> get(final String path, final String accept) {
            return get(path, accept, BodyHandlers.ofString());
        }

        <T> HttpResponse<T> get(final String path, final String accept, final BodyHandler<T> body) {
            final CompletableFuture<HttpResponse<T>> response = http.sendAsync(
                    HttpRequest.newBuilder(URI.create(server.url() + path))
                            .header("Accept", accept)
                            .build(),
                    body);
            while (!response.isDone()) {
                status.queries().answer(engine);
                LockSupport.parkNanos(100_000);
            }
            return response.join();
        }

        @Override
        public void close() {
            http.close();
            server.close();
            engine.close();
        }
    }
}
