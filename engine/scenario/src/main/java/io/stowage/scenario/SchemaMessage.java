package io.stowage.scenario;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import uk.co.real_logic.sbe.ir.Token;

/**
 * Describes a message of the SBE schema. It is read at run time, so new messages and fields need no code here.
 *
 * @param body the message's fields and groups.
 */
record SchemaMessage(int templateId, SchemaBlock body) {
    private static final Map<Integer, SchemaMessage> ALL = read();

    static Map<Integer, SchemaMessage> all() {
        return ALL;
    }

    static SchemaMessage of(final int templateId) {
        final SchemaMessage message = ALL.get(templateId);
        if (message == null) {
            throw new IllegalStateException("the schema has no message with the template " + templateId);
        }
        return message;
    }

    String name() {
        return body.name();
    }

    private static Map<Integer, SchemaMessage> read() {
        return SchemaIr.read().messages().stream()
                .map(SchemaMessage::of)
                .collect(Collectors.toUnmodifiableMap(SchemaMessage::templateId, Function.identity()));
    }

    private static SchemaMessage of(final List<Token> tokens) {
        final Token message = tokens.getFirst();
        return new SchemaMessage(message.id(), SchemaBlock.of(message.name(), tokens));
    }
}
