package io.stowage.api;

import io.stowage.scenario.EventReader;
import io.stowage.scenario.JsonSchemas;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Derives the description for generators whose clients reject whatever is not described, such as those for Go and Rust.
 * It describes the same JSON, but its responses also allow the fields, enumeration values and events of later versions.
 */
final class ExtensibleOpenApi {
    static final String NAME = "openapi-extensible.json";

    private static final String REFERENCE = "$ref";

    private final ObjectNode schemas;

    private ExtensibleOpenApi(final ObjectNode schemas) {
        this.schemas = schemas;
    }

    static ObjectNode from(final ObjectNode exact) {
        final ObjectNode document = exact.deepCopy();
        final ExtensibleOpenApi description = new ExtensibleOpenApi(document.withObject("/components/schemas"));
        description.mergeEvents();
        document.findValues("responses").forEach(description::allowAdditions);
        // A Rust struct has only the described fields, so it could name a command but not carry its fields.
        description.schemas.withObjectProperty("AnyRequest").remove(List.of("properties", "required"));
        return document;
    }

    /** Replaces the union of the events by one object with the fields of all. */
    private void mergeEvents() {
        final ObjectNode merged = JsonSchemas.object("An event. Skip it if its name is unknown");
        final ObjectNode fields = merged.withObjectProperty("properties");
        final ObjectNode names = merged.objectNode().put("type", "string");
        JsonSchemas.add(merged, EventReader.EVENT, names, true);
        schemas.at("/Event/discriminator/mapping").forEachEntry((event, reference) -> {
            final ObjectNode schema = (ObjectNode) schemas.remove(nameOf(reference));
            describe(names, event + ": " + schema.get("description").stringValue());
            schema.withObjectProperty("properties").without(EventReader.EVENT).forEachEntry((name, field) -> {
                fields.putIfAbsent(name, typeOf(field));
                if (!typeOf(fields.get(name)).equals(typeOf(field))) {
                    throw new IllegalStateException(
                            "'" + name + "' has another type in " + event + " than in other events");
                }
                describe(
                        fields.withObjectProperty(name),
                        event + ": " + field.get("description").stringValue());
            });
        });
        schemas.set("Event", merged);
    }

    /** Allows more fields in each object that a node refers to, and turns each enumeration into a string. */
    private void allowAdditions(final JsonNode node) {
        if (!node.path(REFERENCE).stringValue("").startsWith(JsonSchemas.REFERENCE_PREFIX)) {
            node.forEach(this::allowAdditions);
            return;
        }
        final String name = nameOf(node.get(REFERENCE));
        final ObjectNode target = (ObjectNode) schemas.required(name);
        if (target.has("enum")) {
            describe(
                    ((ObjectNode) node).without(REFERENCE).put("type", "string"),
                    "A value of " + name + ", or one that a later version adds");
        } else if (!target.has("additionalProperties")) {
            allowAdditions(target.put("additionalProperties", true));
        }
    }

    private static JsonNode typeOf(final JsonNode field) {
        return ((ObjectNode) field).deepCopy().without("description");
    }

    private static void describe(final ObjectNode schema, final String sentence) {
        final String before = schema.path("description").stringValue("");
        schema.put("description", before.isEmpty() ? sentence : before + ". " + sentence);
    }

    private static String nameOf(final JsonNode reference) {
        return reference.stringValue().substring(JsonSchemas.REFERENCE_PREFIX.length());
    }
}
