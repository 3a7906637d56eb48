package io.stowage.tools.released;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Removes from a released scenario the expectations that later versions have corrected. */
final class Expectations {
    private Expectations() {}

    /**
     * Removes from a scenario's {@code expect} line, in place, the fields whose released values have since been
     * corrected.
     *
     * @param corrections the corrections, which name a field like {@code expected space segments}.
     * @param command the preceding command, whose reply the line checks.
     * @return the line, or a comment line if no expectation remains.
     */
    static JsonNode without(final Corrections corrections, final String command, final JsonNode line) {
        final JsonNode expected = line.get("expect");
        // An expectation with these two fields checks a chunk's space, regardless of the preceding command.
        final boolean isSpace = expected.has("chunk") && expected.has("tier");
        remove(corrections, "expected " + (isSpace ? "space" : command) + ' ', expected);
        return expected.size() > (isSpace ? 2 : 0)
                ? line
                : JsonNodeFactory.instance.objectNode().put("comment", "corrected since");
    }

    private static void remove(final Corrections corrections, final String path, final JsonNode expected) {
        if (expected instanceof ObjectNode fields) {
            fields.propertyNames().stream()
                    .filter(field -> corrections.covers(path + field))
                    .toList()
                    .forEach(fields::remove);
            fields.properties().forEach(field -> remove(corrections, path + field.getKey() + '.', field.getValue()));
        } else {
            expected.forEach(element -> remove(corrections, path, element));
        }
    }
}
