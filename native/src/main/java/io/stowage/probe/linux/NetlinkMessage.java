package io.stowage.probe.linux;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * One netlink message from the kernel.
 *
 * @param type the message type, such as {@link NetlinkLayout#RTM_NEWLINK}
 * @param flags flags such as {@link NetlinkLayout#NLM_F_DUMP_INTR}
 * @param body the bytes after the netlink header
 */
record NetlinkMessage(int type, int flags, ByteBuffer body) {
    /**
     * Splits a datagram into its messages, without copying their bytes.
     *
     * @throws IOException if a length field is invalid
     */
    static List<NetlinkMessage> parse(final byte[] datagram) throws IOException {
        final ByteBuffer bytes = ByteBuffer.wrap(datagram).order(ByteOrder.nativeOrder());
        final List<NetlinkMessage> messages = new ArrayList<>();
        int start = 0;
        while (start < datagram.length) {
            final int left = datagram.length - start;
            final int length = left < NetlinkLayout.HEADER_BYTES ? 0 : bytes.getInt(start);
            if (length < NetlinkLayout.HEADER_BYTES || length > left) {
                throw new IOException("netlink: a message of " + length + " bytes where " + left + " are left");
            }
            messages.add(new NetlinkMessage(
                    Short.toUnsignedInt(bytes.getShort(start + NetlinkLayout.NLMSG_TYPE_OFFSET)),
                    Short.toUnsignedInt(bytes.getShort(start + NetlinkLayout.NLMSG_FLAGS_OFFSET)),
                    slice(bytes, start + NetlinkLayout.HEADER_BYTES, length - NetlinkLayout.HEADER_BYTES)));
            start += aligned(length);
        }
        return messages;
    }

    /**
     * Parses the attributes that follow the type-specific header of {@code headerBytes}.
     *
     * @throws IOException if a length field is invalid
     */
    NetlinkAttributes attributes(final int headerBytes) throws IOException {
        if (body.capacity() < headerBytes) {
            throw new IOException("netlink: a message of type " + type + " with only " + body.capacity() + " bytes");
        }
        return NetlinkAttributes.parse(slice(body, headerBytes, body.capacity() - headerBytes));
    }

    /** Returns a slice of a buffer, in native byte order. */
    static ByteBuffer slice(final ByteBuffer bytes, final int offset, final int length) {
        return bytes.slice(offset, length).order(ByteOrder.nativeOrder());
    }

    /** Rounds a length up to netlink's 4-byte alignment. */
    static int aligned(final int length) {
        return (length + NetlinkLayout.ALIGNMENT_BYTES - 1) & -NetlinkLayout.ALIGNMENT_BYTES;
    }
}
