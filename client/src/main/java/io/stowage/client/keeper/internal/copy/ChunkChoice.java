package io.stowage.client.keeper.internal.copy;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.cleanup.OrphanCollector;
import io.stowage.client.keeper.internal.guard.Evidence;
import io.stowage.client.keeper.internal.guard.OverwriteRules;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.safety.EvidenceCollector;
import java.util.List;
import java.util.stream.Stream;

/** Says which chunks a copy or conversion of an extent may read, and which it must not be given as destinations. */
@SuppressWarnings("doclint:missing")
public final class ChunkChoice {
    /** Stays below the server's limit for the excluded chunks of a request. */
    private static final int MAX_UNUSABLE = 64;

    private final EvidenceCollector evidence;
    private final Listings listings;
    private final OrphanCollector orphans;
    private final HungDisks hung;

    public ChunkChoice(
            final EvidenceCollector evidence,
            final Listings listings,
            final OrphanCollector orphans,
            final HungDisks hung) {
        this.evidence = evidence;
        this.listings = listings;
        this.orphans = orphans;
        this.hung = hung;
    }

    /** Returns the chunks to read an extent from: those that the guard allows, except hung ones. */
    public List<Integer> sources(final Extent extent) {
        return evidence.collect(extent).sources().stream()
                .filter(chunk -> !hung.chunks().contains(chunk))
                .toList();
    }

    /** Returns the chunks whose segment of the extent must not be overwritten by a copy within its tier. */
    public List<Integer> keptChunks(final Extent extent, final boolean isLastResort) {
        if (listings.strays(extent.id()).isEmpty()) {
            return List.of();
        }
        final Evidence known = evidence.collect(extent);
        return known.strays().stream()
                .filter(stray -> stray.place().tier() == known.entry().tier())
                .filter(stray -> OverwriteRules.reasonToKeep(known, stray, isLastResort) != null)
                .map(stray -> stray.place().chunk())
                .toList();
    }

    /** Returns the chunks that cannot be listed, or on which copies or a deletion of the extent's segment hang. */
    public List<Integer> unusableChunks(final long extent) {
        return Stream.of(orphans.stalledChunks(extent).stream(), hung.chunks().stream(), listings.unlistable())
                .flatMap(ids -> ids)
                .distinct()
                .limit(MAX_UNUSABLE)
                .toList();
    }

    /** Returns whether the last copy over the extent's segment on a chunk could not even create it. */
    public boolean isUnwritable(final long extent, final int chunk) {
        return listings.strays(extent).stream().anyMatch(stray -> stray.disk() == chunk && stray.isUnwritable());
    }
}
