package io.stowage.server.encryption;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * The datagrams of the encrypted protocol. Numbers are big-endian.
 *
 * <pre>
 *   0      4      8        16
 *   | ID   | type | number | body
 * </pre>
 *
 * <p>The type overlays the version, flags and type of an Aeron frame. A driver without encryption drops the unknown
 * version. Otherwise Aeron takes it for padding, and so passes it to the endpoint together with the index of its socket.
 */
public final class EnvelopeLayout {
    static final int HEADER_LENGTH = 16;
    /** The bytes that encryption adds to a datagram, and the length of the shortest one. */
    public static final int OVERHEAD = HEADER_LENGTH + Aead.TAG_LENGTH;

    static final int COOKIE_LENGTH = 16;
    static final int RETRY_LENGTH = HEADER_LENGTH + COOKIE_LENGTH;
    /** A Noise message, whose payload is a session ID (0 in an initiation) and flags. */
    static final int MESSAGE_LENGTH = NoiseHandshake.OVERHEAD + 2 * Integer.BYTES;

    static final int MAX_MESSAGES = 8;

    static final int HELLO = 0xE1 << 24;
    static final int RETRY = 0xE2 << 24;
    static final int INITIATION = 0xE3 << 24;
    static final int RESPONSE = 0xE4 << 24;
    static final int RECORD = 0xE5 << 24;

    /** The number in a retry that comes from a backup. */
    static final long FROM_BACKUP = 1;

    private EnvelopeLayout() {}

    /** Returns whether a datagram belongs to this protocol, as opposed to plain Aeron. */
    public static boolean matches(final DirectBuffer datagram, final int length) {
        return length >= OVERHEAD
                && switch (type(datagram)) {
                    case HELLO, RETRY, INITIATION, RESPONSE, RECORD -> true;
                    default -> false;
                };
    }

    static int id(final DirectBuffer datagram) {
        return datagram.getInt(0, ByteOrder.BIG_ENDIAN);
    }

    static int type(final DirectBuffer datagram) {
        return datagram.getInt(4, ByteOrder.BIG_ENDIAN);
    }

    static long number(final DirectBuffer datagram) {
        return datagram.getLong(8, ByteOrder.BIG_ENDIAN);
    }

    static byte[] bytes(final DirectBuffer datagram, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        datagram.getBytes(offset, bytes);
        return bytes;
    }

    /** Allocates a datagram, and positions it at its body. */
    static ByteBuffer allocate(final int id, final int type, final long number, final int bodyLength) {
        return ByteBuffer.allocate(HEADER_LENGTH + bodyLength)
                .putInt(id)
                .putInt(type)
                .putLong(number);
    }

    /** Returns the Noise prologue, which binds a handshake to the initiation's header and cookie, and to its destination. */
    static byte[] prologue(final ByteBuffer initiation, final InetSocketAddress responder) {
        final byte[] address = responder.getAddress().getAddress();
        return ByteBuffer.allocate(RETRY_LENGTH + Integer.BYTES + address.length)
                .put(initiation.slice(0, RETRY_LENGTH))
                .putInt(responder.getPort())
                .put(address)
                .array();
    }
}
