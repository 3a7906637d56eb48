package io.stowage.server.relay;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.stowage.codecs.Role;
import io.stowage.server.session.ClientOrigin;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/** A TLS client as the leader has authenticated it. Batches and snapshots store its role, sender and origin in this order. */
public record RelayedClient(Role role, int sender, ClientOrigin origin) {
    private static final int SENDER_OFFSET = 1;
    private static final int ORIGIN_OFFSET = SENDER_OFFSET + Integer.BYTES;

    public static final int LENGTH = ORIGIN_OFFSET + ClientOrigin.LENGTH;

    /** Returns whether clients of a role travel in batches. Chunks have their own path and session IDs. */
    public static boolean isBatched(final Role role) {
        return switch (role) {
            case EXTENT_MANAGER, SERVICE_MANAGER, OPERATOR, READ_ONLY -> true;
            default -> false;
        };
    }

    /** Returns null if the bytes are not a client, or its role is not batched. */
    public static @Nullable RelayedClient decode(final DirectBuffer buffer, final int offset, final int length) {
        if (length != LENGTH) {
            return null;
        }
        final Role role = Role.get((short) Byte.toUnsignedInt(buffer.getByte(offset)));
        final int sender = buffer.getInt(offset + SENDER_OFFSET, LITTLE_ENDIAN);
        return isBatched(role)
                ? new RelayedClient(role, sender, ClientOrigin.read(buffer, offset + ORIGIN_OFFSET))
                : null;
    }

    public void encode(final MutableDirectBuffer buffer, final int offset) {
        buffer.putByte(offset, (byte) role.value());
        buffer.putInt(offset + SENDER_OFFSET, sender, LITTLE_ENDIAN);
        origin.writeTo(buffer, offset + ORIGIN_OFFSET);
    }
}
