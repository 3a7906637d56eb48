package io.stowage.client.keeper.internal.reconcile;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.listing.DiskSegment;
import io.stowage.codecs.Tier;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A page of the segments that the extent table expects on one disk, as the table had them before the disk was listed.
 * A comparison holds the pages of a whole disk, so they keep arrays: the extents would take six times the memory.
 */
final class ExpectedSegments {
    private final int chunk;
    private final long[] ids;
    private final long[] generations;
    private final int[] shards;

    /** An entry is null if no segment is expected, or once it has been found. */
    private final @Nullable Tier[] tiers;

    /** Creates a page for these sorted extent ids, which expects no segment yet. */
    ExpectedSegments(final int chunk, final long[] ids) {
        this.chunk = chunk;
        this.ids = ids;
        generations = new long[ids.length];
        shards = new int[ids.length];
        tiers = new Tier[ids.length];
    }

    int size() {
        return ids.length;
    }

    /** Returns a negative number if the page does not have the extent. */
    int indexOf(final long id) {
        return Arrays.binarySearch(ids, id);
    }

    void expect(final int index, final Extent extent) {
        generations[index] = extent.generation();
        shards[index] = extent.kind().dataShards() > 0 ? extent.indexOf(chunk) : DiskSegment.NO_SHARD;
        tiers[index] = extent.kind().tier();
    }

    void tickOff(final int index) {
        tiers[index] = null;
    }

    /** Returns the segment that is still expected, or null. It has its kind's tier, even if the disks are plain. */
    @Nullable
    DiskSegment get(final int index) {
        final Tier tier = tiers[index];
        return tier == null ? null : new DiskSegment(ids[index], chunk, tier, generations[index], shards[index]);
    }
}
