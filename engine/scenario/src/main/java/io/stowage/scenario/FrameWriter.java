package io.stowage.scenario;

import io.stowage.codecs.GroupSizeEncodingEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.wire.IpAddresses;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.MutableDirectBuffer;

/** Encodes the JSON fields of a scenario line as an SBE message, except for the message's {@code header}. */
final class FrameWriter {
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private final MutableDirectBuffer buffer;
    private int limit;

    private FrameWriter(final MutableDirectBuffer buffer) {
        this.buffer = buffer;
    }

    /** Encodes a message at offset 0, and returns the frame length in bytes. */
    static int write(final SchemaMessage message, final Fields fields, final MutableDirectBuffer buffer) {
        new MessageHeaderEncoder()
                .wrap(buffer, 0)
                .blockLength(message.body().length())
                .templateId(message.templateId())
                .schemaId(MessageHeaderEncoder.SCHEMA_ID)
                .version(MessageHeaderEncoder.SCHEMA_VERSION);
        final FrameWriter writer = new FrameWriter(buffer);
        writer.limit = MessageHeaderEncoder.ENCODED_LENGTH;
        writer.block(message.body(), fields);
        return writer.limit;
    }

    private void block(final SchemaBlock block, final Fields given) {
        final Fields fields = Shorthand.expand(given);
        final int start = limit;
        limit += block.length();
        for (final SchemaField field : block.fields()) {
            put(field, fields, start + field.offset());
        }
        for (final SchemaBlock group : block.groups()) {
            if (group.isPlainList()) {
                ids(group, fields);
            } else {
                entries(group, fields);
            }
        }
    }

    private void entries(final SchemaBlock group, final Fields fields) {
        if (group.isRequired()) {
            fields.required(group.name());
        }
        final List<Fields> entries = group.name().equals(Shorthand.TIERS)
                ? Shorthand.tiers(fields, group)
                : fields.objects(group.name(), Shorthand.names(group));
        begin(group, entries.size());
        entries.forEach(entry -> block(group, entry));
    }

    private void ids(final SchemaBlock group, final Fields fields) {
        if (group.isRequired()) {
            fields.required(group.name());
        }
        final int[] ids = fields.ids(group.name());
        begin(group, ids.length);
        for (final int id : ids) {
            buffer.putInt(limit, id, ORDER);
            limit += group.length();
        }
    }

    private void begin(final SchemaBlock group, final int count) {
        new GroupSizeEncodingEncoder()
                .wrap(buffer, limit)
                .blockLength(group.length())
                .numInGroup(count);
        limit += GroupSizeEncodingEncoder.ENCODED_LENGTH;
    }

    private void put(final SchemaField field, final Fields fields, final int offset) {
        final String name = field.name();
        if (field.isRequired()) {
            fields.required(name);
        }
        if (!fields.has(name)) {
            if (field.kind() == SchemaField.Kind.NUMBER || field.isOptional()) {
                putNumber(field, offset, field.defaultValue());
            }
            return;
        }
        switch (field.kind()) {
            case NUMBER -> putNumber(field, offset, fields.number(name, field.minimum(), field.maximum()));
            case FLAG -> putNumber(field, offset, fields.flag(name) ? 1 : 0);
            case ENUM ->
                putNumber(
                        field,
                        offset,
                        field.numberOf(fields.oneOf(name, field.values().keySet())));
            case TEXT ->
                buffer.putBytes(offset, fields.text(name, field.length()).getBytes(StandardCharsets.UTF_8));
            case ADDRESS -> {
                final IpAddresses.Words ip = fields.ip(name);
                buffer.putLong(offset, ip.high(), ORDER);
                buffer.putLong(offset + Long.BYTES, ip.low(), ORDER);
            }
            case OBJECT -> {
                final Fields members = fields.object(
                        name, field.members().stream().map(SchemaField::name).toList());
                field.members().forEach(member -> put(member, members, offset + member.offset()));
            }
        }
    }

    private void putNumber(final SchemaField field, final int offset, final long value) {
        switch (field.length()) {
            case Byte.BYTES -> buffer.putByte(offset, (byte) value);
            case Short.BYTES -> buffer.putShort(offset, (short) value, ORDER);
            case Integer.BYTES -> buffer.putInt(offset, (int) value, ORDER);
            default -> buffer.putLong(offset, value, ORDER);
        }
    }
}
