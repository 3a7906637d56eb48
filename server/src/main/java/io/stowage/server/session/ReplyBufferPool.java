package io.stowage.server.session;

import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A pool of buffers for reply queues, so that clients that repeatedly lag create no garbage. Buffer sizes double from
 * 16 KiB up to the limit of one queue. One buffer of each size is preallocated, and the pool keeps up to 1 MiB per
 * size, but at least one buffer.
 *
 * <p>Confined to the thread that sends replies.
 */
public final class ReplyBufferPool {
    private static final int SMALLEST = 16 * 1024;
    private static final int KEPT_BYTES = 1 << 20;

    private final int maxCapacity;
    private final @Nullable UnsafeBuffer[][] kept;
    private final int[] keptCounts;

    /**
     * Creates the pool.
     *
     * @param maxCapacity the size limit of one queue, in bytes.
     * @throws IllegalArgumentException if that is not a multiple of 8.
     */
    public ReplyBufferPool(final int maxCapacity) {
        if (!BitUtil.isAligned(maxCapacity, ReplyQueue.HEADER_LENGTH)) {
            throw new IllegalArgumentException("capacity must be a multiple of 8, not " + maxCapacity);
        }
        this.maxCapacity = maxCapacity;
        final int sizes = 1 + sizeOf(maxCapacity);
        kept = new UnsafeBuffer[sizes][];
        for (int size = 0; size < sizes; size++) {
            kept[size] = new UnsafeBuffer[Math.max(1, KEPT_BYTES / bytes(size))];
        }
        keptCounts = new int[sizes];
        for (int size = 0; size < sizes; size++) {
            release(new UnsafeBuffer(new byte[bytes(size)]));
        }
    }

    /**
     * Returns the index of the smallest buffer size that holds {@code capacity} bytes, or of the largest size if none
     * does.
     */
    private int sizeOf(final int capacity) {
        int size = 0;
        while (bytes(size) < Math.min(capacity, maxCapacity)) {
            size++;
        }
        return size;
    }

    private int bytes(final int size) {
        return (int) Math.min(maxCapacity, (long) SMALLEST << size);
    }

    /** Returns the size limit of one queue, in bytes. */
    int maxCapacity() {
        return maxCapacity;
    }

    /**
     * Takes from the pool, or allocates, a buffer of the next size above {@code capacity} bytes, which must be below
     * the limit.
     */
    UnsafeBuffer takeLarger(final int capacity) {
        final int size = sizeOf(capacity + 1);
        final int count = keptCounts[size];
        final UnsafeBuffer block = count == 0 ? null : kept[size][count - 1];
        if (block == null) {
            return new UnsafeBuffer(new byte[bytes(size)]);
        }
        kept[size][count - 1] = null;
        keptCounts[size] = count - 1;
        return block;
    }

    /** Returns a buffer to the pool, or drops it if the pool has enough of that size. */
    void release(final UnsafeBuffer block) {
        final int size = sizeOf(block.capacity());
        if (keptCounts[size] < kept[size].length) {
            kept[size][keptCounts[size]++] = block;
        }
    }
}
