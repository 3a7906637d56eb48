package io.stowage.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.api.RawHttpsClient.Response;
import io.stowage.client.TlsFiles;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import io.stowage.faults.Authority;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Tests long request targets and the Host header on the TLS listener. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class HttpsRequestHeadTest {
    private static final String LONG_TARGET = "/v1/leaseOwner?" + "segments=1&".repeat(8_000);

    private final Secrets secrets = Secrets.generate(new SecureRandom());
    private final String operator = HttpsTestServer.bearer(secrets, Role.OPERATOR);
    private final JsonNode document = OpenApi.document();
    private final List<RawHttpsClient> clients = new ArrayList<>();
    private SSLContext tls;
    private HttpsTestServer server;

    @BeforeAll
    void launch(@TempDir final Path directory) throws IOException {
        final Authority authority = new Authority(directory.resolve("ca"));
        tls = new TlsFiles(authority.ca(), null, null).read();
        final Path data = Files.createDirectory(directory.resolve("data"));
        HttpsTestServer.write(data.resolve("secrets"), secrets);
        server = new HttpsTestServer(data, authority, authority.server());
        HttpsTestServer.registerThreeNodes(connect(), operator, HttpsTestServer.bearer(secrets, Role.CHUNK));
    }

    @AfterEach
    void disconnect() {
        CloseHelper.closeAll(clients);
        clients.clear();
        server.reset();
    }

    @AfterAll
    void stop() {
        CloseHelper.close(server);
    }

    @Test
    void shouldAnswerTheLongestTargetOfEachQueryLikeTheSameFieldsInABody() {
        final OpenApiValidator validator = new OpenApiValidator(document);
        final List<String> checked = new ArrayList<>();
        validator.operations().forEach((id, operation) -> {
            final JsonNode parameters = operation.json().path("parameters");
            if (parameters.findValue("items") == null) {
                return;
            }
            final ObjectNode fields = JsonNodeFactory.instance.objectNode();
            parameters.forEach(each -> fields.set(each.get("name").stringValue(), longest(each.get("schema"))));

            final Response got = connect().get(operation.path() + OpenApiTest.query(fields), operator);
            final Response posted = connect().post(fields.put("command", id).toString(), operator);

            final ObjectNode reply = (ObjectNode) got.json();
            assertThat(reply.remove("position"))
                    .as("the engine answers %s: %s", id, reply)
                    .isNotNull();
            assertThat(reply).isEqualTo(((ObjectNode) posted.json()).without("position"));
            checked.add(id);
        });
        assertThat(checked).contains("chunks", "drain", "leaseOwner", "placementCheck");
    }

    @Test
    void shouldDropNoParameter() {
        final String target = "/v1/drain?" + "chunks=1&".repeat(Protocol.MAX_GROUP_ENTRIES - 1);

        assertThat(connect().get(target + "chunks=2", operator).statusAndMessage())
                .startsWith("200");
        assertThat(connect().get(target + "chunks=9999", operator).statusAndMessage())
                .startsWith("404")
                .contains("chunks[16383]");
        assertThat(connect().get(target + "chunks=2&chunks=3", operator).statusAndMessage())
                .startsWith("400")
                .contains("at most 16384");
    }

    @Test
    void shouldAnswerLongerTargetsWith414() {
        assertThat(connect().get("/metrics?x=" + "0".repeat(20_000), operator).status())
                .isEqualTo(414);
        assertThat(connect().get("/v1/status?x=" + "0".repeat(1 << 20)).status())
                .isEqualTo(414);
        assertThat(connect().get("/v1/status?" + "x&".repeat(100_000), operator).status())
                .isEqualTo(414);
    }

    @Test
    void shouldLimitTheConnectionsWithLongLines() {
        for (int i = 0; i < LongLineQuota.MAX_CONNECTIONS; i++) {
            assertThat(connect()
                            .get(LONG_TARGET, operator, "Transfer-Encoding: chunked", "Expect: 100-continue")
                            .status())
                    .isEqualTo(100);
        }

        assertThat(connect().send("GET " + LONG_TARGET).read().statusAndResult())
                .isEqualTo("503 BUSY");
        assertThat(connect()
                        .get("/v1/status", HttpsTestServer.bearer(secrets, Role.EXTENT_MANAGER))
                        .status())
                .isEqualTo(200);

        assertThat(clients.get(1).send("0\r\n\r\n").read().headers()).containsEntry("connection", "close");
        HttpsTestServer.await(() -> connect().get(LONG_TARGET).status() == 401);
    }

    @Test
    void shouldRequireOneValidHost() {
        for (final String path : List.of("/v1/status", "/metrics")) {
            for (final String hosts : List.of("", "Host: a\r\nHost: a\r\n", "Host: a/b\r\n")) {
                final String head = "GET " + path + " HTTP/1.1\r\n" + hosts + operator + "\r\n\r\n";

                assertThat(connect().send(head).read().statusAndMessage())
                        .startsWith("400")
                        .contains("Host");
            }
        }
    }

    /** Returns the longest value that a parameter's schema allows. */
    private JsonNode longest(final JsonNode schema) {
        final JsonNodeFactory json = JsonNodeFactory.instance;
        if (schema.has("$ref")) {
            return document.at(schema.get("$ref").stringValue().substring(1))
                    .findValue("enum")
                    .valueStream()
                    .max(Comparator.comparingInt(value -> value.stringValue().length()))
                    .orElseThrow();
        }
        return switch (schema.get("type").stringValue()) {
            case "array" ->
                json.arrayNode()
                        .addAll(Collections.nCopies(
                                schema.required("maxItems").intValue(), longest(schema.get("items"))));
            case "boolean" -> json.booleanNode(false);
            default -> json.numberNode(schema.path("maximum").longValue(Long.MAX_VALUE));
        };
    }

    private RawHttpsClient connect() {
        clients.add(new RawHttpsClient(tls, server.port()));
        return clients.getLast();
    }
}
