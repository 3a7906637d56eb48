package io.stowage.client.keeper.internal.trust;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.basics.IdSet;
import io.stowage.client.keeper.internal.listing.DiskSegment;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.listing.Stray;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Collects evidence, from each disk's first listing, that a table which the server could not vouch for is old or
 * foreign. One such extent discredits the whole table, because most of its errors leave no trace on the disks.
 */
@SuppressWarnings("doclint:missing")
public final class TableDoubts {
    private final TableProof proof;
    private final Listings listings;
    private final LongHashSet missing = new LongHashSet();
    private final Set<Long> contradicted = new LinkedHashSet<>();

    /** The extents that were allocated while a disk that might already hold their ids had not been listed. */
    private final IdSet unchecked = new IdSet();

    /** The chunks that have already used up the wait at startup. */
    private Set<Integer> late = Set.of();

    private boolean hasAllocated;

    public TableDoubts(final TableProof proof, final Listings listings) {
        this.proof = proof;
        this.listings = listings;
    }

    public void onStarted() {
        late = listings.neverListed().stream()
                .filter(chunk -> !listings.isUnresponsive(chunk))
                .collect(Collectors.toSet());
    }

    /** Returns whether an unproven table has not allocated anything yet. */
    public boolean isFirstAllocation() {
        return !hasAllocated && !proof.isProven();
    }

    /** Returns whether the first allocation must wait for disks that came up after the keeper, as after a power cut. */
    public boolean awaitsListings() {
        return isFirstAllocation()
                && listings.neverListed().stream()
                        .anyMatch(chunk -> !late.contains(chunk) && !listings.isUnresponsive(chunk));
    }

    public void onAllocated(final Extent extent) {
        hasAllocated = true;
        final Set<Integer> unlisted = listings.neverListed();
        if (!proof.isProven() && !unlisted.isEmpty() && Collections.disjoint(unlisted, extent.currentChunks())) {
            unchecked.add(extent.id());
        }
    }

    public void onMissing(final long extent, final int chunk) {
        if (isEvidence(chunk)) {
            missing.add(extent);
            checkForUnrecordedMove(extent);
        }
    }

    /** Handles a segment that lacks the writes up to {@code generation}, which its siblings have. */
    public void onBehind(final long extent, final long generation) {
        if (listings.hasUnrecordedCopy(extent, generation)) {
            contradicted.add(extent);
        }
    }

    public void onUnreferenced(final Stray stray, final @Nullable Extent extent) {
        final DiskSegment segment = stray.segment();
        if (isEvidence(stray.disk()) && segment.generation() > 0 && segment.chunk() == stray.disk()) {
            listings.setUnrecordedCopy(stray, extent != null && segment.generation() >= extent.generation());
            checkForUnrecordedMove(segment.extent());
            if (unchecked.contains(segment.extent())) {
                contradicted.add(segment.extent());
            }
        }
    }

    private boolean isEvidence(final int chunk) {
        return !proof.isProven() && listings.neverListed().contains(chunk);
    }

    private void checkForUnrecordedMove(final long extent) {
        if (missing.contains(extent)) {
            onBehind(extent, 0);
        }
    }

    public boolean isSuspect() {
        return !contradicted.isEmpty();
    }

    public Set<Long> contradicted() {
        return contradicted;
    }
}
