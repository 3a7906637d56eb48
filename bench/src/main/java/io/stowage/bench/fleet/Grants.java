package io.stowage.bench.fleet;

import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import org.agrona.BitUtil;

/**
 * A FIFO ring buffer of the chunk ids of segments that are granted and not yet freed. It does not allocate after
 * construction.
 */
public final class Grants {
    /** The number of replicas of every benchmark extent. */
    public static final int REPLICAS = 3;

    private final int[] chunks;
    private final int mask;
    private long head;
    private long tail;

    /** Creates an empty ring for at least this many extents. */
    public Grants(final int extents) {
        chunks = new int[BitUtil.findNextPositivePowerOfTwo(extents * REPLICAS)];
        mask = chunks.length - 1;
    }

    /**
     * Adds to {@code request} one item for {@code extents} thick extents of three replicas, and returns the request's
     * encoded length.
     */
    public static int encodeReserve(
            final ReserveForAllocationWriter request, final int extents, final long segmentBytes) {
        request.item(BenchFleet.THICK)
                .extents(extents)
                .segmentBytes(segmentBytes)
                .replicas((short) REPLICAS);
        return request.encodedLength();
    }

    /**
     * Removes the oldest {@code extents} extents from this queue, adds their segments to the request {@code free}, and
     * returns its encoded length. Throws if too few are queued.
     */
    public int encodeFree(final FreeWriter free, final int extents) {
        for (int i = 0; i < extents * REPLICAS; i++) {
            free.chunk(takeSegment());
        }
        return free.encodedLength();
    }

    /**
     * Queues the chunk id of every segment granted in {@code reply}, and returns whether all its items were fully
     * granted. Throws if the queue overflows.
     */
    public boolean add(final ReserveForAllocationReplyDecoder reply) {
        boolean whole = true;
        for (final ReserveForAllocationReplyDecoder.ItemsDecoder items = reply.items(); items.hasNext(); ) {
            items.next();
            whole &= items.result() == ResultCode.OK;
            for (final ReserveForAllocationReplyDecoder.ItemsDecoder.ChunksDecoder each = items.chunks();
                    each.hasNext(); ) {
                chunks[(int) tail++ & mask] = (int) each.next().chunk();
            }
        }
        if (tail - head > chunks.length) {
            throw new IllegalStateException("more was granted than the ring of " + chunks.length + " segments holds");
        }
        return whole;
    }

    /** Removes the oldest segment, and returns its chunk id. Throws if there is none. */
    public int takeSegment() {
        if (head == tail) {
            throw new IllegalStateException("there is no reservation to free");
        }
        return chunks[(int) head++ & mask];
    }

    /** Returns the number of extents that are granted and not yet freed. */
    public int extents() {
        return (int) (tail - head) / REPLICAS;
    }
}
