/**
 * The accounting of {@code docs/concepts/space.md} in plain collections, written from the specification and not from the engine. Begin with
 * {@link io.stowage.model.space.SpaceModel} for the terms, and {@link io.stowage.model.space.LimitRules} for what fits.
 *
 * <p>The engine's property tests and the simulator hold the engine to it. It uses nothing of the engine, nor the engine of it.
 */
@NullMarked
package io.stowage.model.space;

import org.jspecify.annotations.NullMarked;
