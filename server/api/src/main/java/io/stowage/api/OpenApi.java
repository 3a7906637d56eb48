package io.stowage.api;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.IdempotencyKeys;
import io.stowage.codecs.wire.Templates;
import io.stowage.scenario.EventReader;
import io.stowage.scenario.JsonSchemas;
import io.stowage.scenario.SchemaIr;
import io.stowage.server.session.Authorisation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The OpenAPI description of the JSON API. The resource {@code openapi-base.json} describes the routes that the server answers itself. Commands,
 * queries and events are added from the SBE schema.
 */
public final class OpenApi {
    static final String NAME = "openapi.json";

    /**
     * The replies that include their own fields even when refused. Other refusals have only a result, a reason and its
     * numbers.
     */
    private static final List<String> SENT_WHEN_REFUSED =
            List.of("ReserveForAllocationReply", "ReserveForRepositionReply", "ReportSpaceReply");

    private final ObjectNode document = base();
    private final ObjectNode schemas = document.withObject("/components/schemas");
    private final Authorisation authorisation = Authorisation.ofMember(false);

    /** A lazy holder, so that the description is built when it is first requested. */
    private static final class Served {
        static final ApiResponse ANSWER = ApiResponse.of(HttpResponseStatus.OK, document());
        static final ApiResponse EXTENSIBLE = ApiResponse.of(HttpResponseStatus.OK, ExtensibleOpenApi.from(document()));
    }

    private OpenApi() {
        final JsonSchemas json = new JsonSchemas();
        document.withObjectProperty("info").put("version", SchemaIr.read().semanticVersion());
        json.components().forEach(this::define);
        final ArrayNode names = document.withArray("/components/schemas/AnyRequest/properties/command/enum");
        for (final JsonSchemas.Operation operation : json.operations()) {
            addOperation(operation);
            names.add(operation.name());
        }
        final ObjectNode event = schemas.putObject("Event");
        final ArrayNode kinds = event.putArray("oneOf");
        final ObjectNode mapping = event.putObject("discriminator")
                .put("propertyName", EventReader.EVENT)
                .putObject("mapping");
        json.events().forEach((name, schema) -> {
            kinds.add(reference(schema));
            mapping.put(name, JsonSchemas.REFERENCE_PREFIX + schema);
        });
        final ArrayNode results = schemas.withArray("/ErrorCode/enum");
        schemas.at("/ResultCode/enum").forEach(results::add);
    }

    /** Writes the description to the file given as the first argument, and its extensible form beside it. The build runs this for the release packages. */
    public static void main(final String[] args) throws IOException {
        final Path file = Path.of(args[0]).toAbsolutePath();
        Files.createDirectories(file.getParent());
        Files.writeString(file, document().toPrettyString() + "\n");
        Files.writeString(
                file.resolveSibling(ExtensibleOpenApi.NAME),
                ExtensibleOpenApi.from(document()).toPrettyString() + "\n");
    }

    static ObjectNode document() {
        return new OpenApi().document;
    }

    static ApiResponse answer(final String name) {
        return name.equals(NAME) ? Served.ANSWER : Served.EXTENSIBLE;
    }

    private void addOperation(final JsonSchemas.Operation operation) {
        final boolean isQuery = Templates.isQuery(operation.templateId());
        final List<String> roles = Stream.of(
                        Role.EXTENT_MANAGER, Role.CHUNK, Role.SERVICE_MANAGER, Role.OPERATOR, Role.READ_ONLY)
                .filter(role -> authorisation.maySend(role, operation.templateId()))
                .map(Role::name)
                .toList();
        final ObjectNode described = document.withObjectProperty("paths")
                .putObject("/v1/" + operation.name())
                .putObject(isQuery ? "get" : "post")
                .put("operationId", operation.name())
                .put("description", operation.description() + ".\n\nRoles: " + String.join(", ", roles) + ".");
        described.putArray("tags").add(isQuery ? "queries" : "commands");
        roles.forEach(described.putArray("x-roles")::add);
        final ArrayNode parameters = described.putArray("parameters");
        if (isQuery) {
            addParameters(parameters, operation.request());
        } else {
            final String key =
                    IdempotencyKeys.isRequiredFor(operation.templateId()) ? "RequiredIdempotencyKey" : "IdempotencyKey";
            parameters.addObject().put("$ref", "#/components/parameters/" + key);
            final String name = capitalised(operation.name()) + "Request";
            define(name, operation.request());
            content(described.putObject("requestBody").put("required", true), name);
        }
        final ObjectNode responses = described.putObject("responses");
        content(responses.putObject("200").put("description", "OK, or PARTIAL"), operation.reply());
        if (SENT_WHEN_REFUSED.contains(operation.reply())) {
            content(
                    responses.putObject("default").put("description", "The request failed"),
                    failure(operation.reply()));
        } else {
            responses.putObject("default").put("$ref", "#/components/responses/Failed");
        }
    }

    /** Adds an error response schema that also has the fields of the named reply schema, and returns its name. */
    private String failure(final String reply) {
        final ObjectNode failure = (ObjectNode) schemas.get("Failure").deepCopy();
        schemas.get(reply).get("properties").forEachEntry(failure.withObjectProperty("properties")::putIfAbsent);
        final String name = reply.replace("Reply", "Failure");
        schemas.set(name, failure);
        return name;
    }

    private static void addParameters(final ArrayNode parameters, final ObjectNode request) {
        request.get("properties")
                .properties()
                .forEach(field -> parameters
                        .addObject()
                        .put("name", field.getKey())
                        .put("in", "query")
                        .put("description", field.getValue().path("description").stringValue(""))
                        .put(
                                "required",
                                request.path("required")
                                        .valueStream()
                                        .anyMatch(name -> name.stringValue().equals(field.getKey())))
                        .set("schema", field.getValue()));
    }

    private void define(final String name, final ObjectNode schema) {
        if (schemas.replace(name, schema) != null) {
            throw new IllegalStateException("two schemas are named " + name);
        }
    }

    private static void content(final ObjectNode body, final String schema) {
        body.putObject("content").putObject("application/json").set("schema", reference(schema));
    }

    private static ObjectNode reference(final String schema) {
        return JsonNodeFactory.instance.objectNode().put("$ref", JsonSchemas.REFERENCE_PREFIX + schema);
    }

    private static String capitalised(final String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private static ObjectNode base() {
        try (InputStream in = Objects.requireNonNull(OpenApi.class.getResourceAsStream("openapi-base.json"))) {
            return (ObjectNode) JsonMapper.shared().readTree(in);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
