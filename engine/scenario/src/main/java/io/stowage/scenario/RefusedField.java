package io.stowage.scenario;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Identifies the request field that made the engine refuse a request. A reply has only a reason and two numbers, so the
 * request is searched for a matching value.
 */
final class RefusedField {
    static final String FIELD = "field";

    private static final Set<String> CHUNK_IDS =
            Set.of("chunk", "replace", "chunks[]", "sources[]", "existing[]", "segments[]");
    private static final Set<String> SIZES =
            Set.of("bytes", "rxBytes", "segmentBytes", "rawCapacityBytes", "sinkBytes", "total");
    private static final Set<String> IDS = Set.of("em", "chunk", "node", "domain", "nodes[]");

    private final List<Value> values = new ArrayList<>();
    private final long expected;
    private final long found;

    /** A scalar value in the request, with its enclosing object. The name of a list element ends in {@code []}. */
    private record Value(String path, String name, JsonNode json, JsonNode object) {
        long number() {
            return json.asLong(0);
        }

        boolean isZero(final String sibling) {
            return object.path(sibling).asLong(0) == 0;
        }
    }

    private RefusedField(final JsonNode reply, final long found) {
        expected = reply.path("expected").asLong(0);
        this.found = found;
    }

    /**
     * Adds to a refusal the path of the request field that caused it, as {@code field} and in the message. Falls back
     * to the first refused item of a batch; otherwise leaves the reply unchanged.
     *
     * @param found the offending value that the engine reported.
     */
    static void name(final JsonNode request, final ObjectNode reply, final long found) {
        final JsonNode items = reply.path("items");
        int item = 0;
        while (item < items.size() && ReplyReader.isOk((ObjectNode) items.get(item))) {
            item++;
        }
        // A reservation's reply carries the reason and numbers of its first refused item.
        final String scope = item < items.size() ? "items[" + item + "]" : "";
        final RefusedField search = new RefusedField(reply, found);
        search.collect(scope, scope.isEmpty() ? request : request.get("items").get(item));
        final String field = search.find(
                        ResultCode.valueOf(reply.get("result").stringValue()),
                        Reason.valueOf(reply.path("reason").stringValue(Reason.NONE.name())))
                .map(Value::path)
                .orElse(scope);
        if (!field.isEmpty()) {
            reply.put(
                            "message",
                            "field '" + field + "': " + reply.get("message").stringValue())
                    .put(FIELD, field);
        }
    }

    private void collect(final String path, final JsonNode object) {
        object.properties().forEach(field -> {
            final String name = field.getKey();
            final JsonNode value = field.getValue();
            final String own = path.isEmpty() ? name : path + "." + name;
            if (value.isArray()) {
                for (int i = 0; i < value.size(); i++) {
                    collect(own + "[" + i + "]", name + "[]", value.get(i), object);
                }
            } else {
                collect(own, name, value, object);
            }
        });
    }

    private void collect(final String path, final String name, final JsonNode value, final JsonNode object) {
        if (value.isObject()) {
            collect(path, value);
        } else {
            values.add(new Value(path, name, value, object));
        }
    }

    private Optional<Value> find(final ResultCode result, final Reason reason) {
        return switch (reason) {
            case UNKNOWN_CHUNK_IN_ROW -> withFound(CHUNK_IDS).findFirst();
            case DUPLICATE_ROW -> duplicate();
            case BAD_SIZE -> size();
            case BAD_VALUE ->
                only(value -> value.json().isNumber() && value.number() == found && !IDS.contains(value.name()));
            case BAD_RESILIENCY ->
                only(value -> Set.of("replicas", "ec", "existing[]").contains(value.name()));
            case BAD_ADDRESS ->
                only(value -> value.name().equals("dataIp") || (value.name().equals("port") && value.number() == 0));
            case NEGATIVE_RESULT ->
                only(value -> value.name().equals("bytes") && Math.abs(value.number()) == Math.abs(found));
            case UNKNOWN_POOL -> withFound(Set.of("pool")).findFirst().or(() -> named("pool"));
            case UNKNOWN_ZONE -> named("preferZone");
            case UNKNOWN_DOMAIN -> named("domain");
            case PREFERS_EXCLUDED -> named("prefer");
            case VERSION_BELOW_REPORT -> named("version");
            case INCARNATION_TOO_OLD -> named("incarnation");
            case ROW_COUNT_MISMATCH -> named("rowCount");
            case CHECKSUM_MISMATCH -> named("checksum");
            case FENCE_FROM_THE_FUTURE -> named("fence");
            default ->
                switch (result) {
                    case UNKNOWN_CHUNK -> withFound(CHUNK_IDS).findFirst();
                    case UNKNOWN_NODE -> withFound(Set.of("node", "nodes[]")).findFirst();
                    default -> Optional.empty();
                };
        };
    }

    /**
     * Finds the request value that caused DUPLICATE_ROW: the second mention of the offending chunk with the same tier,
     * provisioning and priority.
     */
    private Optional<Value> duplicate() {
        final Set<List<String>> seen = new HashSet<>();
        return withFound(Set.of("chunk", "sources[]", "existing[]"))
                .filter(value -> !seen.add(List.of(
                        value.object().path("tier").stringValue(""),
                        value.object().path("provision").stringValue(""),
                        value.object().path("priority").stringValue("NORMAL"))))
                .findFirst();
    }

    /**
     * Finds the request value that caused BAD_SIZE, if any: a size or count over its limit, zero extents, more failed
     * than total space, or a segment count and its bytes of which only one is zero.
     */
    private Optional<Value> size() {
        return values.stream()
                .filter(value -> switch (value.name()) {
                    case "segments" -> value.number() == found && Math.abs(found) > expected && !value.isZero("bytes");
                    case "extents" -> value.number() == 0;
                    case "failed" ->
                        value.number() > value.object().path("total").asLong(0);
                    default -> SIZES.contains(value.name()) && Math.abs(value.number()) > Limits.MAX_BYTES;
                })
                .findFirst()
                .or(() -> values.stream()
                        .filter(value -> value.number() != 0
                                && value.object().path("segments").asLong(0) == expected
                                && switch (value.name()) {
                                    case "segments" -> value.isZero("bytes");
                                    case "bytes" -> value.isZero("segments");
                                    case "rxSegments" -> value.isZero("rxBytes");
                                    case "rxBytes" -> value.isZero("rxSegments");
                                    default -> false;
                                })
                        .findFirst());
    }

    private Stream<Value> withFound(final Set<String> names) {
        return values.stream().filter(value -> names.contains(value.name()) && (int) value.number() == (int) found);
    }

    private Optional<Value> named(final String name) {
        return only(value -> value.name().equals(name));
    }

    private Optional<Value> only(final Predicate<Value> fits) {
        final List<Value> fitting = values.stream().filter(fits).limit(2).toList();
        return fitting.size() == 1 ? Optional.of(fitting.getFirst()) : Optional.empty();
    }
}
