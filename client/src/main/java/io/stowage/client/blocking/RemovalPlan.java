package io.stowage.client.blocking;

/**
 * An estimate of what draining a chunk would require.
 *
 * @param bytes the nominal size of the segments to move.
 * @param segments the number of segments to move.
 * @param pendingBytes the space reserved on the chunk but not reported yet.
 * @param freeElsewhere the free bytes on the other chunks of the pool.
 * @param feasible whether all the data fits on other chunks.
 */
public record RemovalPlan(long bytes, long segments, long pendingBytes, long freeElsewhere, boolean feasible) {}
