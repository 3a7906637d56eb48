package io.stowage.store.tcp;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;

import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Data without its whole blocks of zeros.
 *
 * @param holes has a bit for each block, which is set if it is left out.
 */
@SuppressWarnings("ArrayRecordComponent") // A copy of each read would be too costly.
record SparseData(byte[] holes, byte[] rest) {
    private static final byte[] ZEROS = new byte[BLOCK_BYTES];

    static SparseData of(final byte[] data) {
        final BitSet holes = new BitSet();
        for (int at = 0; at + BLOCK_BYTES <= data.length; at += BLOCK_BYTES) {
            if (Arrays.equals(data, at, at + BLOCK_BYTES, ZEROS, 0, BLOCK_BYTES)) {
                holes.set(at / BLOCK_BYTES);
            }
        }
        if (holes.isEmpty()) {
            return new SparseData(holes.toByteArray(), data);
        }
        final byte[] rest = new byte[data.length - holes.cardinality() * BLOCK_BYTES];
        for (int block = holes.nextClearBit(0), at = 0;
                at < rest.length;
                block = holes.nextClearBit(block + 1), at += BLOCK_BYTES) {
            System.arraycopy(data, block * BLOCK_BYTES, rest, at, Math.min(BLOCK_BYTES, rest.length - at));
        }
        return new SparseData(holes.toByteArray(), rest);
    }

    byte[] expand(final int length) throws IOException {
        final BitSet omitted = BitSet.valueOf(holes);
        SegmentCodec.require(omitted.length() <= length / BLOCK_BYTES
                && rest.length == length - omitted.cardinality() * BLOCK_BYTES);
        if (omitted.isEmpty()) {
            return rest;
        }
        final byte[] data = new byte[length];
        for (int block = omitted.nextClearBit(0), at = 0;
                at < rest.length;
                block = omitted.nextClearBit(block + 1), at += BLOCK_BYTES) {
            System.arraycopy(rest, at, data, block * BLOCK_BYTES, Math.min(BLOCK_BYTES, rest.length - at));
        }
        return data;
    }
}
