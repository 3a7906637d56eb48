/**
 * The reference model of placement: a simple, stateless implementation of {@code docs/concepts/placement.md} that
 * filters lists of all chunks. For a {@link io.stowage.model.placement.Request} in a
 * {@link io.stowage.model.placement.Cluster}, each step narrows the result of the previous one:
 *
 * <ol>
 *   <li>{@link io.stowage.model.placement.HardRules#feasible}: the chunks that may take the segment;
 *   <li>{@link io.stowage.model.placement.SpreadGuardRules#among}: those in domains whose loss the extent would survive;
 *   <li>{@link io.stowage.model.placement.CriticalHosts#among}: those on hosts that every further extent needs, if any;
 *   <li>{@link io.stowage.model.placement.PreferenceRules#candidates}: the best by free space, preferred zone, spread
 *       and preferred chunk;
 *   <li>{@code LoadRules}, in the engine's tests: the least loaded of a few candidates, sampled by
 *       capacity and health score.
 * </ol>
 *
 * <p>In addition, {@link io.stowage.model.placement.HeadroomRules} limits how far new data may fill the pool, and
 * {@link io.stowage.model.placement.MoveRules} replaces steps 2 to 5 for a segment that is moved.
 *
 * <p>In a pool with the survival rule, {@link io.stowage.model.placement.SurvivalRules} narrows step 1, and for most
 * new extents replaces step 3.
 *
 * <p>{@code io.stowage.engine.placement} reaches the same result without scanning all chunks. {@code PlacementStepsTest},
 * {@code PlacementPropertyTest} and the simulator check it against this model. Neither depends on the other.
 */
@NullMarked
package io.stowage.model.placement;

import org.jspecify.annotations.NullMarked;
