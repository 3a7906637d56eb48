package io.stowage.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.stowage.api.RawHttpsClient.Response;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates requests and responses against an OpenAPI description. Unlike standard validation, it treats an undescribed
 * field as an error.
 */
final class OpenApiValidator {
    private static final String SCHEMA = "/content/application~1json/schema";

    private final SchemaRegistry registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    private final JsonNode document;
    private final Map<String, Operation> operations = new TreeMap<>();

    record Operation(String method, String path, JsonNode json) {}

    OpenApiValidator(final JsonNode description) {
        document = description.deepCopy();
        for (final JsonNode schema : document.at("/components/schemas")) {
            if (schema.has("properties") && !schema.has("additionalProperties")) {
                ((ObjectNode) schema).put("additionalProperties", false);
            }
        }
        document.get("paths")
                .forEachEntry((path, methods) -> methods.forEachEntry((method, json) ->
                        operations.put(json.get("operationId").stringValue(), new Operation(method, path, json))));
    }

    /** Returns the operations, keyed by operation ID. */
    Map<String, Operation> operations() {
        return operations;
    }

    Operation operation(final String id) {
        return Objects.requireNonNull(operations.get(id), id);
    }

    /**
     * Returns the schema violations in {@code fields}, which is the request body of operation {@code id}, or its
     * parameters if it takes no body.
     */
    List<String> requestViolations(final String id, final JsonNode fields) {
        final JsonNode operation = operation(id).json();
        if (operation.has("requestBody")) {
            return violations(operation.at("/requestBody" + SCHEMA), fields);
        }
        final ObjectNode schema = ((ObjectNode) document).objectNode().put("additionalProperties", false);
        for (final JsonNode parameter : operation.path("parameters")) {
            schema.withObjectProperty("properties").set(parameter.get("name").stringValue(), parameter.get("schema"));
            if (parameter.get("required").booleanValue()) {
                schema.withArrayProperty("required").add(parameter.get("name"));
            }
        }
        return violations(schema, fields);
    }

    List<String> responseViolations(final String id, final int status, final JsonNode body) {
        final JsonNode responses = operation(id).json().get("responses");
        final JsonNode declared = responses.has("" + status) ? responses.get("" + status) : responses.get("default");
        final JsonNode response = declared.has("$ref")
                ? document.at(declared.get("$ref").stringValue().substring(1))
                : declared;
        return violations(response.at(SCHEMA), body);
    }

    /**
     * Asserts that the response has the given status and matches the schema of operation {@code id}, and returns its
     * body.
     */
    JsonNode check(final String id, final int status, final Response response) {
        assertThat(response.status()).as("%s: %s", id, response.body()).isEqualTo(status);
        assertThat(responseViolations(id, status, response.json()))
                .as("%s: %s", id, response.body())
                .isEmpty();
        return response.json();
    }

    private List<String> violations(final JsonNode schema, final JsonNode value) {
        final ObjectNode root = ((ObjectNode) schema).deepCopy();
        root.set("components", document.get("components"));
        return registry.getSchema(root).validate(value).stream()
                .map(Object::toString)
                .toList();
    }
}
