package io.stowage.probe;

import java.nio.ByteBuffer;

/**
 * The packet of {@link PathProbe}, which {@link EchoResponder} sends back with another kind. Numbers begin with their
 * highest byte.
 *
 * <pre>
 *   0              4         5       6         8                  16                 24
 *  +--------------+---------+-------+---------+------------------+------------------+
 *  | magic    u32 | version | kind  | 0       | sequence     s64 | sentNs       s64 |
 *  +--------------+---------+-------+---------+------------------+------------------+
 * </pre>
 */
final class EchoLayout {
    /** Where {@link #MAGIC} is. */
    static final int MAGIC_OFFSET = 0;
    /** Where {@link #VERSION} is. */
    static final int VERSION_OFFSET = MAGIC_OFFSET + Integer.BYTES;
    /** {@link #QUESTION} or {@link #ANSWER}. */
    static final int KIND_OFFSET = VERSION_OFFSET + Byte.BYTES;
    /** The asker's number of the packet, for each peer its own. */
    static final int SEQUENCE_OFFSET = KIND_OFFSET + Byte.BYTES + Short.BYTES;
    /** When the asker sent it, by the asker's clock. */
    static final int SENT_NS_OFFSET = SEQUENCE_OFFSET + Long.BYTES;
    /** All of it; there are no others. */
    static final int SIZE_BYTES = SENT_NS_OFFSET + Long.BYTES;

    /** "STWE". */
    static final int MAGIC = 0x53545745;
    /** Of this layout. */
    static final byte VERSION = 1;
    /** To be sent back. */
    static final byte QUESTION = 1;
    /** Sent back; never to be answered. */
    static final byte ANSWER = 2;

    private EchoLayout() {}

    /** A buffer for packets: with room for one byte more, by which a packet that is too long gives itself away. */
    static ByteBuffer newBuffer() {
        return ByteBuffer.allocateDirect(SIZE_BYTES + 1);
    }

    /**
     * Whether a buffer holds a packet of this layout.
     *
     * @param packet what was received, from 0 to its limit
     * @return false for anything else
     */
    static boolean isA(final byte kind, final ByteBuffer packet) {
        return packet.limit() == SIZE_BYTES
                && packet.getInt(MAGIC_OFFSET) == MAGIC
                && packet.get(VERSION_OFFSET) == VERSION
                && packet.get(KIND_OFFSET) == kind;
    }
}
