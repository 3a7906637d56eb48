/**
 * How much balance moves and how even it ends, whether the ranges shown for the end of a drain hold, and what planning costs. The engine is the real one; chunks and extent
 * managers are models that speak its frames. Time is simulated, so that all figures but the cost are the same on every machine.
 */
@NullMarked
package io.stowage.bench.rebalance;

import org.jspecify.annotations.NullMarked;
