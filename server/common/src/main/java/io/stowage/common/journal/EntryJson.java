package io.stowage.common.journal;

import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import uk.co.real_logic.sbe.PrimitiveType;
import uk.co.real_logic.sbe.PrimitiveValue;
import uk.co.real_logic.sbe.ir.Token;
import uk.co.real_logic.sbe.otf.TokenListener;
import uk.co.real_logic.sbe.otf.Types;

/**
 * Prints a message's fields as one line of JSON, in the format of SBE's JSON printer. That printer is not used because
 * it writes multiple lines, is several times slower, and truncates strings at the first non-ASCII character.
 */
final class EntryJson implements TokenListener {
    private StringBuilder json = new StringBuilder();
    private int depth;

    /** Sets the builder to which the next message is appended. */
    EntryJson to(final StringBuilder line) {
        json = line;
        depth = 0;
        return this;
    }

    @Override
    public void onBeginMessage(final Token token) {
        json.append('{');
    }

    @Override
    public void onEndMessage(final Token token) {
        json.append(" }");
    }

    @Override
    public void onEncoding(
            final Token field, final DirectBuffer buffer, final int index, final Token type, final int version) {
        name(depth > 0 ? type : field);
        final int length = type.arrayLength();
        final PrimitiveValue fixed = type.isConstantEncoding()
                ? type.encoding().constValue()
                : field.isOptionalEncoding() && version < field.version()
                        ? type.encoding().applicableNullValue()
                        : null;
        if (fixed != null) {
            Types.appendAsJsonString(json, fixed, type.encoding());
        } else if (length > 1 && type.encoding().primitiveType() == PrimitiveType.CHAR) {
            quoted(CommandSchema.text(buffer, index, length));
        } else if (length == 1) {
            Types.appendAsJsonString(json, buffer, index, type.encoding());
        } else {
            for (int i = 0; i < length; i++) {
                json.append(i == 0 ? "[" : ", ");
                Types.appendAsJsonString(
                        json,
                        buffer,
                        index + i * type.encoding().primitiveType().size(),
                        type.encoding());
            }
            json.append(']');
        }
    }

    private void quoted(final String text) {
        json.append('"');
        Types.jsonEscape(text, json);
        json.append('"');
    }

    @Override
    public void onEnum(
            final Token field,
            final DirectBuffer buffer,
            final int index,
            final List<Token> tokens,
            final int from,
            final int to,
            final int version) {
        name(depth > 0 ? tokens.get(from) : field);
        final long value = field.isOptionalEncoding() && version < field.version()
                ? tokens.get(from + 1).encoding().applicableNullValue().longValue()
                : Types.getLong(buffer, index, tokens.get(from + 1).encoding());
        final String known = Objects.requireNonNullElse(CommandSchema.enumName(tokens, from, to, value), "null");
        json.append('"').append(known).append('"');
    }

    @Override
    public void onBitSet(
            final Token field,
            final DirectBuffer buffer,
            final int index,
            final List<Token> tokens,
            final int from,
            final int to,
            final int version) {
        name(depth > 0 ? tokens.get(from) : field);
        json.append(Types.getLong(buffer, index, tokens.get(from + 1).encoding()));
    }

    @Override
    public void onBeginComposite(final Token field, final List<Token> tokens, final int from, final int to) {
        name(depth > 0 ? tokens.get(from) : field);
        depth++;
        json.append('{');
    }

    @Override
    public void onEndComposite(final Token field, final List<Token> tokens, final int from, final int to) {
        depth--;
        json.append(" }");
    }

    @Override
    public void onGroupHeader(final Token token, final int count) {
        name(token);
        json.append(count > 0 ? "[" : "[]");
    }

    @Override
    public void onBeginGroup(final Token token, final int index, final int count) {
        json.append(index == 0 ? " {" : ", {");
    }

    @Override
    public void onEndGroup(final Token token, final int index, final int count) {
        json.append(index == count - 1 ? " }]" : " }");
    }

    @Override
    public void onVarData(
            final Token field, final DirectBuffer buffer, final int index, final int length, final Token type) {
        name(field);
        quoted(buffer.getStringWithoutLengthUtf8(index, length));
    }

    private void name(final Token token) {
        json.append(json.charAt(json.length() - 1) == '{' ? " \"" : ", \"")
                .append(token.name())
                .append("\": ");
    }
}
