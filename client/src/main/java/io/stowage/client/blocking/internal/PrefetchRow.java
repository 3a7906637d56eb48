package io.stowage.client.blocking.internal;

/**
 * The placements that an extent manager has reserved in advance for future extents.
 *
 * @param em the extent manager's id.
 * @param segments the total number of segments in these placements.
 * @param bytes their total nominal size.
 */
public record PrefetchRow(int em, long segments, long bytes) {}
