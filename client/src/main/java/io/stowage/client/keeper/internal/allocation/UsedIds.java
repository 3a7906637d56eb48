package io.stowage.client.keeper.internal.allocation;

import io.stowage.client.keeper.internal.cluster.Lease;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.trust.TableDoubts;

/** Keeps an extent id that is on a disk from being allocated again. The new extent's writes would overwrite that data. */
@SuppressWarnings("doclint:missing")
public final class UsedIds {
    private final Listings listings;
    private final TableDoubts doubts;
    private final Lease lease;

    public UsedIds(final Listings listings, final TableDoubts doubts, final Lease lease) {
        this.listings = listings;
        this.doubts = doubts;
        this.lease = lease;
    }

    /** Returns false while allocations must wait for the disks' first listings. */
    boolean areKnown() {
        return lease.isStarted() && !doubts.awaitsListings();
    }

    /** Returns whether no listing has shown a segment with an id that the table lacks. */
    boolean isFree(final long id) {
        return listings.strays(id).isEmpty();
    }

    /** Returns whether an unproven table has not allocated anything yet. */
    boolean isFirstAllocation() {
        return doubts.isFirstAllocation();
    }
}
