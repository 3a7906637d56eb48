package io.stowage.scenario;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Collects the named JSON Schemas, and builds the schemas of the scalar, enum and list types that requests and replies
 * share.
 */
final class SchemaComponents {
    private final Map<String, ObjectNode> named = new TreeMap<>();

    Map<String, ObjectNode> all() {
        return new TreeMap<>(named);
    }

    /**
     * Registers a JSON Schema under a name, which code generators use for its type, and returns a {@code $ref} to it.
     * Throws if a different schema has that name.
     */
    ObjectNode define(final String name, final ObjectNode schema) {
        final ObjectNode earlier = named.put(name, schema);
        if (earlier != null && !earlier.equals(schema)) {
            throw new IllegalStateException("two different JSON Schemas are named " + name);
        }
        return reference(name);
    }

    /** Returns the JSON Schema of a field, which must not be a composite. */
    ObjectNode value(final SchemaField field) {
        final ObjectNode schema = switch (field.kind()) {
            case NUMBER -> integer(field);
            case FLAG -> type("boolean");
            case ENUM -> enumeration(field);
            case TEXT, ADDRESS -> type("string");
            case OBJECT -> throw new IllegalArgumentException(field.name() + " is a composite");
        };
        return schema.put("description", field.description());
    }

    ObjectNode enumeration(final SchemaField field) {
        final ObjectNode schema = type("string")
                .put(
                        "description",
                        field.meanings().entrySet().stream()
                                .map(value -> "- `" + value.getKey() + "`: " + value.getValue())
                                .collect(Collectors.joining("\n")));
        field.values().keySet().forEach(schema.putArray("enum")::add);
        return define(field.typeName(), schema);
    }

    static ObjectNode reference(final String name) {
        return JsonNodeFactory.instance.objectNode().put("$ref", JsonSchemas.REFERENCE_PREFIX + name);
    }

    static ObjectNode type(final String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }

    static ObjectNode int64(final String description) {
        return type("integer").put("format", "int64").put("description", description);
    }

    static ObjectNode list(final ObjectNode entry, final String description) {
        return type("array").put("description", description).set("items", entry);
    }

    /** Returns the type name for a group's entries, such as ChunksReplyRow for the rows of ChunksReply. */
    static String entryName(final String parent, final SchemaBlock group) {
        return parent + capitalised(group.name()).replaceFirst("s$", "");
    }

    static String capitalised(final String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private static ObjectNode integer(final SchemaField field) {
        return type("integer").put("format", field.maximum() <= Integer.MAX_VALUE ? "int32" : "int64");
    }
}
