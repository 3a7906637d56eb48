/**
 * Mutation testing of the simulator: deliberate faults in the engine, the SDK and the simulated clients, each of which
 * the simulator must detect.
 *
 * <p>The shipped engine contains no switch for them. {@link io.stowage.sim.mutation.FaultyEngineLoader} loads a second
 * copy of the engine and the simulator, and edits one method while loading it. The faults are listed in the resource
 * {@code faults.txt}. Used by the command line and by tests.
 */
@NullMarked
package io.stowage.sim.mutation;

import org.jspecify.annotations.NullMarked;
