package io.stowage.tools.alloc;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.Funnel;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Reason;
import io.stowage.codecs.Tier;
import io.stowage.common.explain.ShortfallText;
import io.stowage.common.explain.UnusableChunks;
import io.stowage.common.text.Text;
import io.stowage.engine.explain.Explanation.HeldBack;
import io.stowage.server.health.Fill;
import io.stowage.server.health.Fleet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Explains why placement found too few chunks for an extent. It approximates {@code stowage explain} from the reply and
 * the chunk list.
 *
 * @param funnel how many chunks passed each placement filter for the refused extent, after the request's earlier
 *     extents took their space.
 * @param nodesApart whether each segment needs its own node.
 * @param hasExclusions whether the request excludes chunks.
 */
record MissingChunks(
        Fleet fleet, int pool, Tier tier, Funnel funnel, int segments, boolean nodesApart, boolean hasExclusions) {
    /**
     * Returns the explanation as clauses without a final full stop.
     *
     * @param spaceNeeded a phrase that describes the free space that each segment needs.
     */
    String why(final String spaceNeeded) {
        final List<String> clauses = new ArrayList<>();
        if (funnel.notIsolated() == 0) {
            clauses.add(unusable().why(funnel.registered()));
        } else {
            clauses.add("an extent needs " + Text.count(segments, nodesApart ? "node" : "chunk") + ' ' + spaceNeeded);
            clauses.add(describeAvailable());
            if (funnel.space() < funnel.tier()) {
                clauses.add("out of space: " + Text.count(funnel.tier() - funnel.space(), "chunk"));
            }
        }
        final List<HeldBack> held = heldBack();
        if (!held.isEmpty()) {
            clauses.add(ShortfallText.unavailable(held));
        }
        return String.join("; ", clauses);
    }

    /** Returns advice for a refused allocation. */
    String remedy(final Reason reason) {
        final boolean isHeldBack = !heldBack().isEmpty();
        if (funnel.notIsolated() == 0 || (isHeldBack && reason == Reason.CHUNKS_UNUSABLE)) {
            return unusable().remedy(funnel.registered());
        }
        if (reason == Reason.OVERSUBSCRIBED) {
            return "free or add space, or raise OVERSUBSCRIPTION_PPM";
        }
        if (funnel.tier() == 0) {
            return "no chunk offers the tier " + tier + ": choose the other --tier";
        }
        if (reason == Reason.CHUNKS_FULL) {
            return "request less, release space, or add chunks";
        }
        return "add " + (nodesApart ? "nodes" : "chunks") + (hasExclusions ? ", exclude fewer" : "")
                + ", or ask for fewer replicas"
                + (nodesApart && !hasExclusions && funnel.space() >= segments
                        ? ", or let replicas share a node: stowage config set MIN_SPREAD CHUNK"
                        : "");
    }

    /**
     * Describes how many nodes or chunks have enough free space for a refused allocation. The server's reply counts
     * only chunks, so nodes are counted only if each segment needs its own node, nothing is excluded, and all usable
     * chunks have the space.
     */
    private String describeAvailable() {
        if (funnel.space() == 0 || (!nodesApart && funnel.space() < segments)) {
            return ShortfallText.have(funnel.space());
        }
        if (nodesApart && !hasExclusions && funnel.space() == funnel.tier()) {
            return ShortfallText.have(inPool().filter(Fill::takesNewData)
                    .filter(chunk -> (tier == Tier.CAPACITY ? chunk.capacityBytes() : chunk.performanceBytes()) > 0)
                    .mapToInt(ChunkRow::node)
                    .distinct()
                    .count());
        }
        final String chunks = Text.count(funnel.space(), "chunk") + (funnel.space() == 1 ? " has it" : " have it");
        if (funnel.space() < segments) {
            return chunks;
        }
        return chunks
                + (hasExclusions
                        ? ", but too many are excluded, or share a host with a segment of the extent"
                        : ", on too few nodes");
    }

    private Stream<ChunkRow> inPool() {
        return fleet.chunks().stream().filter(chunk -> chunk.pool() == pool);
    }

    private List<HeldBack> heldBack() {
        return inPool().filter(chunk -> !Fill.takesNewData(chunk))
                .sorted(Comparator.comparingInt(ChunkRow::chunk))
                .map(chunk -> new HeldBack(
                        chunk.chunk(),
                        chunk.node(),
                        fleet.nodeName(chunk.node()),
                        chunk.adminState(),
                        chunk.health(),
                        chunk.isolation() == Isolation.MAINTENANCE,
                        chunk.isolation() == Isolation.SUBHEALTH))
                .toList();
    }

    private UnusableChunks unusable() {
        final UnusableChunks unusable = new UnusableChunks();
        heldBack().forEach(held -> unusable.add(held.adminState(), held.health(), held.isMaintenance()));
        return unusable;
    }
}
