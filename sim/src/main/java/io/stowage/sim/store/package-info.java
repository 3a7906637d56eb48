/**
 * A block store in memory around the real keeper, for the simulator and for scripted tests. The client module compiles this package with its tests, so it may
 * depend only on the client and the engine.
 */
@NullMarked
package io.stowage.sim.store;

import org.jspecify.annotations.NullMarked;
