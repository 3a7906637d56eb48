/**
 * Measures the data moved by balance, the resulting evenness, the accuracy of time estimates, and the cost of planning.
 * The engine is real; chunks, extent managers and time are simulated, so only CPU times depend on the machine.
 */
@NullMarked
package io.stowage.bench.rebalance;

import org.jspecify.annotations.NullMarked;
