/**
 * An engine without a server: {@link io.stowage.engine.local.LocalEngine} keeps the log position, the clock and the last reply, and
 * {@link io.stowage.engine.local.Commander} has a method for each command.
 *
 * <p>Called by benchmarks, tests, and tools that try something on a copy of the state. The engine itself never calls it.
 */
@NullMarked
package io.stowage.engine.local;

import org.jspecify.annotations.NullMarked;
