package io.stowage.probe.linux;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The attributes of a netlink message. Kernels differ in which they send. */
record NetlinkAttributes(Map<Integer, ByteBuffer> values) {
    /**
     * Splits what holds nothing but attributes.
     *
     * @param bytes the end of a message, or a nested attribute's value
     * @return the attributes, which share its bytes
     * @throws IOException if a length does not fit
     */
    static NetlinkAttributes in(final ByteBuffer bytes) throws IOException {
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

    /** A value of at least some length: empty if the kernel does not send it. */
    Optional<ByteBuffer> value(final int type, final int minBytes) {
        return Optional.ofNullable(values.get(type)).filter(value -> value.capacity() >= minBytes);
    }

    /** An {@code int}: 0 if the kernel does not send it. */
    int number(final int type) {
        return value(type, Integer.BYTES).map(value -> value.getInt(0)).orElse(0);
    }

    /** A text, which ends with a zero: empty if the kernel does not send it. */
    String text(final int type) {
        return value(type, 1)
                .map(value -> StandardCharsets.UTF_8
                        .decode(NetlinkMessage.slice(value, 0, value.capacity() - 1))
                        .toString())
                .orElse("");
    }

    /** The bytes of a value: none if the kernel does not send it. */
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
     * The attributes in an attribute.
     *
     * @return none if the kernel does not send it
     * @throws IOException if a length does not fit
     */
    NetlinkAttributes nested(final int type) throws IOException {
        final Optional<ByteBuffer> value = value(type, 0);
        return value.isPresent() ? in(value.get()) : new NetlinkAttributes(Map.of());
    }
}
