package io.stowage.api;

import static io.stowage.api.HttpsTestServer.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.stowage.api.RawHttpsClient.Response;
import io.stowage.client.TlsFiles;
import io.stowage.codecs.Role;
import io.stowage.faults.Authority;
import io.stowage.faults.FreePorts;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.session.Secrets;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Checks the OpenAPI description with a standard validator, and against the real replies of a one-member cluster. */
@Timeout(600)
class OpenApiTest {

    private final SecureRandom random = new SecureRandom();
    private final Secrets secrets = Secrets.generate(random).withMembers(random, List.of(0));
    private final String operator = HttpsTestServer.bearer(secrets, Role.OPERATOR);
    private final OpenApiValidator validator = new OpenApiValidator(OpenApi.document());
    private final Set<String> succeeded = new HashSet<>();

    @Test
    void shouldPassAStandardValidator() {
        final String text = OpenApi.document().toString();

        assertThat(validate(text).isOpenapi31()).isTrue();
        assertThat(validate(text).getMessages()).isEmpty();
        assertThat(validate(text.replace("\"responses\"", "\"replies\"")).getMessages())
                .isNotEmpty();
        assertThat(OpenApi.document().findValuesAsString("$ref"))
                .allMatch(target -> text.contains('"' + target.substring(target.lastIndexOf('/') + 1) + "\":{"));
    }

    @Test
    void shouldAllowLaterAdditionsInTheResponsesOfTheExtensibleDescription() {
        final ObjectNode document = ExtensibleOpenApi.from(OpenApi.document());
        final OpenApiValidator extensible = new OpenApiValidator(document);

        assertThat(validate(document.toString()).getMessages()).isEmpty();
        assertThat(SampleResponses.ofLaterVersion())
                .isNotEmpty()
                .allSatisfy(
                        sample -> assertThat(extensible.responseViolations(sample.id(), sample.status(), sample.body()))
                                .isEmpty());
        assertThat(extensible.requestViolations("chunks", json("{'health':['GONE']}")))
                .hasSize(1);
    }

    @Test
    void shouldRefuseEventsThatGiveOneFieldTwoTypes() {
        final ObjectNode document = OpenApi.document();
        document.withObject("/components/schemas/SlotsFreed/properties/chunk").put("type", "string");

        assertThatThrownBy(() -> ExtensibleOpenApi.from(document)).hasMessageContaining("'chunk'");
    }

    @Test
    void shouldDescribeEveryClusterRoute() {
        assertThat(validator.operations().values().stream()
                        .filter(operation -> operation.path().startsWith(ClusterRoute.PREFIX))
                        .flatMap(operation -> ClusterRoute.at(operation.path()).stream()
                                .filter(route -> route.method().name().equalsIgnoreCase(operation.method()))))
                .containsExactlyInAnyOrder(ClusterRoute.values());
    }

    @Test
    void shouldRejectWhatTheServerRejects() {
        final String rows = "{'em':1,'version':1,'rows':[{'chunk':1,'tier':'CAPACITY','provision':'THIN'@}]}";

        assertThat(violations("reportSpace", rows.replace("@", ""))).isEmpty();
        assertThat(violations("reportSpace", rows.replace("@", ",'bytes':-1"))).hasSize(1);
        assertThat(violations("reportSpace", rows.replace("@", ",'size':1"))).hasSize(1);
        assertThat(violations("reportSpace", rows.replace("THIN'@", "thin'"))).hasSize(1);
        assertThat(violations("keepAlive", "{'chunk':1,'fence':0,'tiers':{'CAPACITY':{'total':1,'thinUsedNormal':0}}}"))
                .hasSize(1);
        assertThat(violations("removal", "{}")).hasSize(1);
        assertThat(validator.responseViolations("stateHash", 200, json("{'result':'OK','position':1,'hash':1}")))
                .hasSize(2);
    }

