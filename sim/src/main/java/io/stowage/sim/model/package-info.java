/**
 * What the simulator follows beside the accounting of {@code io.stowage.model.space}: the licence, slots, where nodes stand, and the
 * widths of extents. Plain collections, written from the specification and not from the engine.
 */
@NullMarked
package io.stowage.sim.model;

import org.jspecify.annotations.NullMarked;
