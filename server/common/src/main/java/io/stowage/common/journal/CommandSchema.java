package io.stowage.common.journal;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.wire.Templates;
import io.stowage.common.text.ToolException;
import io.stowage.engine.command.CommandShape;
import io.stowage.scenario.NearestName;
import io.stowage.scenario.SchemaIr;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import uk.co.real_logic.sbe.ir.Ir;
import uk.co.real_logic.sbe.ir.Token;
import uk.co.real_logic.sbe.otf.OtfMessageDecoder;
import uk.co.real_logic.sbe.otf.TokenListener;

/**
 * Decodes journal frames generically from the SBE schema, so that no command needs its own printing code. Not
 * thread-safe.
 */
public final class CommandSchema {
    private static final String UNKNOWN = "unknown";

    private final Ir ir = SchemaIr.read();
    private final EntryJson fields = new EntryJson();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final StringBuilder json = new StringBuilder();

    /** Reads the schema. */
    public CommandSchema() {}

    /** Returns a frame's message name, such as {@code RegisterChunk}, or "unknown". */
    public String name(final DirectBuffer buffer, final int offset, final int length) {
        final List<Token> tokens = tokens(buffer, offset, length);
        return tokens == null ? UNKNOWN : name(tokens);
    }

    /**
     * Throws {@link ToolException} unless the name is that of a message that can appear in a journal: a client command,
     * or an entry that the server writes itself.
     */
    public void require(final String name) {
        final List<String> names = ir.messages().stream()
                .filter(CommandSchema::isLogged)
                .map(CommandSchema::name)
                .toList();
        if (!names.contains(name)) {
            throw new ToolException("the schema has no command '" + name + "'; the nearest one is "
                    + NearestName.of(name, names) + ", and the schema, stowage-schema.xml, lists them");
        }
    }

    /**
     * Returns a message's fields as JSON.
     *
     * @param buffer holds a well-formed frame of this schema.
     */
    public String fields(final DirectBuffer buffer, final int offset) {
        json.setLength(0);
        appendFields(json, buffer, offset);
        return json.toString();
    }

    /** Appends a message's fields as a one-line JSON object. */
    public void appendFields(final StringBuilder line, final DirectBuffer buffer, final int offset) {
        decode(buffer, offset, fields.to(line));
    }

    /** Returns the reason why a frame cannot be decoded, or {@link Reason#NONE} if it can. */
    public Reason fault(final DirectBuffer buffer, final int offset, final int length) {
        return CommandShape.check(buffer, offset, length);
    }

    /** Passes all fields of a frame to a listener. The frame must have no {@link #fault}. */
    public void walk(final DirectBuffer buffer, final int offset, final int length, final TokenListener listener) {
        if (tokens(buffer, offset, length) != null) {
            decode(buffer, offset, listener);
        }
    }

    private void decode(final DirectBuffer buffer, final int offset, final TokenListener listener) {
        header.wrap(buffer, offset);
        OtfMessageDecoder.decode(
                buffer,
                offset + MessageHeaderDecoder.ENCODED_LENGTH,
                header.version(),
                header.blockLength(),
                ir.getMessage(header.templateId()),
                new ZerosForNewerFields(listener));
    }

    /** Decodes a fixed-length character field as UTF-8, up to the first NUL. */
    public static String text(final DirectBuffer buffer, final int index, final int fieldLength) {
        int length = 0;
        while (length < fieldLength && buffer.getByte(index + length) != 0) {
            length++;
        }
        final byte[] bytes = new byte[length];
        buffer.getBytes(index, bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /**
     * Returns the name of a value in the enumeration whose tokens span {@code from} to {@code to}; null if it is
     * unknown.
     */
    public static @Nullable String enumName(final List<Token> tokens, final int from, final int to, final long value) {
        for (int i = from + 1; i < to; i++) {
            if (tokens.get(i).encoding().constValue().longValue() == value) {
                return tokens.get(i).name();
            }
        }
        return null;
    }

    /** Returns the schema tokens of each message type that can appear in a log. */
    public List<List<Token>> logged() {
        return ir.messages().stream().filter(CommandSchema::isLogged).toList();
    }

    private @Nullable List<Token> tokens(final DirectBuffer buffer, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return null;
        }
        header.wrap(buffer, offset);
        return header.schemaId() == MessageHeaderDecoder.SCHEMA_ID ? ir.getMessage(header.templateId()) : null;
    }

    private static boolean isLogged(final List<Token> message) {
        final int id = message.getFirst().id();
        return Templates.isCommand(id) || Templates.isHostEntry(id);
    }

    private static String name(final List<Token> tokens) {
        return tokens.getFirst().name();
    }
}
