/**
 * The deterministic simulator. It runs the real engine, codecs and client protocols on one thread, in virtual time,
 * over a network that delays, loses and duplicates frames and drops sessions. A seed always gives the same history.
 *
 * <p>Start with {@link io.stowage.sim.simulation.Simulation}. After every step, the invariants are checked against the
 * simulated extent tables and disks, and against the reference model in {@code io.stowage.model}.
 */
@NullMarked
package io.stowage.sim.simulation;

import org.jspecify.annotations.NullMarked;
