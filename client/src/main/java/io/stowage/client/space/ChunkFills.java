package io.stowage.client.space;

import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.Tier;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongHashMap;

/**
 * Estimates how full each tier of each chunk is, from the last chunk listing and later spread and locality moves. A
 * move is subtracted from its source when it is chosen, and added to its destination when it succeeds.
 */
final class ChunkFills {
    private final Long2LongHashMap capacityBytes = new Long2LongHashMap(Long.MIN_VALUE);
    private final Long2LongHashMap allocatedBytes = new Long2LongHashMap(Long.MIN_VALUE);

    void onChunk(final ChunksReplyDecoder.RowsDecoder row) {
        put((int) row.chunk(), Tier.CAPACITY, row.capacityBytes(), row.capacityAllocated());
        put((int) row.chunk(), Tier.PERFORMANCE, row.performanceBytes(), row.performanceAllocated());
    }

    private void put(final int chunk, final Tier tier, final long capacity, final long allocated) {
        capacityBytes.put(Hashing.compoundKey(chunk, tier.value()), capacity);
        allocatedBytes.put(Hashing.compoundKey(chunk, tier.value()), allocated);
    }

    void add(final int chunk, final int tier, final long bytes) {
        final long key = Hashing.compoundKey(chunk, tier);
        allocatedBytes.put(key, Math.max(0, allocatedBytes.get(key)) + bytes);
    }

    double fill(final int chunk, final int tier) {
        final long key = Hashing.compoundKey(chunk, tier);
        return (double) Math.max(0, allocatedBytes.get(key)) / Math.max(1, capacityBytes.get(key));
    }
}
