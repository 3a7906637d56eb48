package io.stowage.client.keeper;

/**
 * How far a keeper has applied the policies of its extents. A changed policy counts once the keeper has read it.
 *
 * @param converting extents with a running or queued conversion.
 * @param sunk extents that have sunk since the keeper started.
 * @param elevated extents that were elevated since the keeper started, including those that were pinned by that.
 * @param bytesToSink nominal bytes of the PERFORMANCE segments that the modes of their pools require to sink.
 * @param refusedSinks extents that cannot sink because the server refuses the space.
 * @param refusedPins extents that cannot be pinned because the server refuses the space.
 * @param attached replicated extents whose policy names a node.
 * @param local those of them that have a replica on that node.
 */
public record PolicyStatus(
        long converting,
        long sunk,
        long elevated,
        long bytesToSink,
        long refusedSinks,
        long refusedPins,
        long attached,
        long local) {}
