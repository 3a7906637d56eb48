package io.stowage.scenario;

import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.ReportSpaceRowsDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.Safeguard;
import io.stowage.codecs.wire.Templates;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A standalone JSON request to a running server. It has the format of a scenario line, with three differences: test
 * directives are refused; no state is kept between requests; and {@code after} requests one page of a listing, as in
 * the schema. An invalid request causes a {@link ScenarioException}.
 */
public final class RequestLine {
    private static final String COMMAND = "command";
    private static final String FENCE = "fence";
    private static final List<String> TEST_ONLY_LINES = List.of("tick", "restart", "verify", "expect", "comment");
    private static final List<String> TEST_ONLY_FIELDS = List.of(Exchange.SESSION, Exchange.CORRELATION_ID);

    /** The commands and queries, by name. */
    static final Map<String, SchemaMessage> MESSAGES = messages();

    private final JsonNode json;
    private final ScenarioCommand command;
    private final SchemaMessage message;
    private final Fields fields;

    private RequestLine(final JsonNode json) {
        if (!json.has(COMMAND)) {
            for (final String kind : TEST_ONLY_LINES) {
                refuseIf(json.has(kind), "'" + kind + "'");
            }
            throw new BadLine("a request is a JSON object with a 'command', as in {\"command\":\"status\"}");
        }
        this.json = json;
        command = ScenarioRunner.commandOf(json);
        final SchemaMessage sent = MESSAGES.get(command.name());
        if (sent == null) {
            throw new BadLine("'" + command.name() + "' is an entry that only the server itself writes");
        }
        message = sent;
        fields = Fields.of(json, "", command.fields());
        for (final String field : TEST_ONLY_FIELDS) {
            refuseIf(fields.has(field), "field '" + field + "'");
        }
        refuseIf(fields.has(Paging.AFTER) && !message.body().has(Paging.AFTER), "field 'after'");
        if (command.fields().contains(Exchange.EM) && !fields.has(Exchange.EM)) {
            throw BadLine.ofField(Exchange.EM, "is missing; each request names its extent manager");
        }
        if ("last".equals(json.path(FENCE).stringValue(""))) {
            throw BadLine.ofField(FENCE, "cannot be \"last\" in a request; return the fence of the last answer");
        }
    }

    /** Parses a request, which may span several lines of text. */
    public static RequestLine parse(final String text) {
        return checked(() -> new RequestLine(ScenarioRunner.parse(text)));
    }

    /**
     * Parses a request from the command's {@code name}, as given in a URL, and {@code text}, a JSON object with its
     * fields.
     */
    public static RequestLine parse(final String name, final String text) {
        return checked(() -> {
            if (!(ScenarioRunner.parse(text) instanceof ObjectNode json)) {
                throw new BadLine("the body must be a JSON object with the fields of the command");
            }
            if (json.has(COMMAND) && !name.equals(json.get(COMMAND).stringValue(""))) {
                throw BadLine.ofField(COMMAND, "differs from the command in the URL; leave it out");
            }
            return new RequestLine(json.put(COMMAND, name));
        });
    }

    /**
     * Returns true for the name of a query and false for that of a command. Throws {@link ScenarioException} for any
     * other name.
     */
    public static boolean isQuery(final String name) {
        final SchemaMessage known = MESSAGES.get(name);
        return Templates.isQuery(
                known != null
                        ? known.templateId()
                        : of(JsonNodeFactory.instance.objectNode().put(COMMAND, name))
                                .templateId());
    }

    /** Returns the names of a known query's list-valued fields. */
    public static List<String> listsOf(final String query) {
        final SchemaMessage known = Objects.requireNonNull(MESSAGES.get(query), query);
        return Stream.concat(
                        known.body().groups().stream().map(SchemaBlock::name),
                        RowFilter.fieldsOf(known).stream().map(SchemaField::name))
                .toList();
    }

    /**
     * Creates a request from parsed JSON. Throws {@link ScenarioException} if the command or a field name is not
     * permitted.
     */
    public static RequestLine of(final ObjectNode json) {
        return checked(() -> new RequestLine(json));
    }

