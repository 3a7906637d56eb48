/**
 * The reference model of space accounting, written from {@code docs/concepts/space.md} and not from the engine's code.
 * Start with {@link io.stowage.model.space.SpaceModel} for the accounting terms, and
 * {@link io.stowage.model.space.LimitRules} for the space limits.
 *
 * <p>Property tests and the simulator check the engine against this model. Neither depends on the other.
 */
@NullMarked
package io.stowage.model.space;

import org.jspecify.annotations.NullMarked;
