/** Simulates real keepers during repairs, moves, tiering and node stops: {@code stowage sim --safety}. */
@NullMarked
package io.stowage.sim.safety;

import org.jspecify.annotations.NullMarked;
