package io.stowage.api;

import static io.stowage.api.HttpsTestServer.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.stowage.api.RawHttpsClient.Response;
import io.stowage.codecs.Role;
import io.stowage.faults.Authority;
import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Runs the clients of OpenAPI Generator against a one-member cluster, and against samples of every response. */
@Tag("long")
@Timeout(value = 1_200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GoAndRustClientsTest {
    private final SecureRandom random = new SecureRandom();
    private final Secrets secrets = Secrets.generate(random).withMembers(random, List.of(0));
    private final OpenApiValidator validator = new OpenApiValidator(OpenApi.document());

    /** The fields of a request that succeeded, by operation ID. */
    private final ObjectNode requests = JsonNodeFactory.instance.objectNode();

    @TempDir
    private Path directory;

    private record Client(Process driver, String server) {}

    @Test
    void shouldReadThisAndLaterVersionsInGo() throws IOException {
        check(
                GeneratedProgram.go(description(ExtensibleOpenApi.NAME), "enumClassPrefix=true", directory),
                SampleResponses.ofLaterVersion());
    }

    @Test
    void shouldReadThisAndLaterVersionsInRust() throws IOException {
        check(GeneratedProgram.rust(description(ExtensibleOpenApi.NAME), directory), SampleResponses.ofLaterVersion());
    }

    @Test
    void shouldReadThisVersionWithTheExactDescriptionInGo() throws IOException {
        check(
                GeneratedProgram.go(
                        description(OpenApi.NAME), "enumClassPrefix=true,useOneOfDiscriminatorLookup=true", directory),
                List.of());
    }

    @Test
    void shouldReadThisVersionWithTheExactDescriptionInRust() throws IOException {
        check(GeneratedProgram.rust(description(OpenApi.NAME), directory), List.of());
    }

    private Path description(final String name) throws IOException {
        OpenApi.main(new String[] {directory.resolve(OpenApi.NAME).toString()});
        return directory.resolve(name);
    }

    private void check(final Path program, final List<SampleResponses.Sample> later) throws IOException {
        final Authority authority = new Authority(directory.resolve("ca"));
        final Process driver = Subprocess.of(program.toString())
                .environment("SSL_CERT_FILE", authority.ca().toString())
                .environment("NO_PROXY", "localhost,127.0.0.1")
                .environment("TMPDIR", directory.toString())
                .separateErrors()
                .start();
        try {
            try (ClusterMember member = ClusterMember.launch(HttpsTestServer.memberContext(
                    directory, List.of(0), 0, FreePorts.inARow(10), secrets, authority.server()))) {
                await(member::isLeader);
                final Client client = new Client(driver, "https://localhost:" + member.tlsPort());
                callEveryOperation(client);
                if (!later.isEmpty()) {
                    assertThat(succeed(client, "anyRequest", "{'command':'nodes','after':0,'pageSize':1}")
                                    .get("rows"))
                            .hasSize(1);
                }
            }
            readSamples(driver, SampleResponses.ofThisVersion());
            readSamples(driver, later);
        } finally {
            driver.destroyForcibly();
        }
    }

    private void callEveryOperation(final Client client) throws IOException {
        await(() -> call(client, "stopLock", Role.OPERATOR, json("{}"))
                        .required("status")
                        .intValue()
                == 200);
        final JsonNode start = succeed(client, "events", "{}").get("position");
        for (final ExampleRequest request : ExampleRequest.all(validator)) {
            succeed(client, request);
        }
        await(() -> succeed(client, "events", "{'after':" + start + "}")
                .findValuesAsString("event")
                .containsAll(List.of("topologyChanged", "topologyStable", "chunkStateChanged", "maintenanceChanged")));
        for (final String id : List.of("openApi", "extensibleOpenApi", "clusterMembers", "clusterSnapshot")) {
            succeed(client, id, "{}");
        }
        succeed(client, "anyRequest", "{'command':'status'}");
        final JsonNode backup = succeed(client, "makeBackup", "{}");
        final JsonNode piece =
                requests.putObject("readBackup").put("offset", 0).set("position", backup.get("position"));
        assertThat(call(client, "readBackup", Role.OPERATOR, piece).get("body")).isEqualTo(backup.get("bytes"));
        assertThat(call(client, "drain", Role.OPERATOR, json("{'chunks':[" + "1,".repeat(5_000) + "9999]}"))
                        .at("/body/result")
                        .stringValue())
                .isEqualTo("UNKNOWN_CHUNK");
        assertThat(requests.propertyNames())
                .hasSameElementsAs(validator.operations().keySet());
    }

    private void readSamples(final Process driver, final List<SampleResponses.Sample> samples) throws IOException {
        final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        try {
            final Client client =
                    new Client(driver, "http://127.0.0.1:" + server.getAddress().getPort());
            for (final SampleResponses.Sample sample : samples) {
                serve(server, sample);
                final JsonNode outcome = call(client, sample.id(), Role.OPERATOR, requests.get(sample.id()));
                server.removeContext("/");

                assertThat(outcome.get("status").intValue()).isEqualTo(sample.status());
                assertThat(knownFields(outcome.get("body"))).as(sample.id()).isEqualTo(knownFields(sample.body()));
            }
        } finally {
            server.stop(0);
        }
    }

    private static void serve(final HttpServer server, final SampleResponses.Sample sample) {
        final byte[] body = sample.body().toString().getBytes(StandardCharsets.UTF_8);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.getResponseHeaders().set("Connection", "close");
                exchange.sendResponseHeaders(sample.status(), body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }

    /** Removes the unknown fields, which Go keeps and Rust drops. */
    private static JsonNode knownFields(final JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove(SampleResponses.UNKNOWN_FIELD);
        }
        node.forEach(GoAndRustClientsTest::knownFields);
        return node;
    }

    private JsonNode succeed(final Client client, final String id, final String fields) {
        return succeed(client, new ExampleRequest(id, Role.OPERATOR, json(fields)));
    }

    private JsonNode succeed(final Client client, final ExampleRequest request) {
        final JsonNode outcome = call(client, request.id(), request.role(), request.fields());
        requests.set(request.id(), request.fields());
        return validator.check(
                request.id(),
                200,
                new Response(
                        outcome.get("status").intValue(),
                        Map.of(),
                        outcome.get("body").toString()));
    }

    private JsonNode call(final Client client, final String id, final Role role, final JsonNode fields) {
        final ObjectNode call = JsonNodeFactory.instance
                .objectNode()
                .put("server", client.server())
                .put("secret", HexFormat.of().formatHex(Objects.requireNonNull(secrets.of(role))))
                .put("operation", id)
                .set("fields", fields);
        try {
            client.driver()
                    .outputWriter(StandardCharsets.UTF_8)
                    .append(call + "\n")
                    .flush();
            final String line =
                    client.driver().inputReader(StandardCharsets.UTF_8).readLine();
            assertThat(line).as(id).contains("\"status\":");
            return JsonMapper.shared().readTree(line);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode json(final String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }
}
