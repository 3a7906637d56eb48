package io.stowage.client.keeper;

/**
 * Statistics of a keeper's stock of prefetched placements (chunks and space reserved for future extents). All figures
 * are 0 if prefetching is off.
 *
 * @param extents placements in stock.
 * @param bytes the nominal size of all their segments.
 * @param hits allocations since the start that found a placement in stock.
 * @param misses allocations that did not, and had to wait.
 * @param dropped placements that were released unused.
 */
public record PrefetchStatus(long extents, long bytes, long hits, long misses, long dropped) {}
