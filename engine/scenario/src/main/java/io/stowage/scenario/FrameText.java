package io.stowage.scenario;

import io.stowage.codecs.GroupSizeEncodingDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.wire.IpAddresses;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Decodes the fields of an SBE message, except its {@code header}, into JSON under their schema names. */
final class FrameText {
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private final DirectBuffer frame;
    private final boolean isLine;
    private int limit;

    private FrameText(final DirectBuffer frame, final boolean isLine) {
        this.frame = frame;
        this.isLine = isLine;
    }

    /** Decodes the frame's fields into {@code target}, omitting only the header and optional fields that are null. */
    static void putAll(final SchemaMessage message, final DirectBuffer frame, final ObjectNode target) {
        new FrameText(frame, false).message(message, target);
    }

    /**
     * Decodes the frame's fields into {@code target} in the short form of a scenario line, omitting optional ones that
     * have their default value.
     */
    static void putLine(final SchemaMessage message, final DirectBuffer frame, final ObjectNode target) {
        new FrameText(frame, true).message(message, target);
    }

    private void message(final SchemaMessage message, final ObjectNode target) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(frame, 0);
        limit = MessageHeaderDecoder.ENCODED_LENGTH;
        block(message.body(), header.blockLength(), target);
    }

    private void block(final SchemaBlock block, final int length, final ObjectNode target) {
        final int start = limit;
        limit += length;
        for (final SchemaField field : block.fields()) {
            // An older sender's block ends before the fields that came later.
            if (field.offset() + field.length() <= length) {
                put(field, start + field.offset(), target);
            }
        }
        if (isLine) {
            Shorthand.shorten(target);
        }
        for (final SchemaBlock group : block.groups()) {
            group(group, target);
        }
    }

    private void group(final SchemaBlock group, final ObjectNode target) {
        final GroupSizeEncodingDecoder size = new GroupSizeEncodingDecoder().wrap(frame, limit);
        final int length = size.blockLength();
        final int count = size.numInGroup();
        limit += GroupSizeEncodingDecoder.ENCODED_LENGTH;
        final ArrayNode entries = JsonNodeFactory.instance.arrayNode();
        for (int i = 0; i < count; i++) {
            if (group.isPlainList()) {
                entries.add(number(group.fields().getFirst(), limit));
                limit += length;
            } else {
                block(group, length, entries.addObject());
            }
        }
        if (isLine && group.name().equals(Shorthand.TIERS)) {
            target.set(Shorthand.TIERS, Shorthand.tiers(entries));
        } else if (!isLine || group.isRequired() || count > 0) {
            target.set(group.name(), entries);
        }
    }

    private void put(final SchemaField field, final int offset, final ObjectNode target) {
        final String name = field.name();
        switch (field.kind()) {
            case TEXT -> {
                final String text = text(field, offset);
                if (!isLine || !text.isEmpty()) {
                    target.put(name, text);
                }
            }
            case ADDRESS ->
                target.put(
                        name,
                        IpAddresses.format(frame.getLong(offset, ORDER), frame.getLong(offset + Long.BYTES, ORDER)));
            case OBJECT -> {
                final ObjectNode object = target.putObject(name);
                field.members().forEach(member -> put(member, offset + member.offset(), object));
            }
            default -> putNumber(field, number(field, offset), target);
        }
    }

    private void putNumber(final SchemaField field, final long number, final ObjectNode target) {
        final boolean isNeeded = field.isRequired() || number != field.defaultValue();
        if (isLine ? !isNeeded : field.isOptional() && number == field.defaultValue()) {
            return;
        }
        switch (field.kind()) {
            case FLAG -> target.put(field.name(), number == 1);
            case ENUM -> target.put(field.name(), field.nameOf(number));
            default -> target.put(field.name(), number);
        }
    }

    private long number(final SchemaField field, final int offset) {
        return switch (field.type()) {
            case UINT8, CHAR -> frame.getByte(offset) & 0xFF;
            case UINT16 -> frame.getShort(offset, ORDER) & 0xFFFF;
            case UINT32 -> frame.getInt(offset, ORDER) & 0xFFFF_FFFFL;
            case INT8 -> frame.getByte(offset);
            case INT16 -> frame.getShort(offset, ORDER);
            case INT32 -> frame.getInt(offset, ORDER);
            default -> frame.getLong(offset, ORDER);
        };
    }

    private String text(final SchemaField field, final int offset) {
        final byte[] bytes = new byte[field.length()];
        frame.getBytes(offset, bytes);
        int end = 0;
        while (end < bytes.length && bytes[end] != 0) {
            end++;
        }
        return new String(bytes, 0, end, StandardCharsets.UTF_8);
    }
}
