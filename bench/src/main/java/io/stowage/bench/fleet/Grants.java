package io.stowage.bench.fleet;

import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import org.agrona.BitUtil;

/** What was granted and not given back, oldest first: a ring of chunk ids. Allocates nothing after its start. */
public final class Grants {
    /** Replicas of every extent of the benchmarks. */
    public static final int REPLICAS = 3;

    private final int[] chunks;
    private final int mask;
    private long head;
    private long tail;

    /**
     * An empty ring.
     *
     * @param extents that it holds at most.
     */
    public Grants(final int extents) {
        chunks = new int[BitUtil.findNextPositivePowerOfTwo(extents * REPLICAS)];
        mask = chunks.length - 1;
    }

    /** Ends a request with one item of thick extents, and returns its encoded length. */
    public static int ask(final ReserveForAllocationWriter request, final int extents, final long segmentBytes) {
        request.item(BenchFleet.THICK)
                .extents(extents)
                .segmentBytes(segmentBytes)
                .replicas((short) REPLICAS);
        return request.encodedLength();
    }

    /** Ends a give-back with the oldest extents, which leave the ring, and returns its encoded length. */
    public int giveBack(final FreeWriter free, final int extents) {
        for (int i = 0; i < extents * REPLICAS; i++) {
            free.chunk(takeSegment());
        }
        return free.encodedLength();
    }

    /** Takes the locations of a reply: false if anything was refused; what was granted is taken. */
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

    /** Takes the oldest segment out. */
    public int takeSegment() {
        if (head == tail) {
            throw new IllegalStateException("there is no reservation to free");
        }
        return chunks[(int) head++ & mask];
    }

    /** Extents in the ring. */
    public int extents() {
        return (int) (tail - head) / REPLICAS;
    }
}
