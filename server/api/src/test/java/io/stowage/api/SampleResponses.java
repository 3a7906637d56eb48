package io.stowage.api;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Builds an example of every typed response from the exact description, with every field and every event. */
final class SampleResponses {
    static final String UNKNOWN_FIELD = "laterField";

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final JsonNode document = OpenApi.document();
    private final boolean isLater;

    record Sample(String id, int status, JsonNode body) {}

    private SampleResponses(final boolean isLater) {
        this.isLater = isLater;
    }

    static List<Sample> ofThisVersion() {
        return new SampleResponses(false).all();
    }

    /** Returns samples in which every object has an unknown field, and all enumeration values and events are unknown. */
    static List<Sample> ofLaterVersion() {
        return new SampleResponses(true).all();
    }

    private List<Sample> all() {
        final List<Sample> samples = new ArrayList<>();
        new OpenApiValidator(document)
                .operations()
                .forEach((id, operation) -> operation.json().get("responses").forEachEntry((status, response) -> {
                    final JsonNode schema = resolve(response).at("/content/application~1json/schema");
                    if (schema.has("$ref")) {
                        samples.add(new Sample(
                                id, status.equals("default") ? 409 : Integer.parseInt(status), value(schema)));
                    }
                }));
        return samples;
    }

    private JsonNode value(final JsonNode reference) {
        final JsonNode schema = resolve(reference);
        if (schema.has("enum")) {
            return isLater
                    ? JSON.stringNode("LATER")
                    : schema.get("enum").get(schema.get("enum").size() - 1);
        }
        return switch (schema.get("type").stringValue()) {
            case "object" -> object(schema);
            case "array" -> array(resolve(schema.get("items")));
            case "boolean" -> JSON.booleanNode(true);
            case "integer" ->
                schema.get("format").stringValue().equals("int32")
                        ? JSON.numberNode(Integer.MAX_VALUE)
                        : JSON.numberNode(Long.MIN_VALUE + 1);
            default -> JSON.stringNode("text");
        };
    }

    private JsonNode array(final JsonNode items) {
        final Stream<JsonNode> kinds = items.has("oneOf") ? items.get("oneOf").valueStream() : Stream.of(items);
        return JSON.arrayNode().addAll(kinds.map(this::value).toList());
    }

    private JsonNode object(final JsonNode schema) {
        final ObjectNode object = JSON.objectNode();
        schema.path("properties").forEachEntry((name, field) -> object.set(name, value(field)));
        if (schema.has("additionalProperties")) {
            object.set("key", value(schema.get("additionalProperties")));
        } else if (isLater) {
            object.putArray(UNKNOWN_FIELD).addObject().put("a", 1);
        }
        return object;
    }

    private JsonNode resolve(final JsonNode node) {
        return node.has("$ref") ? document.at(node.get("$ref").stringValue().substring(1)) : node;
    }
}
