package io.stowage.scenario;

import io.stowage.codecs.wire.Templates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/** The JSON Schema of every request, reply and event. It is derived from the SBE schema by the rules that read and write the JSON itself. */
public final class JsonSchemas {
    /** The path under which an OpenAPI document keeps the {@link #components()}. */
    public static final String REFERENCE_PREFIX = "#/components/schemas/";

    private final SchemaComponents components = new SchemaComponents();
    private final List<Operation> operations = new ArrayList<>();
    private final Map<String, String> events = new TreeMap<>();

    /**
     * A command or query.
     *
     * @param request schema of its fields, without {@code command}.
     * @param reply   name of the component that describes a successful reply.
     */
    public record Operation(String name, int templateId, String description, ObjectNode request, String reply) {}

    public JsonSchemas() {
        final RequestSchemas requests = new RequestSchemas(components);
        final ReplySchemas replies = new ReplySchemas(components);
        RequestLine.MESSAGES.forEach((name, message) -> operations.add(new Operation(
                name,
                message.templateId(),
                name.equals(SpecialCommands.REPORT_SPACE)
                        ? "Sends a full space report, which replaces the previous one"
                        : message.body().description(),
                requests.of(name, message),
                replies.replyTo(message))));
        operations.sort(Comparator.comparing(Operation::name));
        for (final SchemaMessage message : SchemaMessage.all().values()) {
            if (Templates.isEvent(message.templateId())) {
                events.put(ScenarioCommand.nameOf(message), replies.event(message));
            }
        }
    }

    /** Returns all commands and queries, sorted by name. */
    public List<Operation> operations() {
        return List.copyOf(operations);
    }

    /** Returns the component name of each event, by the value of its {@code event} field. */
    public Map<String, String> events() {
        return new TreeMap<>(events);
    }

    /** Returns the named schemas, to which the others refer. */
    public Map<String, ObjectNode> components() {
        return components.all();
    }

    /** Creates the JSON Schema of an object with no properties yet. */
    public static ObjectNode object(final String description) {
        final ObjectNode schema = SchemaComponents.type("object").put("description", description);
        schema.putObject("properties");
        return schema;
    }

    /** Adds a field to the schema of an object. */
    public static void add(
            final ObjectNode object, final String name, final ObjectNode schema, final boolean isRequired) {
        object.withObjectProperty("properties").set(name, schema);
        if (isRequired) {
            object.withArrayProperty("required").add(name);
        }
    }
}
