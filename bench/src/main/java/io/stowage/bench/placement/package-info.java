/**
 * Compares Stowage's placement with other systems' on the same generated clusters: time, garbage, evenness, wrong
 * refusals, and usable capacity with unequal nodes. The entry point is
 * {@link io.stowage.bench.placement.PlacementBenchmark}.
 */
@NullMarked
package io.stowage.bench.placement;

import org.jspecify.annotations.NullMarked;
