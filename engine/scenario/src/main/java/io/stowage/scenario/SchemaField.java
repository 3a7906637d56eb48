package io.stowage.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import uk.co.real_logic.sbe.PrimitiveType;
import uk.co.real_logic.sbe.ir.Signal;
import uk.co.real_logic.sbe.ir.Token;

/**
 * A field of a message, or of an entry of a group.
 *
 * @param name       in the schema, and in JSON.
 * @param kind       what its value looks like in JSON.
 * @param offset     from the start of its block, bytes.
 * @param length     of the value, bytes.
 * @param type       of the number behind it.
 * @param isOptional whether the schema has a number for "not sent".
 * @param isRequired whether a line must have it.
 * @param values     of an enumeration.
 * @param members    of a composite.
 */
record SchemaField(
        String name,
        Kind kind,
        int offset,
        int length,
        PrimitiveType type,
        boolean isOptional,
        boolean isRequired,
        Map<String, Long> values,
        List<SchemaField> members) {
    /** What a value looks like in JSON. */
    enum Kind {
        NUMBER,
        TEXT,
        FLAG,
        NAME_OF_VALUE,
        ADDRESS,
        OBJECT
    }

    /**
     * Reads what the schema says.
     *
     * @param path of the block that it stands in.
     */
    static SchemaField of(final String path, final String name, final List<Token> tokens) {
        final Token type = tokens.getFirst();
        final Kind kind = kind(type);
        return new SchemaField(
                name,
                kind,
                type.offset(),
                type.encodedLength(),
                kind == Kind.ADDRESS || kind == Kind.OBJECT
                        ? PrimitiveType.INT64
                        : type.encoding().primitiveType(),
                type.isOptionalEncoding(),
                Shorthand.isRequired(path + "." + name, name),
                values(tokens),
                kind == Kind.OBJECT ? members(path, tokens) : List.of());
    }

    /** The value if nothing was said. */
    long otherwise() {
        return isOptional ? type.nullValue().longValue() : Shorthand.otherwise(name);
    }

    /** Number of a name that the enumeration has. */
    long numberOf(final String value) {
        return Objects.requireNonNull(values.get(value), value);
    }

    /** Name of a number of the enumeration. */
    String nameOf(final long number) {
        for (final Map.Entry<String, Long> value : values.entrySet()) {
            if (value.getValue() == number) {
                return value.getKey();
            }
        }
        throw new IllegalArgumentException(name + " has no value " + number);
    }

    private static Kind kind(final Token type) {
        return switch (type.signal()) {
            case BEGIN_ENUM -> "BooleanType".equals(type.name()) ? Kind.FLAG : Kind.NAME_OF_VALUE;
            case BEGIN_COMPOSITE -> "IpAddress".equals(type.name()) ? Kind.ADDRESS : Kind.OBJECT;
            default -> type.arrayLength() > 1 ? Kind.TEXT : Kind.NUMBER;
        };
    }

    private static Map<String, Long> values(final List<Token> tokens) {
        final Map<String, Long> values = new LinkedHashMap<>();
        for (final Token token : tokens) {
            if (token.signal() == Signal.VALID_VALUE) {
                values.put(token.name(), token.encoding().constValue().longValue());
            }
        }
        return Collections.unmodifiableMap(values);
    }

    private static List<SchemaField> members(final String path, final List<Token> tokens) {
        final List<SchemaField> members = new ArrayList<>();
        int i = 1;
        while (i < tokens.size() - 1) {
            final int end = i + tokens.get(i).componentTokenCount();
            members.add(of(path, tokens.get(i).name(), tokens.subList(i, end)));
            i = end;
        }
        return List.copyOf(members);
    }
}
