package io.stowage.client.keeper.internal.listing;

import io.stowage.client.keeper.Extent;
import org.jspecify.annotations.Nullable;

/**
 * A segment that exists on a disk, but that the table does not have as current: a stale, leftover or unknown one. Only
 * {@link Listings} changes it.
 */
@SuppressWarnings("doclint:missing")
public final class Stray {
    /** The chunk that holds it now; that of {@link #segment} is the id under which it was written. */
    final int disk;

    DiskSegment segment;

    /** The {@link Listings#sequence} at which it was last known to exist. */
    long sequence;

    /** Its index in the extent if the table has referred to it since startup, otherwise -1. */
    int index = -1;

    /** Whether it was in the disk's first listing, unreferenced and at least as new as the table. */
    boolean isUnrecordedCopy;

    /** The sequence at which a listing first showed it; 0 at startup, or if the keeper left it behind itself. */
    long foundAt;

    /** The time of {@link #foundAt}, also at startup; null if the keeper left it behind itself. */
    @Nullable
    Long foundAtNs;

    /** Whether the last copy over it failed before it read a source. */
    boolean isUnwritable;

    Stray(final int disk, final DiskSegment segment) {
        this.disk = disk;
        this.segment = segment;
    }

    public int disk() {
        return disk;
    }

    public DiskSegment segment() {
        return segment;
    }

    public int index() {
        return index;
    }

    public long foundAt() {
        return foundAt;
    }

    public @Nullable Long foundAtNs() {
        return foundAtNs;
    }

    public boolean isUnwritable() {
        return isUnwritable;
    }

    /** Returns whether the table has a segment of the extent here, which is then stale or outdated. */
    public boolean isInPlaceOf(final Extent extent) {
        return segment.chunk() == disk && segment.belongsTo(extent);
    }
}
