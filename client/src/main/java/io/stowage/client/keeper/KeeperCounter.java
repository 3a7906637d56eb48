package io.stowage.client.keeper;

import java.util.Locale;

/**
 * What {@link KeeperCounters} counts. A copy is the rebuild, refresh or move of a segment, or the move of an extent to
 * the other tier. It is counted once, when it ends, with the nominal size of the segments that it was to write.
 */
public enum KeeperCounter {
    /** New extents that were saved and returned. */
    ALLOCATIONS,
    /** Allocations that failed, apart from those that the application cancelled. */
    ALLOCATIONS_FAILED,
    /** Allocations that found a prefetched placement at once. */
    STOCK_HITS,
    /** Allocations that found none, although prefetching is enabled. */
    STOCK_MISSES,
    /** Copies whose result was saved in the table. */
    COPIES_FINISHED,
    /** The bytes of {@link #COPIES_FINISHED}. */
    COPIES_FINISHED_BYTES,
    /** Copies that failed, or whose result was outdated or could not be saved. */
    COPIES_FAILED,
    /** The bytes of {@link #COPIES_FAILED}. */
    COPIES_FAILED_BYTES,
    /** Copies that the keeper cancelled, and whose result was not saved. */
    COPIES_CANCELLED,
    /** The bytes of {@link #COPIES_CANCELLED}. */
    COPIES_CANCELLED_BYTES,
    /** Calls of {@link Replicas#read}. */
    READS,
    /** Calls of {@link Replicas#write} and {@link Replicas#discard}. */
    WRITES,
    /** Attempts of reads and writes that had to be repeated. */
    RETRIES,
    /** Requests that a daemon has not answered in time. */
    TIMEOUTS,
    /** The bytes that unfinished reads and writes hold of {@link Replicas.Context#maxQueuedBytes}, as of the last poll. */
    QUEUED_BYTES;

    /** {@return a name for metrics libraries, such as {@code stowage.keeper.stock.hits}} */
    public String metricName() {
        return "stowage.keeper." + name().toLowerCase(Locale.ROOT).replace('_', '.');
    }
}
