package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.cluster.ReportRequests;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how long each extent's volume has been attached to its node, and totals the local replicas: those on that
 * node. It passes the node and preferred zone to the extent index, from which moves are picked.
 *
 * <p>For the attachment delay plus one policy scan, replicas on a volume's former node still count as local bytes.
 * Otherwise balancing would move them away, and the volume would be copied twice.
 */
@SuppressWarnings("doclint:missing")
public final class Attachments {
    /**
     * The current and the previous node of one extent's volume.
     *
     * @param node the attached node; 0 if the volume has just been detached.
     * @param sinceNs when the keeper first saw that node in the policy.
     * @param localChunk the chunk with a replica on that node, or 0.
     * @param formerNode the node that the volume has just left, or 0.
     * @param formerChunk the chunk with a replica on the former node, or 0.
     */
    private record Attachment(
            int node, long sinceNs, ExtentKind kind, int localChunk, int formerNode, int formerChunk) {}

    private final ExtentAccounting accounting;
    private final ChunkMap chunks;
    private final ReportRequests reports;
    private final KeeperSettings settings;
    private final Long2ObjectHashMap<Attachment> byExtent = new Long2ObjectHashMap<>();

    /** The nominal bytes of local replicas (those on the node that uses their volume), by chunk and space class. */
    private final Long2LongCounterMap localBytes = new Long2LongCounterMap(0);

    private long attached;
    private long local;

    public Attachments(
            final ExtentAccounting accounting,
            final ChunkMap chunks,
            final ReportRequests reports,
            final KeeperSettings settings) {
        this.accounting = accounting;
        this.chunks = chunks;
        this.reports = reports;
        this.settings = settings;
    }

    /**
     * Updates the record of the node that uses an extent, and the totals of local replicas, after a possible change of
     * the extent or its policy. {@code extent} is null if it was deleted.
     */
    void review(final long id, final @Nullable Extent extent, final ExtentPolicy policy, final long nowNs) {
        final int node = policy.attachedNode();
        final Attachment previous = byExtent.get(id);
        final boolean isSameNode = previous != null && previous.node == node;
        final long sinceNs = previous != null && isSameNode ? previous.sinceNs : nowNs;
        final int former = formerNode(previous, node, nowNs - sinceNs);
        final Attachment current = extent == null || (node == 0 && former == 0)
                ? null
                : new Attachment(
                        node, sinceNs, extent.kind(), localChunk(extent, node), former, localChunk(extent, former));
        count(previous, -1);
        count(current, 1);
        if (current == null) {
            byExtent.remove(id);
        } else {
            byExtent.put(id, current);
        }
        if (extent == null) {
            return;
        }
        final boolean mayMove = nowNs - sinceNs >= settings.attachmentDelayNs;
        accounting.index().attach(id, extent.kind().dataShards() == 0 ? node : 0, policy.preferredZone(), mayMove);
        if (previous == null
                ? current != null && accounting.isReported(id)
                : !isSameNode || former != previous.formerNode) {
            // The ledger has not changed, so no report would be due.
            reports.request();
        }
    }

    /**
     * Returns the node that a volume has just left, if its replicas still count as local; otherwise 0. They count for
     * the attachment delay plus one policy scan, so that balancing does not move them before the server learns of the
     * moves to the new node.
     *
     * @param node the node that uses the volume now, or 0.
     * @param attachedNs how long that has been so.
     */
    private int formerNode(final @Nullable Attachment previous, final int node, final long attachedNs) {

        if (previous == null || attachedNs - settings.attachmentDelayNs >= settings.policyScanIntervalNs) {
            return 0;
        }
        final int former = previous.formerNode != 0 ? previous.formerNode : previous.node;
        return former == node ? 0 : former;
    }

    public long localBytes(final int chunk, final int spaceClass) {
        return localBytes.get(Hashing.compoundKey(chunk, spaceClass));
    }

    /**
     * Returns the number of replicated extents whose volume is attached to a node, whether or not they have a replica
     * there.
     */
    public long attached() {
        return attached;
    }

    /**
     * Returns the number of replicated extents with a replica, stale or not, on the node to which their volume is
     * currently attached.
     */
    public long local() {
        return local;
    }

    private int localChunk(final Extent extent, final int node) {
        for (final Segment segment : extent.segments()) {
            if (chunks.isOn(segment.chunk(), node)) {
                return segment.chunk();
            }
        }
        return 0;
    }

    private void count(final @Nullable Attachment attachment, final int sign) {
        if (attachment == null || attachment.kind.dataShards() != 0) {
            return;
        }
        attached += attachment.node == 0 ? 0 : sign;
        local += attachment.localChunk == 0 ? 0 : sign;
        countBytes(attachment.localChunk, attachment.kind, sign);
        countBytes(attachment.formerChunk, attachment.kind, sign);
    }

    private void countBytes(final int chunk, final ExtentKind kind, final int sign) {
        if (chunk != 0) {
            localBytes.addAndGet(Hashing.compoundKey(chunk, kind.spaceClass()), sign * kind.segmentBytes());
        }
    }
}
