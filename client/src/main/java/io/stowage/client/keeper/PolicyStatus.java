package io.stowage.client.keeper;

/**
 * Counts that show how far a keeper has applied the policies of its extents. A changed policy counts once the keeper
 * has read it.
 *
 * @param converting extents with a running or queued change of tier or space class.
 * @param sunk extents moved to the CAPACITY tier since the keeper started.
 * @param elevated extents moved to the PERFORMANCE tier since the keeper started, including those moved there to be
 *     pinned.
 * @param bytesToSink nominal bytes of the PERFORMANCE segments that are due to sink in the current modes of their
 *     pools.
 * @param refusedSinks extents that cannot sink because the server refuses the space.
 * @param refusedPins extents that cannot be pinned, because the server refuses the space or the granted chunks would
 *     lower their spread.
 * @param attached replicated extents whose policy names a node.
 * @param local attached extents that have a replica on their node.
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
