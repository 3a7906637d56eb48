package io.stowage.client.space.internal;

import io.stowage.client.space.SpaceClass;

/**
 * The request parameters with which a group of prefetched placements was reserved.
 *
 * @param pool the pool id; 0 for the default pool.
 * @param spaceClass the number of a {@link SpaceClass}.
 * @param segmentBytes the nominal size of each segment.
 * @param segments the number of segments of an extent.
 * @param localNode the id of the node that should have a segment, or 0.
 * @param preferredZone the id of the preferred zone, or 0.
 */
public record PlacementKind(
        int pool, int spaceClass, long segmentBytes, int segments, int localNode, int preferredZone) {}
