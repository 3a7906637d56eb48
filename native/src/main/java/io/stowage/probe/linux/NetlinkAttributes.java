package io.stowage.probe.linux;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The attributes of a netlink message, by type. Any of them may be absent, depending on the kernel. */
record NetlinkAttributes(Map<Integer, ByteBuffer> values) {
    /**
     * Parses a sequence of attributes, without copying their bytes.
     *
     * @param bytes the tail of a message, or the value of a nested attribute
     * @throws IOException if a length field is invalid
     */
    static NetlinkAttributes parse(final ByteBuffer bytes) throws IOException {
        final Map<Integer, ByteBuffer> values = new HashMap<>();
        int start = 0;
        while (bytes.capacity() - start >= NetlinkLayout.ATTRIBUTE_HEADER_BYTES) {
            final int length = Short.toUnsignedInt(bytes.getShort(start));
            if (length < NetlinkLayout.ATTRIBUTE_HEADER_BYTES || length > bytes.capacity() - start) {
                throw new IOException("netlink: an attribute of " + length + " bytes where "
                        + (bytes.capacity() - start) + " are left");
            }
            values.put(
                    bytes.getShort(start + NetlinkLayout.NLA_TYPE_OFFSET) & NetlinkLayout.NLA_TYPE_MASK,
                    NetlinkMessage.slice(
                            bytes,
                            start + NetlinkLayout.ATTRIBUTE_HEADER_BYTES,
                            length - NetlinkLayout.ATTRIBUTE_HEADER_BYTES));
            start += NetlinkMessage.aligned(length);
        }
        return new NetlinkAttributes(values);
    }

    /** Returns an attribute's value; empty if it is absent or shorter than {@code minBytes}. */
    Optional<ByteBuffer> value(final int type, final int minBytes) {
        return Optional.ofNullable(values.get(type)).filter(value -> value.capacity() >= minBytes);
    }

    /** Returns an attribute as an {@code int}; 0 if it is absent or too short. */
    int number(final int type) {
        return value(type, Integer.BYTES).map(value -> value.getInt(0)).orElse(0);
    }

    /** Returns a NUL-terminated attribute as a string; empty if it is absent. */
    String text(final int type) {
        return value(type, 1)
                .map(value -> StandardCharsets.UTF_8
                        .decode(NetlinkMessage.slice(value, 0, value.capacity() - 1))
                        .toString())
                .orElse("");
    }

    /** Returns a copy of an attribute's bytes; empty if it is absent. */
    byte[] bytes(final int type) {
        return value(type, 0)
                .map(value -> {
                    final byte[] bytes = new byte[value.capacity()];
                    value.get(0, bytes);
                    return bytes;
                })
                .orElseGet(() -> new byte[0]);
    }

    /**
     * Parses a nested attribute. The result is empty if it is absent.
     *
     * @throws IOException if a length field is invalid
     */
    NetlinkAttributes nested(final int type) throws IOException {
        final Optional<ByteBuffer> value = value(type, 0);
        return value.isPresent() ? parse(value.get()) : new NetlinkAttributes(Map.of());
    }
}
