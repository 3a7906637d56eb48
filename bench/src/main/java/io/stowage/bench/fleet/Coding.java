package io.stowage.bench.fleet;

/** The redundancy scheme of a 256 MiB extent: replication or an erasure code. */
public enum Coding {
    /** Replicas, each as large as the extent. */
    REPLICAS(0, 0),
    /** Erasure coding with two data shards and one parity shard. */
    EC_2_1(2, 1),
    /** Erasure coding with four data shards and two parity shards. */
    EC_4_2(4, 2),
    /**
     * Erasure coding with three data shards and two parity shards. The shard size is rounded up to a multiple of
     * {@link #THIN_BLOCK_BYTES}.
     */
    EC_3_2(3, 2);

    /** The default extent size. */
    public static final long EXTENT_BYTES = 256L << 20;

    /** The default allocation unit of thin segments. */
    public static final long THIN_BLOCK_BYTES = 256L << 10;

    private static final Coding[] ALL = values();

    private final int data;
    private final int parity;
    private final long segmentBytes;

    Coding(final int data, final int parity) {
        this.data = data;
        this.parity = parity;
        this.segmentBytes = data == 0 ? EXTENT_BYTES : shardBytes(data);
    }

    /** Returns the coding with this ordinal, without allocating. */
    public static Coding of(final int ordinal) {
        return ALL[ordinal];
    }

    /** Returns the number of data shards, or 0 for replicas. */
    public int data() {
        return data;
    }

    /** Returns the number of parity shards, or 0 for replicas. */
    public int parity() {
        return parity;
    }

    /** Returns the nominal size of a segment. */
    public long segmentBytes() {
        return segmentBytes;
    }

    private static long shardBytes(final int data) {
        final long shard = (EXTENT_BYTES + data - 1) / data;
        return (shard + THIN_BLOCK_BYTES - 1) / THIN_BLOCK_BYTES * THIN_BLOCK_BYTES;
    }
}
