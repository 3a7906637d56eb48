package io.stowage.probe.linux;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * One message of a datagram from the kernel.
 *
 * @param type what it is about, as in {@link NetlinkLayout#RTM_NEWLINK}
 * @param flags {@link NetlinkLayout#NLM_F_DUMP_INTR} and others
 * @param body all behind the header
 */
record NetlinkMessage(int type, int flags, ByteBuffer body) {
    /**
     * Splits a datagram.
     *
     * @return its messages, which share its bytes
     * @throws IOException if a length does not fit
     */
    static List<NetlinkMessage> in(final byte[] datagram) throws IOException {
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
     * The attributes behind the header of the message's type.
     *
     * @throws IOException if a length does not fit
     */
    NetlinkAttributes attributes(final int headerBytes) throws IOException {
        if (body.capacity() < headerBytes) {
            throw new IOException("netlink: a message of type " + type + " with only " + body.capacity() + " bytes");
        }
        return NetlinkAttributes.in(slice(body, headerBytes, body.capacity() - headerBytes));
    }

    /** Bytes of a buffer, in the processor's order. */
    static ByteBuffer slice(final ByteBuffer bytes, final int offset, final int length) {
        return bytes.slice(offset, length).order(ByteOrder.nativeOrder());
    }

    /** Where the next message or attribute begins: the length with what fills it up. */
    static int aligned(final int length) {
        return (length + NetlinkLayout.ALIGNMENT_BYTES - 1) & -NetlinkLayout.ALIGNMENT_BYTES;
    }
}
