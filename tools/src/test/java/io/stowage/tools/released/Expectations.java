package io.stowage.tools.released;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What a released scenario expects, less what was corrected since. */
final class Expectations {
    private Expectations() {}

    /**
     * Takes out the fields whose results were wrong.
     *
     * @param corrections that name them as in {@code expected space segments}.
     * @return the line, or a comment where nothing is left to expect.
     */
    static JsonNode without(final Corrections corrections, final String command, final JsonNode line) {
        final JsonNode expected = line.get("expect");
        // With these two fields it is about the space of a chunk, whatever was asked before.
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