    /** Returns the template ID of the request's message; for {@code reportSpace}, that of ReportSpaceRows. */
    public int templateId() {
        return message.templateId();
    }

    /** Returns the role that the request specifies, or else its command's default role. */
    public Role role() {
        return checked(() -> fields.has(Exchange.ROLE)
                ? fields.oneOf(Exchange.ROLE, Role.class)
                : Sender.of(templateId()).role());
    }

    /** Returns the ID of the extent manager or chunk on whose behalf the request is sent, or 0 for none. */
    public int sender() {
        final String name = switch (Sender.of(templateId())) {
            case EXTENT_MANAGER -> Exchange.EM;
            case CHUNK -> Exchange.CHUNK;
            default -> templateId() == RegisterChunkDecoder.TEMPLATE_ID ? Exchange.CHUNK : Exchange.SENDER;
        };
        return checked(() -> fields.uint32(Exchange.SENDER, fields.uint32(name, 0)));
    }

    /** Returns the request's space version (the extent manager's report counter), or 0 if it has none. */
    public long version() {
        return checked(() -> fields.signed("version", 0));
    }

    /**
     * Sends the request and returns the reply.
     *
     * @param role the role to put in its frames, unless the request specifies one.
     */
    public ObjectNode run(final Role role, final FrameTarget target) {
        return checked(() -> {
            final Fields sent = fields.has(Exchange.ROLE) ? fields : fields.with(Exchange.ROLE, role.name());
            final Exchange exchange = new Exchange(target);
            // A page of the space listing covers all chunks, unless the request specifies one.
            final ObjectNode reply = sent.has(Paging.AFTER)
                    ? Paging.page(message, sent.has(Exchange.CHUNK) ? sent : sent.with(Exchange.CHUNK, 0), exchange)
                    : command.step().run(sent, exchange);
            if (!ReplyReader.isOk(reply)) {
                RefusedField.name(json, reply, exchange.lastFound());
            }
            return reply;
        });
    }

    /**
     * Returns this request with each safeguard that it does not state declared as missing. Scenarios and operators' tools
     * state none, and are not checked; a real client must not get that by leaving a field out.
     */
    public RequestLine requiringSafeguards() {
        if (templateId() != ConnectEmDecoder.TEMPLATE_ID && templateId() != RegisterChunkDecoder.TEMPLATE_ID) {
            return this;
        }
        final ObjectNode strict = (ObjectNode) json.deepCopy();
        if (templateId() == ConnectEmDecoder.TEMPLATE_ID) {
            declareMissing(strict, "fencing");
        } else {
            declareMissing(strict, "storedId");
            if (checked(() -> fields.has("keepsId") && fields.flag("keepsId") && !fields.has("emptyDisk"))) {
                strict.put("maybeEmpty", true);
            }
        }
        return of(strict);
    }

    private void declareMissing(final ObjectNode strict, final String safeguard) {
        if (!fields.has(safeguard) || checked(() -> fields.oneOf(safeguard, Safeguard.class)) == Safeguard.NOT_STATED) {
            strict.put(safeguard, Safeguard.MISSING.name());
        }
    }

    /** Returns the request as compact JSON on one line. */
    @Override
    public String toString() {
        return json.toString();
    }

    private static void refuseIf(final boolean isThere, final String what) {
        if (isThere) {
            throw new BadLine(what + " is only for scenarios; a running server takes commands and queries only");
        }
    }

    private static <T> T checked(final Supplier<T> step) {
        try {
            return step.get();
        } catch (final BadLine wrong) {
            throw new ScenarioException(wrong);
        }
    }

    private static Map<String, SchemaMessage> messages() {
        final Map<String, SchemaMessage> messages = new HashMap<>();
        for (final SchemaMessage message : SchemaMessage.all().values()) {
            if (Templates.isCommand(message.templateId()) || Templates.isQuery(message.templateId())) {
                messages.put(ScenarioCommand.nameOf(message), message);
            }
        }
        messages.put(SpecialCommands.REPORT_SPACE, SchemaMessage.of(ReportSpaceRowsDecoder.TEMPLATE_ID));
        return Map.copyOf(messages);
    }
}
