/**
 * Capacity planning for {@code stowage plan}, using an in-memory engine without a server. A {@code Sandbox} holds that
 * engine. {@code InventoryLoader} fills it from another system's inventory, and {@code StateCopy} from a Stowage
 * cluster. {@code PoolFigures} holds the query results, and {@code PlanPage} prints them.
 *
 * <p>A {@code Forecast} evaluates the what-if options with three sandboxes:
 *
 * <ol>
 *   <li>The current state gives the figures before the changes.
 *   <li>A copy, to which {@code Changes} are applied as ordinary commands, gives the engine's balance targets: what
 *       moves and whether it fits ({@code Moves}, {@code LossRisk}).
 *   <li>A second copy, in which each chunk holds its target, gives the figures after the changes.
 * </ol>
 *
 * <p>{@code PlanOracleTest} compares the verdicts with clusters whose every extent is known.
 */
@NullMarked
package io.stowage.planner;

import org.jspecify.annotations.NullMarked;
