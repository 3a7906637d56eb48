package io.stowage.client.space.internal;

import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionEncoder.ItemsEncoder;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import org.agrona.ExpandableArrayBuffer;

/**
 * Builds a {@code ReserveForReposition} request for several segments. Each setter applies to the item added last, and
 * the request can be sent repeatedly.
 *
 * <pre>{@code
 * request.clear(RepositionKind.RECOVER)
 *     .item(SpaceClass.of(CAPACITY, THICK, NORMAL), 7).replicas(3).source(2).source(5)
 *     .item(SpaceClass.of(CAPACITY, THIN, NORMAL), 7).erasureCode(4, 2).source(1).source(2).source(3).source(4);
 * final long correlationId = client.reserveForReposition(request);
 * }</pre>
 *
 * <p>Reusable; allocates only to grow its buffer. Not thread-safe.
 */
@SuppressWarnings("doclint:missing")
public final class RepositionRequest extends ItemizedRequest {
    private final ReserveForRepositionWriter writer = new ReserveForRepositionWriter();
    /** A dummy item that is never sent. It absorbs setter calls made while there is no current item. */
    private final ItemsEncoder dummyItem = newDummyItem();

    private ItemsEncoder item = dummyItem;

    /** Creates an empty request for rebuilds. */
    public RepositionRequest() {
        begin(RepositionKind.RECOVER);
    }

    /**
     * Removes all items and sets the kind of the request.
     *
     * @param kind whether the segments are rebuilt ({@code RECOVER}) or moved ({@code MIGRATE}).
     * @return this request.
     */
    public RepositionRequest clear(final RepositionKind kind) {
        begin(kind);
        startOver();
        item = dummyItem;
        return this;
    }

    /**
     * Starts encoding a request, with the flag that asks the server to reserve slots (concurrency permits) for its
     * copies. The flag requires the client to report the end of each copy, as this one does.
     */
    private void begin(final RepositionKind kind) {
        writer.wrap(buffer(), 0, kind);
        writer.takeSlots();
    }

    /**
     * Adds a segment to rebuild or move. By default, its extent has the standard size and 3 replicas.
     *
     * @param spaceClass the {@link SpaceClass} number.
     * @param chunk the id of the chunk whose segment is missing or should move. If no other chunk can take a missing
     *     segment, it is rebuilt on this one, whose disk may have been replaced; {@link #exclude} prevents that.
     * @return this request.
     */
    public RepositionRequest item(final int spaceClass, final int chunk) {
        count(spaceClass);
        item = writer.item(spaceClass, chunk).replicas(REPLICAS);
        return this;
    }

    /**
     * Specifies that the current item's extent is replicated.
     *
     * @param count the number of replicas.
     * @return this request.
     */
    public RepositionRequest replicas(final int count) {
        return resiliency(count, 0, 0);
    }

    /**
     * Specifies that the current item's extent is erasure coded.
     *
     * @param data the number of data shards, k.
     * @param parity the number of parity shards, m.
     * @return this request.
     */
    public RepositionRequest erasureCode(final int data, final int parity) {
        return resiliency(0, data, parity);
    }

    /**
     * Sets the nominal size of the current item's segment.
     *
     * @param bytes the size, or 0 to derive it from the extent size and the erasure code, if any.
     * @return this request.
     */
    public RepositionRequest segmentBytes(final long bytes) {
        item.segmentBytes(bytes);
        return this;
    }

    /**
     * Sets the preferred destination, which is used unless it is too full.
     *
     * @param chunk the chunk id, or 0 for none.
     * @return this request.
     */
    public RepositionRequest prefer(final int chunk) {
        item.prefer(chunk);
        return this;
    }

    /**
     * Sets the extent's preferred zone, as given at its allocation. The majority of its segments stays there.
     *
     * @param zone the zone id, or 0 for none.
     * @return this request.
     */
    public RepositionRequest preferZone(final int zone) {
        item.preferZone(zone);
        return this;
    }

    /**
     * Sets the node where the extent's volume is attached. A replica on that node stays there unless its chunk is
     * nearly full. If the node has no replica, a rebuild or drain prefers it as destination. Ignored for erasure codes
     * and below feature level 4.
     *
     * @param node the node id, or 0 for none.
     * @return this request.
     */
    public RepositionRequest localNode(final int node) {
        item.localNode(node);
        return this;
    }

    /**
     * Sets how many more segments the extent can lose and stay readable.
     *
     * @param segments the remaining redundancy.
     * @return this request.
     */
    public RepositionRequest redundancyLeft(final int segments) {
        item.redundancyLeft((short) segments);
        return this;
    }

    /**
     * Sets the priority of the extent's volume, which orders extents with the same remaining redundancy.
     *
     * @param priority from 0 (the default and lowest) to 254.
     * @return this request.
     */
    public RepositionRequest volumePriority(final int priority) {
        item.volumePriority((short) priority);
        return this;
    }

    /**
     * Marks the current item as a balance move requested by {@link ExtentListener#onMoves}. It is granted only towards
     * a chunk that holds less data than the server's balance plan intends.
     *
     * @return this request.
     */
    public RepositionRequest forBalance() {
        item.forBalance(BooleanType.TRUE);
        return this;
    }

    public void readsOriginal() {
        item.readsOriginal(BooleanType.TRUE);
    }

    /**
     * Sets what the move must improve; the server refuses it otherwise. Ignored below feature level 4.
     *
     * @param goal the goal; {@link MoveGoal#NONE} by default.
     * @return this request.
     */
    public RepositionRequest goal(final MoveGoal goal) {
        item.goal(goal);
        return this;
    }

    /**
     * Adds a chunk that holds a healthy segment of the extent. Call it once for each such chunk.
     *
     * @param chunk the chunk id.
     * @return this request.
     */
    public RepositionRequest source(final int chunk) {
        writer.source(chunk);
        return this;
    }

    /**
     * Adds a chunk that must not be chosen as the destination.
     *
     * @param chunk the chunk id.
     * @return this request.
     */
    public RepositionRequest exclude(final int chunk) {
        writer.exclude(chunk);
        return this;
    }

    @Override
    protected CommandHeaderEncoder endItems(final long version) {
        item = dummyItem;
        return writer.header(version);
    }

    @Override
    protected int encodedLength() {
        return writer.encodedLength();
    }

    private RepositionRequest resiliency(final int replicas, final int data, final int parity) {
        item.replicas((short) replicas).ecData((short) data).ecParity((short) parity);
        return this;
    }

    private static ItemsEncoder newDummyItem() {
        final ReserveForRepositionWriter unsent = new ReserveForRepositionWriter();
        unsent.wrap(new ExpandableArrayBuffer(), 0, RepositionKind.RECOVER);
        return unsent.item(0, 0);
    }
}
