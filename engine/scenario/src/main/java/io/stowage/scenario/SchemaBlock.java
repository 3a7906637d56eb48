package io.stowage.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import uk.co.real_logic.sbe.ir.Signal;
import uk.co.real_logic.sbe.ir.Token;

/**
 * Describes the fixed fields of an SBE message or group entry, and the groups that follow them.
 *
 * @param name the name of the message or group.
 * @param description the text for the OpenAPI description.
 * @param length the encoded length of the fields, in bytes.
 * @param isRequired whether a line must have the group.
 * @param fields the fields in JSON order, without the message's header.
 * @param groups the groups in wire order.
 */
record SchemaBlock(
        String name,
        String description,
        int length,
        boolean isRequired,
        List<SchemaField> fields,
        List<SchemaBlock> groups) {
    private static final Set<String> HEADERS = Set.of("CommandHeader", "ReplyHeader");

    /**
     * Builds a block from the schema's tokens.
     *
     * @param tokens all tokens of the message or group, including its begin and end tokens.
     */
    static SchemaBlock of(final String path, final List<Token> tokens) {
        final Token block = tokens.getFirst();
        final List<SchemaField> fields = new ArrayList<>();
        final List<SchemaBlock> groups = new ArrayList<>();
        int i = block.signal() == Signal.BEGIN_GROUP ? 1 + tokens.get(1).componentTokenCount() : 1;
        while (i < tokens.size() - 1) {
            final Token token = tokens.get(i);
            final int end = i + token.componentTokenCount();
            if (token.signal() == Signal.BEGIN_GROUP) {
                groups.add(of(path + "." + token.name(), tokens.subList(i, end)));
            } else if (token.signal() == Signal.BEGIN_FIELD
                    && !HEADERS.contains(tokens.get(i + 1).name())) {
                fields.add(SchemaField.of(path, token, tokens.subList(i + 1, end - 1)));
            }
            i = end;
        }
        fields.sort(Comparator.comparingInt(field -> Shorthand.rank(field.name())));
        return new SchemaBlock(
                block.name(),
                SchemaField.descriptionOf(block),
                block.encodedLength(),
                Shorthand.isRequired(path, block.name()),
                List.copyOf(fields),
                List.copyOf(groups));
    }

    /** Returns whether each entry has a single field, so that JSON shows the group as a list of scalars. */
    boolean isPlainList() {
        return fields.size() == 1 && groups.isEmpty();
    }

    boolean has(final String field) {
        return fields.stream().anyMatch(each -> each.name().equals(field));
    }
}
