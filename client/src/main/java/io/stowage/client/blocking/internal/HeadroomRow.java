package io.stowage.client.blocking.internal;

import io.stowage.codecs.FailureDomain;
import io.stowage.codecs.Tier;

/**
 * The rebuild headroom of one tier of a pool: how many failure domains it could lose and still have the space to
 * rebuild their data.
 *
 * @param capacityBytes the capacity, excluding failed space.
 * @param allocatedBytes the allocated space.
 * @param roomBytes the free space available to rebuilds and temporary replicas.
 * @param keptBytes the part of that free space that is set aside for rebuilding the largest failure domain; 0 if none
 *     is.
 * @param newBytes the free space available to new data.
 * @param pool the pool id.
 * @param chunks the number of chunks that accept segments.
 * @param nodes the number of nodes with such a chunk.
 * @param bricks the number of bricks with such a chunk; a node without a brick counts as one.
 * @param racks the number of racks with such a chunk.
 * @param zones the number of zones with such a chunk.
 * @param losableChunks how many chunks could fail one after another, whichever they are, with enough space left to rebuild
 *     their data.
 * @param losableNodes the same for nodes.
 * @param losableBricks the same for bricks.
 * @param losableRacks the same for racks.
 * @param losableZones the same for zones.
 * @param tier the tier.
 * @param kept the kind of failure domain for which space is actually set aside, or {@code NONE}.
 * @param configured the kind of failure domain that {@code REBUILD_HEADROOM} specifies for this pool.
 * @param name the pool name.
 */
public record HeadroomRow(
        long capacityBytes,
        long allocatedBytes,
        long roomBytes,
        long keptBytes,
        long newBytes,
        int pool,
        int chunks,
        int nodes,
        int bricks,
        int racks,
        int zones,
        int losableChunks,
        int losableNodes,
        int losableBricks,
        int losableRacks,
        int losableZones,
        Tier tier,
        FailureDomain kept,
        FailureDomain configured,
        String name) {}
