/**
 * Shrinks simulation failures: a seed that violates an invariant is reduced to a shorter run, and its log to the few
 * entries that cause the violation, written as a runnable scenario.
 *
 * <p>Start with {@link io.stowage.sim.shrink.Shrinker}. Budgets are counted in steps and entries, not in seconds, so a
 * failure shrinks to the same scenario on every machine.
 */
@NullMarked
package io.stowage.sim.shrink;

import org.jspecify.annotations.NullMarked;
