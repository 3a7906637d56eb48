/**
 * What the simulators share. They run the real engine, codecs and client protocols on one thread, in virtual time,
 * over a network that delays, loses and duplicates frames and drops sessions. A seed always gives the same history.
 */
@NullMarked
package io.stowage.sim.simulation;

import org.jspecify.annotations.NullMarked;
