package io.stowage.server.health;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.FailureDomain;
import io.stowage.codecs.Tier;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Describes how much could be rebuilt after the worst loss of one failure domain in a pool tier.
 *
 * @param headroom the tier's free space.
 * @param fleet provides names, and is needed only if a full rebuild is impossible.
 * @param areNodesApart whether {@code MIN_SPREAD} is {@code NODE}.
 */
public record WorstLoss(HeadroomRow headroom, LossRow loss, Fleet fleet, boolean areNodesApart) {
    private static final int PERCENT = 100;

    /**
     * Returns how much of a pool tier could be rebuilt after the worst loss of one failure domain, or null if the
     * server is too old to report it.
     */
    public static @Nullable WorstLoss of(
            final HeadroomRow headroom, final List<LossRow> losses, final Fleet fleet, final boolean areNodesApart) {
        return losses.stream()
                .filter(loss -> loss.pool() == headroom.pool() && loss.tier() == headroom.tier())
                .findFirst()
                .map(loss -> new WorstLoss(headroom, loss, fleet, areNodesApart))
                .orElse(null);
    }

    public boolean isFullyRebuildable() {
        return loss.missingBytes() == 0;
    }

    /**
     * Returns whether rebuild destinations are counted as nodes rather than chunks. They are chunks only if the lost
     * failure domain is a single chunk and an extent's segments may share a node.
     */
    private boolean isByNode() {
        return areNodesApart || loss.domain() != FailureDomain.CHUNK;
    }

    /**
     * Returns the number of nodes that accept segments, or the number of such chunks if rebuild destinations are
     * counted by chunk.
     */
    private int hostCount() {
        return isByNode() ? headroom.nodes() : headroom.chunks();
    }

    /**
     * Returns whether a rebuild needs an additional node or chunk rather than more free space. That is so if nothing
     * could be rebuilt, and either fewer would remain than an extent has segments, or the shortfall is at least all the
     * allocated space.
     */
    private boolean needsAnotherHost() {
        return loss.rebuiltBytes() == 0
                && (hostCount() <= loss.widest() || loss.missingBytes() >= headroom.allocatedBytes());
    }

    /** Returns whether {@link #needsWarning} depends on all chunks of the pool, which then has only a few usable hosts. */
    boolean needsWholePool() {
        return !isFullyRebuildable() && hostCount() <= loss.widest();
    }

    /**
     * Returns whether to warn that the worst loss of a failure domain could not be fully rebuilt. False if it could be,
     * or if the pool by design has no spare node or chunk to rebuild on, as with three nodes and three replicas.
     */
    public boolean needsWarning() {
        final long registered = fleet.chunks().stream()
                .filter(chunk -> chunk.pool() == headroom.pool()
                        && chunk.adminState() == AdminState.IN_USE
                        && (headroom.tier() == Tier.CAPACITY ? chunk.capacityBytes() : chunk.performanceBytes()) > 0)
                .map(chunk -> isByNode() ? chunk.node() : chunk.chunk())
                .distinct()
                .count();
        return !isFullyRebuildable() && !(needsAnotherHost() && Math.max(registered, hostCount()) <= loss.widest());
    }

    /**
     * Returns a sentence such as {@code if chunk 7 (n3:10201) is lost, about 28 % of it can be rebuilt; 96 GiB more on
     * other nodes would allow a full rebuild}.
     *
     * @param hasUnreachableChunks whether some chunk is already lost or unresponsive.
     */
    public String text(final boolean hasUnreachableChunks) {
        final boolean isTight = hostCount() <= loss.widest();
        final String lost = " is lost" + (hasUnreachableChunks ? " too" : "") + ", ";
        if (needsAnotherHost()) {
            return "if " + (isTight ? "a " + loss.domain().name().toLowerCase(Locale.ROOT) : domain()) + lost
                    + "it can be rebuilt only on an additional " + (isByNode() ? "node" : "chunk")
                    + ": extents have up to "
                    + Figures.count(loss.widest(), "segment") + ", and each needs a "
                    + (areNodesApart ? "node" : "chunk") + " of its own";
        }
        final long percent = PERCENT * (loss.rebuiltBytes() >> 10) / Math.max(1, loss.heldBytes() >> 10);
        return "if " + domain() + lost + (percent == 0 ? "nothing" : "about " + percent + " %")
                + " of it can be rebuilt; "
                + Figures.bytes(loss.missingBytes()) + " more on "
                + (!isByNode() ? "other chunks" : isTight ? "its node, or an additional node," : "other nodes")
                + " would allow a full rebuild";
    }

    private String domain() {
        final @Nullable ChunkRow chunk = fleet.find(loss.chunk());
        final @Nullable NodeRow node = chunk == null ? null : fleet.node(chunk.node());
        if (chunk == null || node == null) {
            return "chunk " + loss.chunk();
        }
        return switch (loss.domain()) {
            case RACK -> "rack " + node.rack() + " of zone " + node.zone();
            case BRICK ->
                node.brick().isEmpty()
                        ? "node " + fleet.nodeName(chunk.node())
                        : "brick " + node.brick() + " of rack " + node.rack();
            case NODE -> "node " + fleet.nodeName(chunk.node());
            default -> "chunk " + loss.chunk() + " (" + fleet.name(chunk) + ')';
        };
    }
}
