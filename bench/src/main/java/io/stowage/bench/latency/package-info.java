/** The latency of allocations through the keeper, with and without prefetching, while a cluster goes through its usual events. */
@NullMarked
package io.stowage.bench.latency;

import org.jspecify.annotations.NullMarked;
