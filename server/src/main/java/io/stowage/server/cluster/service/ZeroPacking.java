package io.stowage.server.cluster.service;

import java.util.Arrays;
import java.util.Objects;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.UnsafeApi;

/**
 * Compresses table rows by leaving out their zeros. Each group of eight 32-bit words becomes one byte, whose bits mark
 * the words that are not zero, followed by those words. Like the tables, it assumes a little-endian processor.
 */
final class ZeroPacking {
    /** The length of a group. Unpacked lengths are rounded up to a multiple of it. */
    static final int GROUP_LENGTH = Byte.SIZE * Integer.BYTES;

    private ZeroPacking() {}

    /** Returns the space that packing {@code length} bytes may need. */
    static int maxPackedLength(final int length) {
        return Math.ceilDiv(length, GROUP_LENGTH) * (GROUP_LENGTH + 1);
    }

    /**
     * Packs the first {@code length} bytes of {@code plain}, which it pads with zeros to a whole group, and returns the
     * offset after the result.
     */
    static int pack(final byte[] plain, final int length, final byte[] packed, final int offset) {
        final int padded = BitUtil.align(length, GROUP_LENGTH);
        Arrays.fill(plain, length, padded, (byte) 0);
        Objects.checkFromIndexSize(offset, maxPackedLength(length), packed.length);
        // Both ranges are now checked. This loop is most of a snapshot's work.
        long to = BufferUtil.ARRAY_BASE_OFFSET + offset;
        for (int group = 0; group < padded; group += GROUP_LENGTH) {
            final long from = BufferUtil.ARRAY_BASE_OFFSET + group;
            final long marksAt = to++;
            int marks = 0;
            for (int i = 0; i < Byte.SIZE; i += 2) {
                // Rows repeat their pattern of zeros, so these branches are predictable.
                final long pair = UnsafeApi.getLong(plain, from + (long) i * Integer.BYTES);
                if (pair == 0) {
                    continue;
                }
                final int first = (int) pair;
                final int second = (int) (pair >>> Integer.SIZE);
                if (first != 0) {
                    UnsafeApi.putInt(packed, to, first);
                    to += Integer.BYTES;
                    marks |= 1 << i;
                }
                if (second != 0) {
                    UnsafeApi.putInt(packed, to, second);
                    to += Integer.BYTES;
                    marks |= 2 << i;
                }
            }
            UnsafeApi.putByte(packed, marksAt, (byte) marks);
        }
        return (int) (to - BufferUtil.ARRAY_BASE_OFFSET);
    }

    /** Unpacks {@code length} bytes, and returns whether that took exactly the bytes from {@code offset} to {@code end}. */
    static boolean unpack(
            final DirectBuffer packed,
            final int offset,
            final int end,
            final MutableDirectBuffer plain,
            final int length) {
        plain.setMemory(0, length, (byte) 0);
        int from = offset;
        for (int group = 0; group < length; group += GROUP_LENGTH) {
            if (from == end) {
                return false;
            }
            int marks = Byte.toUnsignedInt(packed.getByte(from++));
            if (Integer.bitCount(marks) * Integer.BYTES > end - from) {
                return false;
            }
            for (; marks != 0; marks &= marks - 1) {
                plain.putInt(group + Integer.numberOfTrailingZeros(marks) * Integer.BYTES, packed.getInt(from));
                from += Integer.BYTES;
            }
        }
        return from == end;
    }
}
