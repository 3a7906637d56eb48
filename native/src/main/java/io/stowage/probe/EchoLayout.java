package io.stowage.probe;

import java.nio.ByteBuffer;

/**
 * The layout of the packet that {@link PathProbe} sends, and that {@link EchoResponder} returns with its kind changed.
 * Numbers are big-endian.
 *
 * <pre>
 *   0              4         5       6         8                  16                 24
 *  +--------------+---------+-------+---------+------------------+------------------+
 *  | magic    u32 | version | kind  | 0       | sequence     s64 | sentNs       s64 |
 *  +--------------+---------+-------+---------+------------------+------------------+
 * </pre>
 */
final class EchoLayout {
    static final int MAGIC_OFFSET = 0;
    static final int VERSION_OFFSET = MAGIC_OFFSET + Integer.BYTES;
    /** The offset of the packet's kind: {@link #REQUEST} or {@link #REPLY}. */
    static final int KIND_OFFSET = VERSION_OFFSET + Byte.BYTES;
    /** The prober's sequence number, counted separately for each peer. */
    static final int SEQUENCE_OFFSET = KIND_OFFSET + Byte.BYTES + Short.BYTES;
    /** The send time, by the prober's clock. */
    static final int SENT_NS_OFFSET = SEQUENCE_OFFSET + Long.BYTES;
    /** The length of every valid packet. */
    static final int SIZE_BYTES = SENT_NS_OFFSET + Long.BYTES;

    /** The first four bytes of every echo packet: "STWE" in ASCII. */
    static final int MAGIC = 0x53545745;

    static final byte VERSION = 1;
    /** The kind of a packet that is to be echoed. */
    static final byte REQUEST = 1;
    /** The kind of an echoed packet, which is never echoed again. */
    static final byte REPLY = 2;

    private EchoLayout() {}

    /** Allocates a packet buffer with one extra byte, so that oversized packets can be detected. */
    static ByteBuffer newBuffer() {
        return ByteBuffer.allocateDirect(SIZE_BYTES + 1);
    }

    /** Returns whether the buffer, from 0 to its limit, holds a valid packet of the given kind. */
    static boolean isA(final byte kind, final ByteBuffer packet) {
        return packet.limit() == SIZE_BYTES
                && packet.getInt(MAGIC_OFFSET) == MAGIC
                && packet.get(VERSION_OFFSET) == VERSION
                && packet.get(KIND_OFFSET) == kind;
    }
}