    @Test
    void shouldDescribeTheRealRepliesOfEveryOperation(@TempDir final Path directory) throws IOException {
        final Authority authority = new Authority(directory.resolve("ca"));
        final ClusterMember member = ClusterMember.launch(HttpsTestServer.memberContext(
                directory, List.of(0), 0, FreePorts.inARow(10), secrets, authority.server()));
        try {
            await(member::isLeader);
            try (RawHttpsClient client =
                    new RawHttpsClient(new TlsFiles(authority.ca(), null, null).read(), member.tlsPort())) {
                await(() -> client.get("/v1/stopLock", operator).status() == 200);
                final long start = check("events", client.get("/v1/events", operator))
                        .get("position")
                        .longValue();

                assertAll(
                        () -> assertAll(ExampleRequest.all(validator).stream()
                                .<Executable>map(request -> () -> send(client, request))),
                        () -> checkServerRoutes(client, start));
            }
        } finally {
            CloseHelper.close(member);
        }

        assertThat(validator.operations().keySet())
                .filteredOn(id -> !succeeded.contains(id))
                .as("operations without a line in %s", ExampleRequest.FILE)
                .isEmpty();
    }

    private void send(final RawHttpsClient client, final ExampleRequest request) {
        final String id = request.id();
        final JsonNode fields = request.fields();
        final OpenApiValidator.Operation operation = validator.operation(id);
        final String bearer = HttpsTestServer.bearer(secrets, request.role());

        assertThat(validator.requestViolations(id, fields)).as("%s", request).isEmpty();
        check(
                id,
                operation.method().equals("get")
                        ? client.get(operation.path() + query(fields), bearer)
                        : client.postTo(operation.path(), fields.toString(), bearer));
    }

    private void checkServerRoutes(final RawHttpsClient client, final long start) {
        assertThat(check("openApi", client.get("/v1/openapi.json", operator)).toString())
                .isEqualTo(OpenApi.document().toString());
        assertThat(check("extensibleOpenApi", client.get("/v1/openapi-extensible.json", operator))
                        .toString())
                .isEqualTo(ExtensibleOpenApi.from(OpenApi.document()).toString());
        check("anyRequest", client.post("{\"command\":\"status\"}", operator));
        assertThat(check("events", client.get("/v1/events?after=" + start, operator))
                        .findValuesAsString("event"))
                .contains("topologyChanged", "chunkStateChanged", "safetyChanged");
        final String serviceManager = HttpsTestServer.bearer(secrets, Role.SERVICE_MANAGER);
        await(() -> check("events", client.get("/v1/events?after=" + start, serviceManager))
                .findValuesAsString("event")
                .containsAll(List.of("maintenanceChanged", "topologyStable")));
        check("clusterMembers", client.get("/v1/cluster/members", operator));
        check("clusterSnapshot", client.postTo("/v1/cluster/snapshot", "", operator));
        final JsonNode backup = check("makeBackup", client.postTo("/v1/cluster/backup", "", operator));
        final Response piece = client.get("/v1/cluster/backup?offset=0&position=" + backup.get("position"), operator);
        assertThat(validator
                        .operation("readBackup")
                        .json()
                        .at("/responses/200/content")
                        .propertyNames())
                .containsExactly(piece.headers().get("content-type"));
        succeeded.add("readBackup");
    }

    private JsonNode check(final String id, final Response response) {
        succeeded.add(id);
        return validator.check(id, 200, response);
    }

    private List<String> violations(final String id, final String fields) {
        return validator.requestViolations(id, json(fields));
    }

    /**
     * Encodes the fields as a query string the way generated clients do: a list repeats the parameter name for each
     * value.
     */
    static String query(final JsonNode fields) {
        final StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        fields.forEachEntry((name, value) -> (value.isArray() ? value.valueStream() : Stream.of(value))
                .forEach(each -> query.add(name + "=" + each.asString())));
        return query.toString();
    }

    private static JsonNode json(final String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    private static SwaggerParseResult validate(final String text) {
        return new OpenAPIV3Parser().readContents(text, new ArrayList<>(), new ParseOptions());
    }
}
