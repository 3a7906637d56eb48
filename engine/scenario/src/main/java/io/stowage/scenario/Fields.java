package io.stowage.scenario;

import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.Protocol;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Typed access to the fields of one JSON object in a scenario. A value that does not fit its schema type causes a
 * {@link BadLine}.
 */
final class Fields {
    private static final int MAX_LISTED_VALUES = 10;
    static final long UINT8_MAX = 254;
    static final long UINT32_MAX = 0xFFFF_FFFEL;

    private final JsonNode node;
    private final String path;

    private Fields(final JsonNode node, final String path) {
        this.node = node;
        this.path = path;
    }

    /**
     * Wraps a JSON object, rejecting unknown fields.
     *
     * @param path the object's path within the line, with a trailing dot; empty for the line itself.
     * @param known the names of all permitted fields.
     */
    static Fields of(final JsonNode node, final String path, final Collection<String> known) {
        if (!node.isObject()) {
            final String own = path.isEmpty() ? "" : path.substring(0, path.length() - 1);
            throw new BadLine((own.isEmpty() ? "the line" : "'" + own + "'") + " must be a JSON object, found " + node)
                    .at(own);
        }
        for (final String name : node.propertyNames()) {
            if (!known.contains(name)) {
                throw new BadLine("unknown field '" + path + name + "'" + NearestName.hint(name, known))
                        .at(path + name);
            }
        }
        return new Fields(node, path);
    }

    boolean has(final String name) {
        return node.has(name);
    }

    String text(final String name) {
        final JsonNode value = required(name);
        if (!value.isString()) {
            throw wrong(name, "a text", value);
        }
        return value.stringValue();
    }

    /** Reads a required string, and throws {@link BadLine} if it is longer than {@code maxBytes} in UTF-8. */
    String text(final String name, final int maxBytes) {
        final String text = text(name);
        if (text.getBytes(StandardCharsets.UTF_8).length > maxBytes) {
            throw wrong(name, "a text of at most " + maxBytes + " bytes", required(name));
        }
        return text;
    }

    IpAddresses.Words ip(final String name) {
        try {
            return IpAddresses.parse(text(name));
        } catch (final IllegalArgumentException notAnAddress) {
            throw wrong(name, "an IP address", required(name));
        }
    }

    boolean flag(final String name) {
        final JsonNode value = required(name);
        if (!value.isBoolean()) {
            throw wrong(name, "true or false", value);
        }
        return value.booleanValue();
    }

    long number(final String name, final long minimum, final long maximum) {
        return number(required(name), path + name, minimum, maximum);
    }

    long number(final String name, final long minimum, final long maximum, final long defaultValue) {
        return has(name) ? number(name, minimum, maximum) : defaultValue;
    }

    /** Reads an unsigned 32-bit value, such as an ID or a count. */
    int uint32(final String name) {
        return (int) number(name, 0, UINT32_MAX);
    }

    int uint32(final String name, final int defaultValue) {
        return has(name) ? uint32(name) : defaultValue;
    }

    /** Reads a non-negative 64-bit value, such as a size or a bit mask. */
    long size(final String name) {
        return number(name, 0, Long.MAX_VALUE);
    }

    long size(final String name, final long defaultValue) {
        return has(name) ? size(name) : defaultValue;
    }

    long signed(final String name, final long defaultValue) {
        return number(name, Long.MIN_VALUE, Long.MAX_VALUE, defaultValue);
    }

    <E extends Enum<E>> E oneOf(final String name, final Class<E> type) {
        return Enum.valueOf(type, oneOf(name, namesOf(type)));
    }

    /** Reads a string that must be one of {@code known}. */
    String oneOf(final String name, final Collection<String> known) {
        return oneOf(name, required(name), known);
    }

    /**
     * Reads one string or a list of strings, each of which must be in {@code known}. Returns an empty list if the field
     * is absent.
     */
    List<String> manyOf(final String name, final Collection<String> known) {
        if (node.path(name).isString()) {
            return List.of(oneOf(name, known));
        }
        return elements(name).stream()
                .map(value -> oneOf(name, value, known))
                .distinct()
                .toList();
    }

