package io.stowage.client.keeper;

import java.util.List;

/**
 * A copy or conversion that is about to start, for {@link SegmentGuard} to judge.
 *
 * @param sources the chunks that are read.
 * @param destinations the segments that are written; none for a conversion in place.
 * @param since the {@link Listings#sequence} at which it was planned.
 * @param isLastResort whether the server has no other destination.
 */
record Overwrite(
        Extent extent, List<Integer> sources, List<DiskSegment> destinations, long since, boolean isLastResort) {}
