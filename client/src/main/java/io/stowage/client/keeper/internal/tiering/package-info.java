/**
 * Applies the policies: tiers, space classes, replica counts and locality. Start with {@code ConversionJob}, which
 * lists the states.
 */
@NullMarked
package io.stowage.client.keeper.internal.tiering;

import org.jspecify.annotations.NullMarked;
