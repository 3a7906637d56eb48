package io.stowage.scenario;

import io.stowage.codecs.ChunksQueryDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Filters the chunk listing by state. A request can give the values to keep for any enum field, as in
 * {@code "health":["LOST"]}; a row must match all given fields.
 */
final class RowFilter {
    private static final SchemaBlock ROW =
            SchemaMessage.of(ChunksReplyDecoder.TEMPLATE_ID).body().groups().getFirst();

    private final Map<String, List<String>> wanted = new HashMap<>();

    RowFilter(final SchemaMessage query, final Fields fields) {
        for (final SchemaField state : fieldsOf(query)) {
            final List<String> values =
                    fields.manyOf(state.name(), state.values().keySet());
            if (!values.isEmpty()) {
                wanted.put(state.name(), values);
            }
        }
    }

    /** Returns the fields by which the query's rows can be filtered. Only the chunk listing has any. */
    static List<SchemaField> fieldsOf(final SchemaMessage query) {
        return query.templateId() != ChunksQueryDecoder.TEMPLATE_ID
                ? List.of()
                : ROW.fields().stream()
                        .filter(field -> field.kind() == SchemaField.Kind.ENUM)
                        .toList();
    }

    /** Returns the encoded length of one row of the chunk listing. */
    static int rowBytes() {
        return ROW.length();
    }

    boolean keeps(final JsonNode row) {
        return wanted.entrySet().stream()
                .allMatch(
                        each -> each.getValue().contains(row.path(each.getKey()).stringValue("")));
    }
}
