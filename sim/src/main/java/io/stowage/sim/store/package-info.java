/** A block store in memory around the real keeper, for the simulator and for scripted tests. */
@NullMarked
package io.stowage.sim.store;

import org.jspecify.annotations.NullMarked;
