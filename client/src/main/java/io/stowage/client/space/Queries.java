package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.space.internal.PlacementKind;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.LeaseOwnerQueryEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.PlacementCheckQueryEncoder;
import io.stowage.codecs.PoolsQueryEncoder;
import io.stowage.codecs.PrefetchQueryEncoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.Protocol;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and sends an extent manager's queries. They change no state, so they are not tracked; a caller that gets no
 * reply sends its query again.
 */
final class Queries {
    private final CommandIdentity identity;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(256);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final LeaseOwnerQueryEncoder query = new LeaseOwnerQueryEncoder();
    private final ChunksQueryEncoder chunksQuery = new ChunksQueryEncoder();
    private final PoolsQueryEncoder poolsQuery = new PoolsQueryEncoder();
    private final PrefetchQueryEncoder prefetchQuery = new PrefetchQueryEncoder();
    private final PlacementCheckQueryEncoder checkQuery = new PlacementCheckQueryEncoder();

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

    long chunks(final @Nullable FrameSink out, final int after, final int pageSize) {
        if (out == null) {
            return OfferCode.NOT_CONNECTED;
        }
        final long correlationId = identity.nextCorrelationId();
        Blank.message(chunksQuery, buffer, messageHeader);
        identity.writeTo(chunksQuery.header(), correlationId);
        return send(out, chunksQuery.after(after).pageSize(pageSize).encodedLength(), correlationId);
    }

    long pools(final FrameSink out, final int after) {
        final long correlationId = identity.nextCorrelationId();
        Blank.message(poolsQuery, buffer, messageHeader);
        identity.writeTo(poolsQuery.header(), correlationId);
        return send(out, poolsQuery.after(after).encodedLength(), correlationId);
    }

    long prefetch(
            final FrameSink out,
            final int pool,
            final int spaceClass,
            final long segmentBytes,
            final int segments,
            final int dataShards) {
        final long correlationId = identity.nextCorrelationId();
        Blank.message(prefetchQuery, buffer, messageHeader)
                .segmentBytes(segmentBytes)
                .pool(pool)
                .segments((short) segments)
                .dataShards((short) dataShards)
                .tier(SpaceClass.tier(spaceClass))
                .provision(SpaceClass.provision(spaceClass))
                .priority(SpaceClass.priority(spaceClass));
        identity.writeTo(prefetchQuery.header(), correlationId);
        return send(out, prefetchQuery.encodedLength(), correlationId);
    }

    static int maxCheckedSegments(final int frameLength) {
        final int fixed = MessageHeaderEncoder.ENCODED_LENGTH
                + PlacementCheckQueryEncoder.BLOCK_LENGTH
                + PlacementCheckQueryEncoder.ChunksEncoder.sbeHeaderSize();
        return Math.clamp(
                (frameLength - fixed) / PlacementCheckQueryEncoder.ChunksEncoder.sbeBlockLength(),
                0,
                Protocol.MAX_CHECKED_SEGMENTS);
    }

    long checkPlacements(
            final FrameSink out,
            final PlacementKind kind,
            final int dataShards,
            final boolean strictSpread,
            final int[] chunks) {
        final long correlationId = identity.nextCorrelationId();
        Blank.message(checkQuery, buffer, messageHeader)
                .segmentBytes(kind.segmentBytes())
                .pool(kind.pool())
                .preferZone(kind.preferredZone())
                .localNode(kind.localNode())
                .segments((short) kind.segments())
                .dataShards((short) dataShards)
                .strictSpread(strictSpread ? BooleanType.TRUE : BooleanType.FALSE)
                .tier(SpaceClass.tier(kind.spaceClass()))
                .provision(SpaceClass.provision(kind.spaceClass()))
                .priority(SpaceClass.priority(kind.spaceClass()));
        identity.writeTo(checkQuery.header(), correlationId);
        final PlacementCheckQueryEncoder.ChunksEncoder rows = checkQuery.chunksCount(chunks.length);
        for (final int chunk : chunks) {
            rows.next().chunk(chunk);
        }
        return send(out, checkQuery.encodedLength(), correlationId);
    }

    private long send(final FrameSink out, final int encodedLength, final long correlationId) {
        final long code = out.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encodedLength);
        return code < 0 ? code : correlationId;
    }
}
