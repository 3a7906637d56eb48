package io.stowage.engine.space;

import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Setting;

/**
 * Computes a segment's default nominal size: the extent size for a replica or, for a shard of EC(k,m), the extent size
 * divided by k and rounded up to a thin block.
 */
public final class NominalSize {
    private final ConfigTable config;

    public NominalSize(final ConfigTable config) {
        this.config = config;
    }

    /**
     * Returns the segment size in bytes.
     *
     * @param dataShards the k of EC(k,m), or 0 for a replica.
     */
    long of(final int dataShards) {
        final long extentBytes = config.value(Setting.EXTENT_BYTES);
        if (dataShards == 0) {
            return extentBytes;
        }
        final long block = config.value(Setting.THIN_BLOCK_BYTES);
        final long shard = (extentBytes + dataShards - 1) / dataShards;
        return (shard + block - 1) / block * block;
    }

    /**
     * Returns whether the values describe either only replicas, or only erasure coding with at least one data and one
     * parity shard, and stay within the maximum segments per extent.
     */
    static boolean isValidRedundancy(final int replicas, final int data, final int parity) {
        final boolean replicated = replicas >= 1 && data == 0 && parity == 0;
        final boolean coded = replicas == 0 && data >= 1 && parity >= 1;
        return (replicated || coded) && replicas + data + parity <= Limits.MAX_SEGMENTS_PER_EXTENT;
    }
}
