package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionEncoder.ItemsEncoder;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import org.agrona.ExpandableArrayBuffer;

/**
 * Builds a {@code ReserveForReposition} of many segments, to be sent as often as wanted.
 *
 * <pre>{@code
 * request.clear(RepositionKind.RECOVER)
 *     .item(SpaceClass.of(CAPACITY, THICK, NORMAL), 7).replicas(3).source(2).source(5)
 *     .item(SpaceClass.of(CAPACITY, THIN, NORMAL), 7).erasureCode(4, 2).source(1).source(2).source(3).source(4);
 * final long correlationId = client.reserveForReposition(request);
 * }</pre>
 *
 * <p>Reusable; allocates only when a request is longer than any before. Not thread-safe.
 */
public final class RepositionRequest extends ItemizedRequest {
    private final ReserveForRepositionWriter writer = new ReserveForRepositionWriter();
    /** Takes what is told where there is no item that it could concern. */
    private final ItemsEncoder nobody = nobody();

    private ItemsEncoder item = nobody;

    /** An empty request to recover. */
    public RepositionRequest() {
        begin(RepositionKind.RECOVER);
    }

    /**
     * Starts over.
     *
     * @param why the segments are rebuilt on other chunks.
     * @return this.
     */
    public RepositionRequest clear(final RepositionKind why) {
        begin(why);
        startOver();
        item = nobody;
        return this;
    }

    /** The protocol tells when a reposition ends, so that it can hold slots. */
    private void begin(final RepositionKind why) {
        writer.wrap(buffer, 0, why);
        writer.takeSlots();
    }

    /**
     * Adds a segment: one of 3 replicas of the extent size, unless told otherwise by the calls that follow.
     *
     * @param spaceClass number of {@link SpaceClass}.
     * @param chunk      whose segment is missing, or is to be moved away. A missing one is rebuilt on the same chunk, whose disk may have been
     *                   swapped, where no other can take it, unless that is excluded.
     * @return this.
     */
    public RepositionRequest item(final int spaceClass, final int chunk) {
        count(spaceClass);
        item = writer.item(spaceClass, chunk).replicas(REPLICAS);
        return this;
    }

    /**
     * The extent is replicated.
     *
     * @param count replicas of the extent.
     * @return this.
     */
    public RepositionRequest replicas(final int count) {
        return resiliency(count, 0, 0);
    }

    /**
     * The extent is erasure coded.
     *
     * @param data   shards with data, k.
     * @param parity shards with parity, m.
     * @return this.
     */
    public RepositionRequest erasureCode(final int data, final int parity) {
        return resiliency(0, data, parity);
    }

    /**
     * Nominal size of the segment.
     *
     * @param bytes 0: by extent size and resiliency.
     * @return this.
     */
    public RepositionRequest segmentBytes(final long bytes) {
        item.segmentBytes(bytes);
        return this;
    }

    /**
     * A destination to take first, if its load allows.
     *
     * @param chunk id; 0: none.
     * @return this.
     */
    public RepositionRequest prefer(final int chunk) {
        item.prefer(chunk);
        return this;
    }

    /**
     * The zone that the extent prefers, as when it was allocated: the majority of its segments stays there.
     *
     * @param zone id; 0: none.
     * @return this.
     */
    public RepositionRequest preferZone(final int zone) {
        item.preferZone(zone);
        return this;
    }

    /**
     * The node where the extent's volume is attached. A replica there stays unless its chunk is nearly full, and a rebuild or a drain goes there if it has
     * none. Ignored for erasure codes. Not read below feature level 4.
     *
     * @param node id; 0: none.
     * @return this.
     */
    public RepositionRequest localNode(final int node) {
        item.localNode(node);
        return this;
    }

    /**
     * How many segments the extent may still lose.
     *
     * @param segments count.
     * @return this.
     */
    public RepositionRequest redundancyLeft(final int segments) {
        item.redundancyLeft((short) segments);
        return this;
    }

    /**
     * Among extents that may lose as many segments, those of a higher number go first.
     *
     * @param priority from 0 to 254.
     * @return this.
     */
    public RepositionRequest volumePriority(final int priority) {
        item.volumePriority((short) priority);
        return this;
    }

    /**
     * The move is one that {@link ExtentListener#onMoves} asked for: it is granted only towards a chunk that should gain.
     *
     * @return this.
     */
    public RepositionRequest forBalance() {
        item.forBalance(BooleanType.TRUE);
        return this;
    }

    /**
     * What the move has to achieve, or be refused. Not read below feature level 4.
     *
     * @param goal default: {@link MoveGoal#NONE}.
     * @return this.
     */
    public RepositionRequest goal(final MoveGoal goal) {
        item.goal(goal);
        return this;
    }

    /**
     * A chunk with a healthy segment of the extent; call it once for each.
     *
     * @param chunk id.
     * @return this.
     */
    public RepositionRequest source(final int chunk) {
        writer.source(chunk);
        return this;
    }

    /**
     * A chunk not to be used as destination; call it once for each.
     *
     * @param chunk id.
     * @return this.
     */
    public RepositionRequest exclude(final int chunk) {
        writer.exclude(chunk);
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
        finished();
        item = nobody;
        identity.writeTo(writer.header(version), correlationId);
        return MessageHeaderEncoder.ENCODED_LENGTH + writer.encodedLength();
    }

    private RepositionRequest resiliency(final int replicas, final int data, final int parity) {
        item.replicas((short) replicas).ecData((short) data).ecParity((short) parity);
        return this;
    }

    private static ItemsEncoder nobody() {
        final ReserveForRepositionWriter unsent = new ReserveForRepositionWriter();
        unsent.wrap(new ExpandableArrayBuffer(), 0, RepositionKind.RECOVER);
        return unsent.item(0, 0);
    }
}
