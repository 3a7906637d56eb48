/**
 * Measures keeper allocation latency, with and without prefetching, during rebuilds, balance, snapshots and leader
 * changes.
 */
@NullMarked
package io.stowage.bench.latency;

import org.jspecify.annotations.NullMarked;
