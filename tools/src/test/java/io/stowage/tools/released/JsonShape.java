package io.stowage.tools.released;

import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Records the structure of a JSON value: the path and type of each field. */
final class JsonShape {
    /** The objects whose keys are data (command names or engine table names) rather than fixed fields. */
    private static final Set<String> KEYED_BY_DATA =
            Set.of("stowage journal diff --json, field commands", "stowage journal replay --json, field rows");

    private JsonShape() {}

    /**
     * Adds to {@code facts} the path and type of {@code value} and of each nested field, prefixed with {@code name}, as
     * in {@code stowage status --json, field headroom[].pool: whole number}.
     */
    static void add(final InterfaceFacts facts, final String name, final JsonNode value) {
        add(facts, name, ", field ", value);
    }

    private static void add(
            final InterfaceFacts facts, final String path, final String separator, final JsonNode value) {
        switch (value.getNodeType()) {
            case OBJECT -> {
                facts.add(path, "object");
                final boolean isData = KEYED_BY_DATA.contains(path);
                value.properties()
                        .forEach(field -> add(
                                facts, path + separator + (isData ? "NAME" : field.getKey()), ".", field.getValue()));
            }
            case ARRAY -> {
                facts.add(path, "list");
                value.forEach(
                        element -> add(facts, path + (separator.equals(".") ? "[]" : ", field []"), ".", element));
            }
            case NUMBER -> facts.add(path, value.isIntegralNumber() ? "whole number" : "decimal number");
            case BOOLEAN -> facts.add(path, "true or false");
            case STRING -> facts.add(path, "text");
            // A null value reveals no type.
            default -> facts.add(path);
        }
    }
}
