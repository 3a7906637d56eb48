package io.stowage.client.blocking;

/**
 * The placements that an extent manager holds in stock for future extents.
 *
 * @param em       id.
 * @param segments of all these placements.
 * @param bytes    their nominal size.
 */
public record PrefetchRow(int em, long segments, long bytes) {}
