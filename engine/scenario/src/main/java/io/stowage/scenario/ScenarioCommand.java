package io.stowage.scenario;

import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.wire.Templates;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * A command that a line may give: every message of the schema that a client sends. Only what needs more than its own fields has code
 * of its own, in {@link SpecialCommands} and {@link HostCommands}.
 *
 * @param name   as the line has it: that of the schema, a small letter first; a query without its "Query".
 * @param fields that it may have.
 * @param step   encodes, sends, reads the reply.
 */
record ScenarioCommand(String name, Set<String> fields, Step step) {
    /** How a command is run. */
    @FunctionalInterface
    interface Step {
        ObjectNode run(Fields fields, Exchange exchange);
    }

    private static final String QUERY = "Query";

    /** Every command, by its name. */
    static Map<String, ScenarioCommand> all() {
        final Map<String, ScenarioCommand> commands = new HashMap<>();
        for (final SchemaMessage message : SchemaMessage.all().values()) {
            if (Templates.isCommand(message.templateId()) || Templates.isQuery(message.templateId())) {
                final String name = nameOf(message);
                commands.put(name, of(name, message));
            }
        }
        SpecialCommands.putAll(commands);
        HostCommands.putAll(commands);
        return Map.copyOf(commands);
    }

    /** The name of a message in a line. */
    static String nameOf(final SchemaMessage message) {
        final String name = message.name();
        final String bare =
                Templates.isQuery(message.templateId()) ? name.substring(0, name.length() - QUERY.length()) : name;
        return Character.toLowerCase(bare.charAt(0)) + bare.substring(1);
    }

    /** A command with the fields of a message, and those that all have. */
    static ScenarioCommand of(final String name, final SchemaMessage message, final Step step) {
        final Set<String> fields = new HashSet<>(Exchange.FIELDS);
        fields.addAll(Shorthand.names(message.body()));
        RowFilter.fieldsOf(message).forEach(state -> fields.add(state.name()));
        if (Sender.of(message.templateId()) == Sender.EXTENT_MANAGER) {
            fields.add(Exchange.EM);
        } else if (message.templateId() == RegisterChunkDecoder.TEMPLATE_ID) {
            // The id that it had, which travels as its sender.
            fields.add(Exchange.CHUNK);
        }
        return new ScenarioCommand(name, Set.copyOf(fields), step);
    }

    /** The same command, run in another way. */
    ScenarioCommand with(final Step other) {
        return new ScenarioCommand(name, fields, other);
    }

    /** The same command with one more field. */
    ScenarioCommand and(final String field) {
        final Set<String> more = new HashSet<>(fields);
        more.add(field);
        return new ScenarioCommand(name, Set.copyOf(more), step);
    }

    private static ScenarioCommand of(final String name, final SchemaMessage message) {
        return of(
                name,
                message,
                message.body().has(Paging.AFTER)
                        ? (fields, exchange) -> Paging.all(message, fields, exchange)
                        : (fields, exchange) -> exchange.send(message, fields));
    }
}
