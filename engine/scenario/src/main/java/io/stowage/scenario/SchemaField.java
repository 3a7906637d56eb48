package io.stowage.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import uk.co.real_logic.sbe.PrimitiveType;
import uk.co.real_logic.sbe.ir.Signal;
import uk.co.real_logic.sbe.ir.Token;

/**
 * A field of a message, or of an entry of a group.
 *
 * @param name       in the schema, and in JSON.
 * @param description for the OpenAPI description.
 * @param token      of its type.
 * @param kind       what its value looks like in JSON.
 * @param offset     from the start of its block, bytes.
 * @param length     of the value, bytes.
 * @param type       of the number behind it.
 * @param isOptional whether the schema has a number for "not sent".
 * @param isRequired whether a line must have it.
 * @param values     of an enumeration.
 * @param meanings   of those values.
 * @param members    of a composite.
 */
record SchemaField(
        String name,
        String description,
        Token token,
        Kind kind,
        int offset,
        int length,
        PrimitiveType type,
        boolean isOptional,
        boolean isRequired,
        Map<String, Long> values,
        Map<String, String> meanings,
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
    static SchemaField of(final String path, final Token field, final List<Token> tokens) {
        final String name = field.name();
        final Token type = tokens.getFirst();
        final Kind kind = kind(type);
        return new SchemaField(
                name,
                descriptionOf(field),
                type,
                kind,
                type.offset(),
                type.encodedLength(),
                kind == Kind.ADDRESS || kind == Kind.OBJECT
                        ? PrimitiveType.INT64
                        : type.encoding().primitiveType(),
                type.isOptionalEncoding(),
                Shorthand.isRequired(path + "." + name, name),
                byValue(tokens, value -> value.encoding().constValue().longValue()),
                byValue(tokens, SchemaField::descriptionOf),
                kind == Kind.OBJECT ? members(path, tokens) : List.of());
    }

    static String descriptionOf(final Token token) {
        return Objects.requireNonNullElse(token.description(), "");
    }

    String typeName() {
        return token.applicableTypeName();
    }

    String typeDescription() {
        return descriptionOf(token);
    }

    /** The smallest number that a line may give. A set of 64 bits is a signed number in JSON. */
    long minimum() {
        return switch (type) {
            case UINT8, UINT16, UINT32 -> 0;
            case UINT64 -> name.equals("checksum") || name.equals(Shorthand.WIDTHS) ? Long.MIN_VALUE : 0;
            case INT64 -> Long.MIN_VALUE;
            default -> -maximum();
        };
    }

    /** The largest number that a line may give. */
    long maximum() {
        return type == PrimitiveType.UINT64 ? Long.MAX_VALUE : type.maxValue().longValue();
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

    private static <T> Map<String, T> byValue(final List<Token> tokens, final Function<Token, T> property) {
        final Map<String, T> values = new LinkedHashMap<>();
        for (final Token token : tokens) {
            if (token.signal() == Signal.VALID_VALUE) {
                values.put(token.name(), property.apply(token));
            }
        }
        return Collections.unmodifiableMap(values);
    }

    private static List<SchemaField> members(final String path, final List<Token> tokens) {
        final List<SchemaField> members = new ArrayList<>();
        int i = 1;
        while (i < tokens.size() - 1) {
            final int end = i + tokens.get(i).componentTokenCount();
            members.add(of(path, tokens.get(i), tokens.subList(i, end)));
            i = end;
        }
        return List.copyOf(members);
    }
}
