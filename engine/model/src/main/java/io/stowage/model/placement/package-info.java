/**
 * Where does the next segment go? The rules of {@code docs/concepts/placement.md}, as plainly as they can be said: lists and filters over all
 * chunks, and nothing remembered. For a {@link io.stowage.model.placement.Request} in a {@link io.stowage.model.placement.Cluster}, each
 * step narrows what the one before has left:
 *
 * <ol>
 *   <li>{@link io.stowage.model.placement.HardRules#feasible}: the chunks that may take the segment at all;
 *   <li>{@link io.stowage.model.placement.CriticalHosts#among}: those on hosts that every further extent needs, if there are any;
 *   <li>{@link io.stowage.model.placement.PreferenceRules#candidates}: room, preferred zone, spread, preferred chunk;
 *   <li>{@link io.stowage.model.placement.LoadRules#lighterFirst}: of a few candidates, drawn by their capacity and health score, the less loaded.
 * </ol>
 *
 * <p>Beside these, {@link io.stowage.model.placement.HeadroomRules} limits how far new data may fill the whole pool, and
 * {@link io.stowage.model.placement.MoveRules} takes the place of steps 2 to 4 for a segment that is moved.
 *
 * <p>{@code io.stowage.engine.placement} comes to the same result without a look at all chunks. {@code EveryStepTest},
 * {@code PlacementPropertyTest} and the simulator hold it to these rules. They use nothing of the engine, nor the engine of them.
 */
@NullMarked
package io.stowage.model.placement;

import org.jspecify.annotations.NullMarked;
