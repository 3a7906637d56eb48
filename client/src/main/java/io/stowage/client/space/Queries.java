package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameSink;
import io.stowage.client.frame.OfferCode;
import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.LeaseOwnerQueryEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.PoolsQueryEncoder;
import io.stowage.codecs.PrefetchQueryEncoder;
import io.stowage.codecs.wire.Blank;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/** What an extent manager asks. A question changes nothing, so nobody follows it: whoever gets no answer asks again. */
final class Queries {
    private final CommandIdentity identity;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(256);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final LeaseOwnerQueryEncoder query = new LeaseOwnerQueryEncoder();
    private final ChunksQueryEncoder chunksQuery = new ChunksQueryEncoder();
    private final PoolsQueryEncoder poolsQuery = new PoolsQueryEncoder();
    private final PrefetchQueryEncoder prefetchQuery = new PrefetchQueryEncoder();

    Queries(final CommandIdentity identity) {
        this.identity = identity;
    }

    long leaseOwners(final @Nullable FrameSink out, final int... chunks) {
        if (out == null) {
            return OfferCode.NOT_CONNECTED;
        }
        final long correlationId = identity.nextCorrelationId();
        Blank.message(query, buffer, messageHeader);
        identity.writeTo(query.header(), correlationId);
        final LeaseOwnerQueryEncoder.SegmentsEncoder segments = query.segmentsCount(chunks.length);
        for (final int chunk : chunks) {
            segments.next().chunk(chunk);
        }
        return send(out, query.encodedLength(), correlationId);
    }

    long chunks(final @Nullable FrameSink out, final int after) {
        if (out == null) {
            return OfferCode.NOT_CONNECTED;
        }
        final long correlationId = identity.nextCorrelationId();
        Blank.message(chunksQuery, buffer, messageHeader);
        identity.writeTo(chunksQuery.header(), correlationId);
        return send(out, chunksQuery.after(after).encodedLength(), correlationId);
    }

    long pools(final FrameSink out, final int after) {
        final long correlationId = identity.nextCorrelationId();
        Blank.message(poolsQuery, buffer, messageHeader);
        identity.writeTo(poolsQuery.header(), correlationId);
        return send(out, poolsQuery.after(after).encodedLength(), correlationId);
    }

    long prefetch(
            final FrameSink out, final int pool, final int spaceClass, final long segmentBytes, final int segments) {
        final long correlationId = identity.nextCorrelationId();
        Blank.message(prefetchQuery, buffer, messageHeader)
                .segmentBytes(segmentBytes)
                .pool(pool)
                .segments((short) segments)
                .tier(SpaceClass.tier(spaceClass))
                .provision(SpaceClass.provision(spaceClass))
                .priority(SpaceClass.priority(spaceClass));
        identity.writeTo(prefetchQuery.header(), correlationId);
        return send(out, prefetchQuery.encodedLength(), correlationId);
    }

    private long send(final FrameSink out, final int encodedLength, final long correlationId) {
        final long code = out.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encodedLength);
        return code < 0 ? code : correlationId;
    }
}
