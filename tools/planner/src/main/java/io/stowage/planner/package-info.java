/**
 * {@code stowage plan}: questions to an engine that no server runs. A {@code Sandbox} is such an engine; {@code InventoryLoader} fills one from
 * another system's inventory, and {@code StateCopy} from Stowage's own state. {@code PoolFigures} is what is asked of it, and {@code PlanPage} shows it.
 *
 * <p>A what-if is a {@code Forecast}, over three sandboxes:
 *
 * <pre>
 *  today                                          the figures before
 *  a copy with Changes, as ordinary commands      the engine's targets: what moves, and whether it fits (Moves, LossRisk)
 *  a copy of that which holds the targets         the figures after
 * </pre>
 */
@NullMarked
package io.stowage.planner;

import org.jspecify.annotations.NullMarked;
