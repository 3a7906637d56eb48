package io.stowage.examples.blockstore;

import java.util.Arrays;
import java.util.Map;

/**
 * A 2+1 erasure code. Shard 0 has the first half of each sector, shard 1 the second half, and shard 2 the XOR of both.
 *
 * <p>Because a stripe is one sector, a write of whole sectors reads nothing, and an interrupted write cannot damage
 * other sectors.
 */
final class ErasureCode {
    static final int SECTOR_BYTES = 512;

    private static final int CELL_BYTES = SECTOR_BYTES / 2;

    private ErasureCode() {}

    /** Returns the three shards. The last sector is padded with zeros. */
    static byte[][] encode(final byte[] data) {
        final byte[][] shards = new byte[3][Math.ceilDiv(data.length, SECTOR_BYTES) * CELL_BYTES];
        for (int at = 0; at < data.length; at += CELL_BYTES) {
            final int length = Math.min(CELL_BYTES, data.length - at);
            System.arraycopy(data, at, shards[at / CELL_BYTES % 2], at / SECTOR_BYTES * CELL_BYTES, length);
        }
        xorInto(shards[2], shards[0]);
        xorInto(shards[2], shards[1]);
        return shards;
    }

    /** Restores the data from any two shards, keyed by shard index. */
    static byte[] decode(final Map<Integer, byte[]> shards) {
        final byte[][] halves = {shard(shards, 0), shard(shards, 1)};
        final byte[] data = new byte[2 * halves[0].length];
        for (int at = 0; at < data.length; at += CELL_BYTES) {
            System.arraycopy(halves[at / CELL_BYTES % 2], at / SECTOR_BYTES * CELL_BYTES, data, at, CELL_BYTES);
        }
        return data;
    }

    /** Returns one of the given shards, or computes it from the other two. A shard is zero beyond its end. */
    static byte[] shard(final Map<Integer, byte[]> shards, final int index) {
        final int length =
                shards.values().stream().mapToInt(each -> each.length).max().orElseThrow();
        final byte[] given = shards.get(index);
        if (given != null) {
            return Arrays.copyOf(given, length);
        }
        if (shards.size() != 2) {
            throw new IllegalArgumentException("shard " + index + " cannot be computed from " + shards.keySet());
        }
        final byte[] computed = new byte[length];
        shards.values().forEach(other -> xorInto(computed, other));
        return computed;
    }

    private static void xorInto(final byte[] sum, final byte[] shard) {
        for (int i = 0; i < shard.length; i++) {
            sum[i] ^= shard[i];
        }
    }
}
