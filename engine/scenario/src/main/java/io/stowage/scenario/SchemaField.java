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
 * Describes a field of an SBE message or group entry.
 *
 * @param name the name in the schema and in JSON.
 * @param description the text for the OpenAPI description.
 * @param token the token of the field's type.
 * @param kind the JSON representation.
 * @param offset the offset in its block, in bytes.
 * @param length the encoded length, in bytes.
 * @param type the underlying primitive type.
 * @param isOptional whether the schema has a null value for the field.
 * @param isRequired whether a line must have the field.
 * @param values an enumeration's numeric values, by name.
 * @param meanings an enumeration's descriptions, by name.
 * @param members the fields of a composite.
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
    /** The kinds of JSON value that can represent a field. */
    enum Kind {
        NUMBER,
        TEXT,
        FLAG,
        ENUM,
        ADDRESS,
        OBJECT
    }

    /**
     * Builds a field from the schema's tokens.
     *
     * @param path the path of the enclosing block.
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

    /**
     * Returns the smallest value that JSON input may give for this field. Checksums and the {@code widths} bit set are
     * unsigned in the schema, but may be negative in JSON.
     */
    long minimum() {
        return switch (type) {
            case UINT8, UINT16, UINT32 -> 0;
            case UINT64 -> name.equals("checksum") || name.equals(Shorthand.WIDTHS) ? Long.MIN_VALUE : 0;
            case INT64 -> Long.MIN_VALUE;
            default -> -maximum();
        };
    }

    /** Returns the largest value that JSON input may give for this field. */
    long maximum() {
        return type == PrimitiveType.UINT64 ? Long.MAX_VALUE : type.maxValue().longValue();
    }

    /** Returns the value that is encoded if JSON input omits this field. */
    long defaultValue() {
        return isOptional ? type.nullValue().longValue() : Shorthand.defaultValue(name);
    }

    /** Returns the numeric value of an enumeration constant. */
    long numberOf(final String value) {
        return Objects.requireNonNull(values.get(value), value);
    }

    /** Returns the name of the enumeration constant with this numeric value; throws if there is none. */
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
            case BEGIN_ENUM -> "BooleanType".equals(type.name()) ? Kind.FLAG : Kind.ENUM;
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
