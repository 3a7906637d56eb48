package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.repair.AwaitedRebuilds;
import io.stowage.codecs.Isolation;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;

/** Says which replicas a quorum lacks, by what the server knows of the chunks. Each {@link WriteQuorum} shares it. */
final class Quorums {
    final WriteDelays delays = new WriteDelays();
    final ReplicaLink link;
    final AwaitedRebuilds rebuilds;

    private final ChunkMap chunks;
    private final CallDispatcher errors;

    Quorums(
            final ReplicaLink link,
            final ChunkMap chunks,
            final AwaitedRebuilds rebuilds,
            final CallDispatcher errors) {
        this.link = link;
        this.chunks = chunks;
        this.rebuilds = rebuilds;
        this.errors = errors;
    }

    long domainOf(final int chunk) {
        return chunks.ruleDomain(chunk);
    }

    /** Returns false in a pool without a survival rule. */
    boolean spansDomains(final List<Integer> replicas) {
        for (int i = 1; i < replicas.size(); i++) {
            if (domainOf(replicas.get(i)) != domainOf(replicas.getFirst())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the candidates that could give the {@code kept} replicas a second failure domain. There are none if those
     * have one already, or the server knows of an outage.
     */
    List<Integer> inSecondDomain(final List<Integer> candidates, final List<Integer> kept) {
        if (candidates.isEmpty() || kept.isEmpty() || spansDomains(kept)) {
            return List.of();
        }
        return candidates.stream()
                .filter(chunk -> domainOf(chunk) != domainOf(kept.getFirst()) && isInService(chunk))
                .toList();
    }

    /**
     * Returns the chunk of a replica that must be replaced before the extent can reach its write quorum, or 0. One that
     * has nothing left to lose goes first.
     *
     * @param failing the chunks that are not to be counted on, whatever the server says.
     */
    int toReplace(final Extent extent, final List<Integer> failing) {
        final List<Segment> absent = extent.segments().stream()
                .filter(segment -> failing.contains(segment.chunk()) || !isAvailable(segment))
                .toList();
        if (extent.segments().size() - absent.size() >= link.settings.quorumOf(extent.kind())) {
            return 0;
        }
        final boolean hasSource = chunks.readable(extent).stream().anyMatch(chunk -> !failing.contains(chunk));
        final Comparator<Segment> byValue =
                Comparator.comparing(each -> !each.isStale() && !chunks.isLost(each.chunk()));
        return hasSource ? absent.stream().min(byValue).orElseThrow().chunk() : 0;
    }

    /** A stale replica counts if the keeper refreshes it without being asked. */
    private boolean isAvailable(final Segment segment) {
        final int chunk = segment.chunk();
        return segment.isStale() ? isInService(chunk) : chunks.isAlive(chunk) && !chunks.isLost(chunk);
    }

    private boolean isInService(final int id) {
        final Chunk chunk = chunks.get(id);
        return chunk != null && chunk.isAlive() && !chunk.isLost() && chunk.isolation() != Isolation.MAINTENANCE;
    }

    void reportOneDomain(final long extent, final int chunk) {
        errors.reportThrottled(
                "store a write of extent " + extent + " in two failure domains",
                new IOException("chunk " + chunk + " has missed it, and its replica was not rebuilt in time; the extent"
                        + " does not meet the survival rule until it is"));
    }
}
