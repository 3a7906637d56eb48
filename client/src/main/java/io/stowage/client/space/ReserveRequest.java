package io.stowage.client.space;

import io.stowage.client.space.internal.ItemizedRequest;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.ReserveForAllocationEncoder.ItemsEncoder;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import org.agrona.ExpandableArrayBuffer;

/**
 * Builds a {@code ReserveForAllocation} request with several items. Each setter applies to the item added last, and the
 * request can be sent repeatedly.
 *
 * <pre>{@code
 * request.clear()
 *     .item(SpaceClass.of(CAPACITY, THICK, NORMAL), Purpose.NEW, 4096).replicas(3)
 *     .item(SpaceClass.of(CAPACITY, THIN, NORMAL), Purpose.TEMPORARY, 1).replicas(1).exclude(7).existing(2);
 * final long correlationId = client.reserveForAllocation(request);
 * }</pre>
 *
 * <p>Reusable; allocates only to grow its buffer. Not thread-safe.
 */
public final class ReserveRequest {
    private final Items items = new Items();
    private final ReserveForAllocationWriter writer = new ReserveForAllocationWriter();
    /** A dummy item that is never sent. It absorbs setter calls made while there is no current item. */
    private final ItemsEncoder dummyItem = newDummyItem();

    private ItemsEncoder item = dummyItem;

    /** Creates an empty request. */
    public ReserveRequest() {
        writer.wrap(items.buffer(), 0);
    }

    /**
     * Removes all items, so that the request can be reused.
     *
     * @return this request.
     */
    public ReserveRequest clear() {
        writer.wrap(items.buffer(), 0);
        items.startOver();
        item = dummyItem;
        return this;
    }

    /**
     * Adds an item that requests identical extents. By default, they have the standard size and 3 replicas, and are
     * placed in the default pool.
     *
     * @param spaceClass the {@link SpaceClass} number.
     * @param purpose what the space is for.
     * @param extentCount the number of extents.
     * @return this request.
     */
    public ReserveRequest item(final int spaceClass, final Purpose purpose, final long extentCount) {
        items.count(spaceClass);
        item = writer.item(spaceClass).purpose(purpose).extents(extentCount).replicas(ItemizedRequest.REPLICAS);
        return this;
    }

    /**
     * Specifies that the current item's extents are replicated.
     *
     * @param count the number of replicas per extent.
     * @return this request.
     */
    public ReserveRequest replicas(final int count) {
        return resiliency(count, 0, 0);
    }

    /**
     * Specifies that the current item's extents are erasure coded.
     *
     * @param data the number of data shards, k.
     * @param parity the number of parity shards, m.
     * @return this request.
     */
    public ReserveRequest erasureCode(final int data, final int parity) {
        return resiliency(0, data, parity);
    }

    /**
     * Sets the nominal size of each segment of the current item.
     *
     * @param bytes the size, or 0 to derive it from the extent size and the erasure code, if any.
     * @return this request.
     */
    public ReserveRequest segmentBytes(final long bytes) {
        item.segmentBytes(bytes);
        return this;
    }

    /**
     * Sets the preferred chunk for the first segment, which is used if its usage and the spread allow.
     *
     * @param chunk the chunk id, or 0 for none.
     * @return this request.
     */
    public ReserveRequest prefer(final int chunk) {
        item.prefer(chunk);
        return this;
    }

    /**
     * Sets the zone that should hold the majority of each extent's segments, or one segment if the extent has only two.
     *
     * @param zone the zone's domain id, or 0 for none.
     * @return this request.
     */
    public ReserveRequest preferZone(final int zone) {
        item.preferZone(zone);
        return this;
    }

    /**
     * Sets the node where the extent's volume is attached. Unless a chunk is {@link #prefer preferred}, the node's
     * emptiest chunk gets the first segment, if its usage and the spread allow.
     *
     * @param node the node id, or 0 for none.
     * @return this request.
     */
    public ReserveRequest localNode(final int node) {
        item.localNode(node);
        return this;
    }

    /**
     * Sets the pool in which to allocate.
     *
     * @param id the pool id, or 0 for the default pool.
     * @return this request.
     */
    public ReserveRequest pool(final int id) {
        item.pool(id);
        return this;
    }

    /**
     * Sets whether the server may grant fewer extents than requested, instead of refusing the whole item.
     *
     * @param wanted true to allow a partial result; false by default.
     * @return this request.
     */
    public ReserveRequest partial(final boolean wanted) {
        item.partial(wanted ? BooleanType.TRUE : BooleanType.FALSE);
        return this;
    }

    /**
     * Sets whether the server must refuse the item rather than put two segments of an extent into one zone while
     * another zone of the pool has none. The same rule applies to racks, and then to bricks.
     *
     * @param strict true to refuse; false by default.
     * @return this request.
     */
    public ReserveRequest strictSpread(final boolean strict) {
        item.strictSpread(strict ? BooleanType.TRUE : BooleanType.FALSE);
        return this;
    }

    /**
     * Sets whether the current item moves an extent to the other tier because a missing segment has no destination in
     * its own. The survival rule then refuses nothing, as for any rebuild. Only for {@code SINK} and {@code ELEVATE}.
     *
     * @param rebuilds true if the item serves as a rebuild; false by default.
     * @return this request.
     */
    public ReserveRequest forRebuild(final boolean rebuilds) {
        item.forRebuild(rebuilds ? BooleanType.TRUE : BooleanType.FALSE);
        return this;
    }

    /**
     * Adds a chunk that the current item must not use.
     *
     * @param chunk the chunk id.
     * @return this request.
     */
    public ReserveRequest exclude(final int chunk) {
        writer.exclude(chunk);
        return this;
    }

    /**
     * Adds a chunk that already holds a segment of the extent, so that the new segments are spread away from it. Call
     * it once for each such chunk.
     *
     * @param chunk the chunk id.
     * @return this request.
     */
    public ReserveRequest existing(final int chunk) {
        writer.existing(chunk);
        return this;
    }

    /** {@return the number of items in the request} */
    public int itemCount() {
        return items.itemCount();
    }

    /**
     * Returns the space class of an item, which the reply does not include.
     *
     * @param index the zero-based index of the item.
     * @return the {@link SpaceClass} number.
     */
    public int spaceClass(final int index) {
        return items.spaceClass(index);
    }

    ItemizedRequest items() {
        return items;
    }

    private ReserveRequest resiliency(final int replicas, final int data, final int parity) {
        item.replicas((short) replicas).ecData((short) data).ecParity((short) parity);
        return this;
    }

    private static ItemsEncoder newDummyItem() {
        final ReserveForAllocationWriter unsent = new ReserveForAllocationWriter();
        unsent.wrap(new ExpandableArrayBuffer(), 0);
        return unsent.item(0);
    }

    private final class Items extends ItemizedRequest {
        @Override
        protected CommandHeaderEncoder endItems(final long version) {
            item = dummyItem;
            return writer.header(version);
        }

        @Override
        protected int encodedLength() {
            return writer.encodedLength();
        }
    }
}
