package io.stowage.client.blocking.internal;

/**
 * The segments and reservations of one extent manager on one chunk.
 *
 * @param em the extent manager's id.
 * @param segments the number of segments that it has reported on the chunk.
 * @param reservedBytes the space that it has reserved on the chunk but not reported yet.
 * @param narrowest the smallest number of segments that any of its extents on the chunk may have; 0 if unknown.
 */
public record HolderRow(int em, long segments, long reservedBytes, int narrowest) {}
