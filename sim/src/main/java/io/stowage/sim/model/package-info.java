/**
 * The reference models that the simulator uses in addition to the space accounting of {@code io.stowage.model.space}:
 * licence, slots, topology and extent widths. They use plain collections, and are written from the specification, not
 * from the engine.
 */
@NullMarked
package io.stowage.sim.model;

import org.jspecify.annotations.NullMarked;
