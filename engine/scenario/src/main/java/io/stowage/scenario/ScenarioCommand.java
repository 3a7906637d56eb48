package io.stowage.scenario;

import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.wire.Templates;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * A command that a scenario line can run. One is derived from each client message in the schema; those that need custom
 * code are in {@link SpecialCommands} and {@link HostCommands}.
 *
 * @param name the schema name with a lower-case initial and without the suffix "Query".
 * @param fields the permitted field names.
 * @param step encodes and sends the command, and reads the reply.
 */
record ScenarioCommand(String name, Set<String> fields, Step step) {
    /** Runs a command and returns its JSON reply. */
    @FunctionalInterface
    interface Step {
        ObjectNode run(Fields fields, Exchange exchange);
    }

    private static final String QUERY = "Query";

    /** Returns all commands by name. */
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

    /** Returns a message's name in JSON: with a lower-case initial and without the suffix "Query". */
    static String nameOf(final SchemaMessage message) {
        final String name = message.name();
        final String bare =
                Templates.isQuery(message.templateId()) ? name.substring(0, name.length() - QUERY.length()) : name;
        return Character.toLowerCase(bare.charAt(0)) + bare.substring(1);
    }

    /** Creates a command that accepts the message's fields and those common to all commands. */
    static ScenarioCommand of(final String name, final SchemaMessage message, final Step step) {
        final Set<String> fields = new HashSet<>(Exchange.FIELDS);
        fields.addAll(Shorthand.names(message.body()));
        RowFilter.fieldsOf(message).forEach(state -> fields.add(state.name()));
        if (Sender.of(message.templateId()) == Sender.EXTENT_MANAGER) {
            fields.add(Exchange.EM);
        } else if (message.templateId() == RegisterChunkDecoder.TEMPLATE_ID) {
            // The chunk's previous ID, which is sent in the sender field.
            fields.add(Exchange.CHUNK);
        }
        return new ScenarioCommand(name, Set.copyOf(fields), step);
    }

    /** Returns a copy of this command that runs {@code other} instead of its own action. */
    ScenarioCommand with(final Step other) {
        return new ScenarioCommand(name, fields, other);
    }

    /** Returns a copy that accepts one more field. */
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