    private String oneOf(final String name, final JsonNode value, final Collection<String> known) {
        final String text = value.isString() ? value.stringValue() : "";
        if (known.contains(text)) {
            return text;
        }
        if (known.size() > MAX_LISTED_VALUES && value.isString()) {
            throw BadLine.ofField(
                    path + name, "has the unknown value '" + BadLine.brief(text) + "'" + NearestName.hint(text, known));
        }
        throw wrong(name, "one of " + String.join(", ", known), value);
    }

    /** Returns a copy with one field set to the given value. */
    Fields with(final String name, final long value) {
        return new Fields(copy().put(name, value), path);
    }

    Fields with(final String name, final String value) {
        return new Fields(copy().put(name, value), path);
    }

    Fields with(final String name, final List<Fields> objects) {
        final ObjectNode copy = copy();
        final ArrayNode array = copy.putArray(name);
        objects.forEach(object -> array.add(object.node));
        return new Fields(copy, path);
    }

    private ObjectNode copy() {
        return JsonNodeFactory.instance.objectNode().setAll((ObjectNode) node);
    }

    /** Reads a list of chunk IDs; empty if the field is absent. */
    int[] ids(final String name) {
        final List<JsonNode> elements = elements(name);
        final int[] ids = new int[elements.size()];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = (int) number(elements.get(i), path + name + "[" + i + "]", 0, UINT32_MAX);
        }
        return ids;
    }

    /** Reads a list of bit positions from 0 to 63 as a mask; 0 if the field is absent. */
    long bits(final String name) {
        long bits = 0;
        for (final JsonNode element : elements(name)) {
            bits |= 1L << number(element, path + name, 0, Long.SIZE - 1);
        }
        return bits;
    }

    /** Reads a list of objects, which may have only the field names in {@code known}; empty if the field is absent. */
    List<Fields> objects(final String name, final Collection<String> known) {
        final List<Fields> objects = new ArrayList<>();
        for (final JsonNode element : elements(name)) {
            objects.add(of(element, path + name + "[" + objects.size() + "].", known));
        }
        return objects;
    }

    Fields object(final String name, final Collection<String> known) {
        return of(required(name), path + name + ".", known);
    }

    /** Returns the raw value of a field, which must be present. */
    JsonNode required(final String name) {
        final JsonNode value = node.get(name);
        if (value == null) {
            throw BadLine.ofField(path + name, "is missing");
        }
        return value;
    }

    BadLine wrong(final String name, final String wanted, final Object found) {
        return BadLine.ofField(path + name, "must be " + wanted + ", found " + found);
    }

    private List<JsonNode> elements(final String name) {
        final List<JsonNode> elements = new ArrayList<>();
        if (has(name)) {
            final JsonNode value = required(name);
            if (!value.isArray()) {
                throw wrong(name, "a list", value);
            }
            if (value.size() > Protocol.MAX_GROUP_ENTRIES) {
                throw wrong(name, "a list of at most " + Protocol.MAX_GROUP_ENTRIES + " entries", value.size());
            }
            value.forEach(elements::add);
        }
        return elements;
    }

    private static long number(final JsonNode value, final String name, final long minimum, final long maximum) {
        final boolean isWhole = value.isIntegralNumber() && value.canConvertToLong();
        if (!isWhole || value.longValue() < minimum || value.longValue() > maximum) {
            throw BadLine.ofField(
                    name, "must be a whole number from " + minimum + " to " + maximum + ", found " + value);
        }
        return value.longValue();
    }

    /** Returns the names of a schema enum's values, without those that the code generator adds. */
    static <E extends Enum<E>> List<String> namesOf(final Class<E> type) {
        return Arrays.stream(type.getEnumConstants())
                .map(Enum::name)
                .filter(name -> !"SBE_UNKNOWN".equals(name) && !"NULL_VAL".equals(name))
                .toList();
    }
}
