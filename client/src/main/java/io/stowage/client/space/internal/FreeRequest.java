package io.stowage.client.space.internal;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.FreeForAllocationEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.Protocol;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Encodes the commands that release reservations, {@code FreeForAllocation} and {@code FreeForReposition}. Reusable;
 * allocates only to grow its buffer. Not thread-safe.
 */
@SuppressWarnings("doclint:missing")
public final class FreeRequest {
    private static final int OVERHEAD = MessageHeaderEncoder.ENCODED_LENGTH
            + FreeForAllocationEncoder.BLOCK_LENGTH
            + FreeForAllocationEncoder.ChunksEncoder.sbeHeaderSize();

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(512);
    private final FreeWriter writer = new FreeWriter();
    private int[] ids = new int[64];

    /** Creates an encoder. */
    public FreeRequest() {}

    /** Returns the maximum number of segments that one frame of the given length can release. */
    public static int maxChunks(final int maxFrameLength) {
        return Math.clamp(
                (maxFrameLength - OVERHEAD) / FreeForAllocationEncoder.ChunksEncoder.sbeBlockLength(),
                1,
                Protocol.MAX_GROUP_ENTRIES);
    }

    /** Returns a reused scratch array with space for at least {@code count} chunk ids. */
    public int[] idsFor(final int count) {
        if (count > ids.length) {
            ids = new int[count * 2];
        }
        return ids;
    }

    public int encode(
            final boolean rx,
            final CommandIdentity identity,
            final long correlationId,
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int from,
            final int count) {
        identity.writeTo(writer.wrap(buffer, rx, version, spaceClass, segmentBytes), correlationId);
        return end(chunks, from, count);
    }

    /**
     * Encodes a {@code FreeForAllocation} on behalf of an extent manager, as an operator may.
     *
     * @param identity the sender's identity.
     * @param correlationId the id of the command.
     * @param em the extent manager's id.
     * @param incarnation the extent manager's incarnation.
     * @param version the space version under which the segments were reserved.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segmentBytes the nominal size of each segment.
     * @param chunks the chunk id of each segment.
     * @return the length of the frame in bytes.
     */
    public int encodeFor(
            final CommandIdentity identity,
            final long correlationId,
            final int em,
            final long incarnation,
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks) {
        identity.writeTo(writer.wrap(buffer, false, version, spaceClass, segmentBytes), correlationId, em, incarnation);
        return end(chunks, 0, chunks.length);
    }

    private int end(final int[] chunks, final int from, final int count) {
        for (int i = from; i < from + count; i++) {
            writer.chunk(chunks[i]);
        }
        return MessageHeaderEncoder.ENCODED_LENGTH + writer.encodedLength();
    }

    /** {@return the buffer that holds the last encoded frame, at offset 0} */
    public DirectBuffer buffer() {
        return buffer;
    }
}
