package io.stowage.client.keeper.internal.listing;

import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.guard.Evidence.Place;
import io.stowage.codecs.Tier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link StoredSegment} with its tier.
 *
 * @param tier null for plain {@link Disks}, which hold one segment of an extent whatever its tier.
 * @param shard the listed shard index, or {@link #NO_SHARD}.
 */
@SuppressWarnings("doclint:missing")
public record DiskSegment(long extent, int chunk, @Nullable Tier tier, long generation, int shard) {
    public static final int NO_SHARD = -1;

    public Tier tierOrDefault() {
        return tier == null ? Tier.CAPACITY : tier;
    }

    public Place place() {
        return new Place(chunk, tierOrDefault());
    }

    public DiskSegment withoutGeneration() {
        return new DiskSegment(extent, chunk, tier, 0, NO_SHARD);
    }

    /**
     * Returns whether the extent {@code entry} has a segment, stale or not, on this chunk and, if this segment has a
     * tier, is in that tier. False for null.
     */
    public boolean belongsTo(final @Nullable Extent entry) {
        return entry != null && entry.indexOf(chunk) >= 0 && isInTierOf(entry);
    }

    public boolean isCurrentIn(final @Nullable Extent entry) {
        return entry != null && Extents.isCurrentOn(entry, chunk) && isInTierOf(entry);
    }

    public boolean isInTierOf(final Extent entry) {
        return tier == null || tier == entry.kind().tier();
    }

    /** Returns whether the disk has listed another shard than the one that the table expects on it. */
    public boolean isOtherShard(final Extent entry) {
        return shard != NO_SHARD && entry.kind().dataShards() > 0 && shard != entry.indexOf(chunk);
    }

    /** Returns whether both have a shard index, and these differ. */
    public boolean isOtherShard(final DiskSegment expected) {
        return shard != NO_SHARD && expected.shard != NO_SHARD && shard != expected.shard;
    }

    /** Returns whether its listed shard index does not exist in this kind. */
    public boolean contradicts(final ExtentKind kind) {
        return shard >= (kind.dataShards() == 0 ? 1 : kind.segments());
    }
}
