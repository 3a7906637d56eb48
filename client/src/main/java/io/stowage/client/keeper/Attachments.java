package io.stowage.client.keeper;

import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks since when each extent is attached to its node, and sums the replicas that are there. It passes node and zone on to the extent index, from which the moves
 * are picked.
 */
final class Attachments {
    /**
     * @param sinceNs    when the keeper first saw the node in the policy.
     * @param localChunk the chunk with a replica on that node; 0: none.
     */
    private record Attachment(int node, long sinceNs, ExtentKind kind, int localChunk) {}

    private final Parts parts;
    private final Long2ObjectHashMap<Attachment> byExtent = new Long2ObjectHashMap<>();

    /** By chunk and space class. */
    private final Long2LongCounterMap localBytes = new Long2LongCounterMap(0);

    private long attached;
    private long local;

    Attachments(final Parts parts) {
        this.parts = parts;
    }

    /** An extent or its policy may have changed; null if it was deleted. */
    void review(final long id, final @Nullable Extent extent, final ExtentPolicy policy, final long nowNs) {
        final int node = policy.attachedNode();
        final Attachment was = byExtent.get(id);
        final boolean isSameNode = was != null && was.node == node;
        final long sinceNs = was != null && isSameNode ? was.sinceNs : nowNs;
        final Attachment now = extent == null || node == 0
                ? null
                : new Attachment(node, sinceNs, extent.kind(), localChunk(extent, node));
        count(was, -1);
        count(now, 1);
        if (now == null) {
            byExtent.remove(id);
        } else {
            byExtent.put(id, now);
        }
        if (extent == null) {
            return;
        }
        final boolean mayMove = nowNs - sinceNs >= parts.settings().attachmentDelayNs;
        parts.books().index().attach(id, extent.kind().dataShards() == 0 ? node : 0, policy.preferredZone(), mayMove);
        if (!isSameNode && (was != null || (now != null && parts.books().isReported(id)))) {
            // The ledger has not changed, so no report would be due.
            parts.reports().want();
        }
    }

    long localBytes(final int chunk, final int spaceClass) {
        return localBytes.get(Hashing.compoundKey(chunk, spaceClass));
    }

    /** Replicated extents whose policy names a node. */
    long attached() {
        return attached;
    }

    /** Those with a replica there. */
    long local() {
        return local;
    }

    private int localChunk(final Extent extent, final int node) {
        for (final Segment segment : extent.segments()) {
            if (parts.chunks().isOn(segment.chunk(), node)) {
                return segment.chunk();
            }
        }
        return 0;
    }

    private void count(final @Nullable Attachment attachment, final int sign) {
        if (attachment == null || attachment.kind.dataShards() != 0) {
            return;
        }
        attached += sign;
        if (attachment.localChunk != 0) {
            local += sign;
            localBytes.addAndGet(
                    Hashing.compoundKey(attachment.localChunk, attachment.kind.spaceClass()),
                    sign * attachment.kind.segmentBytes());
        }
    }
}
