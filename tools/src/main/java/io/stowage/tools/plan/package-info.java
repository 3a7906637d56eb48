/**
 * {@code stowage plan}: questions to an engine that no server runs. A {@code Sandbox} is such an engine; {@code InventoryLoader} fills one from
 * another system's inventory, and {@code StateCopy} from Stowage's own state. {@code PoolFigures} is what is asked of it, and {@code PlanPage} shows it.
 */
@NullMarked
package io.stowage.tools.plan;

import org.jspecify.annotations.NullMarked;
