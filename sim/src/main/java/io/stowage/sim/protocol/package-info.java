/**
 * The default mode of the simulator; start with {@link io.stowage.sim.protocol.Simulation}. After every step, the
 * invariants are checked against the simulated extent tables and disks, and against the reference model.
 */
@NullMarked
package io.stowage.sim.protocol;

import org.jspecify.annotations.NullMarked;
