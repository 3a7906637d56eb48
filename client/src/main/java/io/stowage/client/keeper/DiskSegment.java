package io.stowage.client.keeper;

import io.stowage.codecs.Tier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link StoredSegment} with its tier.
 *
 * @param tier null for plain {@link Disks}, which hold one segment of an extent whatever its tier.
 */
record DiskSegment(long extent, int chunk, @Nullable Tier tier, long generation) {
    DiskSegment withoutGeneration() {
        return new DiskSegment(extent, chunk, tier, 0);
    }

    /**
     * Returns whether the extent {@code entry} has a segment, stale or not, on this chunk and, if this segment has a
     * tier, is in that tier. False for null.
     */
    boolean belongsTo(final @Nullable Extent entry) {
        return entry != null
                && entry.indexOf(chunk) >= 0
                && (tier == null || tier == entry.kind().tier());
    }
}
