package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.ReserveForAllocationEncoder.ItemsEncoder;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import org.agrona.ExpandableArrayBuffer;

/**
 * Builds a {@code ReserveForAllocation} of many items, to be sent as often as wanted.
 *
 * <pre>{@code
 * request.clear()
 *     .item(SpaceClass.of(CAPACITY, THICK, NORMAL), Purpose.NEW, 4096).replicas(3)
 *     .item(SpaceClass.of(CAPACITY, THIN, NORMAL), Purpose.TEMPORARY, 1).replicas(1).exclude(7).existing(2);
 * final long correlationId = client.reserve(request);
 * }</pre>
 *
 * <p>Reusable; allocates only when a request is longer than any before. Not thread-safe.
 */
public final class ReserveRequest extends ItemizedRequest {
    private final ReserveForAllocationWriter writer = new ReserveForAllocationWriter();
    /** Takes what is told where there is no item that it could concern. */
    private final ItemsEncoder nobody = nobody();

    private ItemsEncoder item = nobody;

    /** An empty request. */
    public ReserveRequest() {
        writer.wrap(buffer, 0);
    }

    /**
     * Starts over.
     *
     * @return this.
     */
    public ReserveRequest clear() {
        writer.wrap(buffer, 0);
        startOver();
        item = nobody;
        return this;
    }

    /**
     * Adds an item: 3 replicas of the extent size, in the default pool, unless told otherwise by the calls that follow.
     *
     * @param spaceClass   number of {@link SpaceClass}.
     * @param whatFor      the purpose.
     * @param extentCount  how many extents.
     * @return this.
     */
    public ReserveRequest item(final int spaceClass, final Purpose whatFor, final long extentCount) {
        count(spaceClass);
        item = writer.item(spaceClass).purpose(whatFor).extents(extentCount).replicas(REPLICAS);
        return this;
    }

    /**
     * The item is replicated.
     *
     * @param count replicas an extent.
     * @return this.
     */
    public ReserveRequest replicas(final int count) {
        return resiliency(count, 0, 0);
    }

    /**
     * The item is erasure coded.
     *
     * @param data   shards with data, k.
     * @param parity shards with parity, m.
     * @return this.
     */
    public ReserveRequest erasureCode(final int data, final int parity) {
        return resiliency(0, data, parity);
    }

    /**
     * Nominal size of a segment.
     *
     * @param bytes 0: by extent size and resiliency.
     * @return this.
     */
    public ReserveRequest segmentBytes(final long bytes) {
        item.segmentBytes(bytes);
        return this;
    }

    /**
     * A chunk for the first segment, if its load and the spread allow.
     *
     * @param chunk id; 0: none.
     * @return this.
     */
    public ReserveRequest prefer(final int chunk) {
        item.prefer(chunk);
        return this;
    }

    /**
     * A zone for the majority of the segments, or one of two.
     *
     * @param zone domain id; 0: none.
     * @return this.
     */
    public ReserveRequest preferZone(final int zone) {
        item.preferZone(zone);
        return this;
    }

    /**
     * The node where the extent's volume is attached. Its emptiest chunk gets the first segment, if its load and the spread allow, and unless a chunk is
     * {@link #prefer preferred}. Not read below feature level 4.
     *
     * @param node id; 0: none.
     * @return this.
     */
    public ReserveRequest localNode(final int node) {
        item.localNode(node);
        return this;
    }

    /**
     * The pool to allocate in.
     *
     * @param id pool id; 0: the default pool.
     * @return this.
     */
    public ReserveRequest pool(final int id) {
        item.pool(id);
        return this;
    }

    /**
     * Whether to grant what fits instead of refusing the item.
     *
     * @param wanted true for a partial result.
     * @return this.
     */
    public ReserveRequest partial(final boolean wanted) {
        item.partial(wanted ? BooleanType.TRUE : BooleanType.FALSE);
        return this;
    }

    /**
     * Whether to refuse rather than put two segments of an extent into one zone while the pool has a zone without one; the same for
     * racks, then bricks.
     *
     * @param strict true to refuse.
     * @return this.
     */
    public ReserveRequest strictSpread(final boolean strict) {
        item.strictSpread(strict ? BooleanType.TRUE : BooleanType.FALSE);
        return this;
    }

    /**
     * A chunk not to be used; call it once for each.
     *
     * @param chunk id.
     * @return this.
     */
    public ReserveRequest exclude(final int chunk) {
        writer.exclude(chunk);
        return this;
    }

    /**
     * A chunk that holds a segment of the extent already; call it once for each.
     *
     * @param chunk id.
     * @return this.
     */
    public ReserveRequest existing(final int chunk) {
        writer.existing(chunk);
        return this;
    }

    /**
     * Completes the frame under a header; the items stay as they are and may be sent again.
     *
     * @param identity      of the sender.
     * @param correlationId of this try.
     * @param version       space version.
     * @return length of the frame, bytes.
     */
    @Override
    public int finish(final CommandIdentity identity, final long correlationId, final long version) {
        return finish(identity, correlationId, version, identity.sender(), identity.incarnation());
    }

    /**
     * Completes the frame on behalf of an extent manager, as an operator may.
     *
     * @param identity      of the sender.
     * @param correlationId of this try.
     * @param version       space version.
     * @param em            extent manager id.
     * @param incarnation   of the extent manager.
     * @return length of the frame, bytes.
     */
    public int finish(
            final CommandIdentity identity,
            final long correlationId,
            final long version,
            final int em,
            final long incarnation) {
        finished();
        item = nobody;
        identity.writeTo(writer.header(version), correlationId, em, incarnation);
        return MessageHeaderEncoder.ENCODED_LENGTH + writer.encodedLength();
    }

    private ReserveRequest resiliency(final int replicas, final int data, final int parity) {
        item.replicas((short) replicas).ecData((short) data).ecParity((short) parity);
        return this;
    }

    private static ItemsEncoder nobody() {
        final ReserveForAllocationWriter unsent = new ReserveForAllocationWriter();
        unsent.wrap(new ExpandableArrayBuffer(), 0);
        return unsent.item(0);
    }
}
